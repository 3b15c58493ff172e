---- MODULE Quorum ----
QuorumSystem(S) ==
    {Q \in SUBSET SUBSET S : Q # {} /\ \A q \in Q : (\A r \in Q : q \cap r # {}) /\ \A x \in S : q \cup {x} \in Q}
====
