---- MODULE Added ----
\* Translated with -wf -label -labelRoot At.
(* --algorithm Added {
  variable x = 0;
  process (P \in {1, 2}) { x := 1; x := 2 }
} *)
\* BEGIN TRANSLATION (chksum(pcal) = "421d5eef" /\ chksum(tla) = "e07592a5")
VARIABLES pc, x

vars == << pc, x >>

ProcSet == ({1, 2})

Init == (* Global variables *)
        /\ x = 0
        /\ pc = [self \in ProcSet |-> "At1"]

At1(self) == /\ pc[self] = "At1"
             /\ x' = 1
             /\ pc' = [pc EXCEPT ![self] = "At2"]

At2(self) == /\ pc[self] = "At2"
             /\ x' = 2
             /\ pc' = [pc EXCEPT ![self] = "Done"]

P(self) == At1(self) \/ At2(self)

(* Allow infinite stuttering to prevent deadlock on termination. *)
Terminating == /\ \A self \in ProcSet: pc[self] = "Done"
               /\ UNCHANGED vars

Next == (\E self \in {1, 2}: P(self))
           \/ Terminating

Spec == /\ Init /\ [][Next]_vars
        /\ \A self \in {1, 2} : WF_vars(P(self))

Termination == <>(\A self \in ProcSet: pc[self] = "Done")

\* END TRANSLATION 
====
