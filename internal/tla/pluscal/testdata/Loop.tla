---- MODULE Loop ----
EXTENDS Naturals
(* --fair algorithm Loop
variables hour \in 0..2, day = FALSE;
begin
  while TRUE do
    hour := (hour + 1) % 3;
    if hour = 0 then day := ~day; elsif hour = 1 then skip; end if;
  end while;
end algorithm; *)
\* BEGIN TRANSLATION (chksum(pcal) = "7c28162a" /\ chksum(tla) = "16f93b6c")
VARIABLES hour, day

vars == << hour, day >>

Init == (* Global variables *)
        /\ hour \in 0..2
        /\ day = FALSE

Next == /\ hour' = (hour + 1) % 3
        /\ IF hour' = 0
              THEN /\ day' = ~day
              ELSE /\ IF hour' = 1
                         THEN /\ TRUE
                         ELSE /\ TRUE
                   /\ day' = day

Spec == /\ Init /\ [][Next]_vars
        /\ WF_vars(Next)

\* END TRANSLATION 
====
