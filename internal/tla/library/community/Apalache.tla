---- MODULE Apalache ----
\* The operators of the Apalache model checker, with the meaning that they have in TLC.
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences
x := e == x = e
Gen(size) == "native"
Guess(S) == CHOOSE x \in S : TRUE
Skolem(e) == e
Expand(S) == S
ConstCardinality(e) == e
SetAsFun(S) == [x \in {p[1] : p \in S} |-> (CHOOSE p \in S : p[1] = x)[2]]
MkSeq(n, F(_)) == [i \in 1..n |-> F(i)]
FunAsSeq(f, n, capacity) == [i \in 1..(IF n < capacity THEN n ELSE capacity) |-> f[i]]
ApaFoldSet(op(_, _), base, S) == "native"
ApaFoldSeqLeft(op(_, _), base, s) == "native"
Repeat(F(_, _), n, x) == ApaFoldSet(F, x, 1..n)
====
