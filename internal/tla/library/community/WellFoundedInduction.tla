---- MODULE WellFoundedInduction ----
EXTENDS NaturalsInduction
\* A relation R is a set of pairs.
SetLessThan(x, R, S) == {y \in S : <<y, x>> \in R}
IsTransitivelyClosedOn(R, S) ==
    \A x \in S : \A y \in SetLessThan(x, R, S) : SetLessThan(y, R, S) \subseteq SetLessThan(x, R, S)
IsWellFoundedOn(R, S) == \A T \in SUBSET S : T = {} \/ \E x \in T : SetLessThan(x, R, T) = {}
OpToRel(less(_, _), S) == {p \in S \X S : less(p[1], p[2])}
PreImage(f(_), S, R) == OpToRel(LAMBDA x, y : <<f(x), f(y)>> \in R, S)
OpDefinesFcn(f, S, Def(_, _)) == f = CHOOSE g : g = [x \in S |-> Def(g, x)]
WFInductiveDefines(f, S, Def(_, _)) == f = [x \in S |-> Def(f, x)]
WFDefOn(R, S, Def(_, _)) ==
    \A f, g : \A x \in S : (\A y \in SetLessThan(x, R, S) : f[y] = g[y]) => Def(f, x) = Def(g, x)
WFInductiveUnique(S, Def(_, _)) == \A f, g : WFInductiveDefines(f, S, Def) /\ WFInductiveDefines(g, S, Def) => f = g
LexPairOrdering(R1, R2, S1, S2) ==
    OpToRel(LAMBDA p, q : <<p[1], q[1]>> \in R1 \/ (p[1] = q[1] /\ <<p[2], q[2]>> \in R2), S1 \X S2)
LexProductOrdering(R, S, n) ==
    OpToRel(LAMBDA s, t : \E i \in 1..n : <<s[i], t[i]>> \in R /\ \A j \in 1..(i - 1) : s[j] = t[j], [1..n -> S])
TransitiveClosureOn(R, S) ==
    LET Closed == {T \in SUBSET (S \X S) : R \cap (S \X S) \subseteq T /\ IsTransitivelyClosedOn(T, S)}
    IN  {p \in S \X S : \A T \in Closed : p \in T}
====
