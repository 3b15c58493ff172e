---- MODULE Fair ----
(* --fair algorithm Fair
variables total = 0;
begin
  while total < 9 /\ TRUE do
    if total = 1 then total := 3; elsif total = 2 then skip; else print total; end if;
    total := total + 1;
  end while;
end algorithm; *)
\* BEGIN TRANSLATION (chksum(pcal) = "6d6f013d" /\ chksum(tla) = "bb0f730f")
\* The translation is left out.
\* END TRANSLATION
====
