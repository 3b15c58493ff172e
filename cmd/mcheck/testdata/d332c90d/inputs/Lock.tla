---- MODULE Lock ----
CONSTANT Client
VARIABLES free, holds
TypeOK == free \in BOOLEAN /\ holds \subseteq Client
Init == free = TRUE /\ holds = {}
Acquire(c) == free /\ free' = FALSE /\ holds' = holds \cup {c}
Release(c) == c \in holds /\ free' = TRUE /\ holds' = holds \ {c}
Next == \E c \in Client : Acquire(c) \/ Release(c)
Spec == Init /\ [][Next]_<<free, holds>> /\ WF_<<free, holds>>(Next)
Mutex == \A c, d \in holds : c = d
Holder == free => holds = {}
Alone == \A c, d \in Client : c = d
Inv == TypeOK /\ Mutex /\ Holder
====
