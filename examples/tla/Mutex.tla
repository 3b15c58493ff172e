------------------------------ MODULE Mutex ------------------------------
\* Clients share a lock. With Atomic = FALSE, a client tests the lock and takes it in two steps.
EXTENDS FiniteSets, Naturals

CONSTANTS Clients, Atomic
VARIABLES pc, locked
vars == <<pc, locked>>

TypeOK == pc \in [Clients -> {"idle", "ready", "critical"}] /\ locked \in BOOLEAN

Init == pc = [c \in Clients |-> "idle"] /\ locked = FALSE

Test(c) == /\ pc[c] = "idle" /\ ~locked
           /\ pc' = [pc EXCEPT ![c] = "ready"]
           /\ locked' = Atomic

Enter(c) == /\ pc[c] = "ready"
            /\ pc' = [pc EXCEPT ![c] = "critical"]
            /\ locked' = TRUE

Leave(c) == /\ pc[c] = "critical"
            /\ pc' = [pc EXCEPT ![c] = "idle"]
            /\ locked' = FALSE

Next == \E c \in Clients : Test(c) \/ Enter(c) \/ Leave(c)

Spec == Init /\ [][Next]_vars /\ \A c \in Clients : WF_vars(Enter(c)) /\ WF_vars(Leave(c))

Exclusion == Cardinality({c \in Clients : pc[c] = "critical"}) <= 1

Released == locked ~> ~locked
==========================================================================
