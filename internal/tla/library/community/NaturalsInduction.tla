---- MODULE NaturalsInduction ----
EXTENDS Integers
NatInductiveDefHypothesis(f, first, Def(_, _)) ==
    f = CHOOSE g : g = [n \in Nat |-> IF n = 0 THEN first ELSE Def(g[n - 1], n)]
NatInductiveDefConclusion(f, first, Def(_, _)) == f = [n \in Nat |-> IF n = 0 THEN first ELSE Def(f[n - 1], n)]
FiniteNatInductiveDefHypothesis(f, first, Def(_, _), lo, hi) ==
    f = CHOOSE g : g = [n \in lo..hi |-> IF n = lo THEN first ELSE Def(g[n - 1], n)]
FiniteNatInductiveDefConclusion(f, first, Def(_, _), lo, hi) ==
    f = [n \in lo..hi |-> IF n = lo THEN first ELSE Def(f[n - 1], n)]
====
