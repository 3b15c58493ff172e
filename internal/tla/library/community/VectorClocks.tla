---- MODULE VectorClocks ----
EXTENDS Naturals, Sequences, Functions
LOCAL INSTANCE TLC
\* Each entry has a component that is ahead of that of every earlier entry. Missing components are 0.
IsCausalOrder(log, clock(_)) ==
    \A j \in 2..Len(log) : \A i \in 1..(j - 1) :
        LET early == clock(log[i])
            late == clock(log[j])
        IN  \E n \in DOMAIN late : late[n] > IF n \in DOMAIN early THEN early[n] ELSE 0
\* An entry has a greater sum of components than each entry that happened before it.
CausalOrder(log, clock(_), node(_), domain(_)) ==
    LET sum(entry) == FoldFunction(+, 0, clock(entry))
    IN  SortSeq(log, LAMBDA a, b : sum(a) < sum(b))
====
