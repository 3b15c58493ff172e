---- MODULE Functions ----
EXTENDS Integers, Folds
Restrict(f, S) == [x \in S |-> f[x]]
RestrictDomain(f, P(_)) == [x \in {y \in DOMAIN f : P(y)} |-> f[x]]
RestrictValues(f, P(_)) == [x \in {y \in DOMAIN f : P(f[y])} |-> f[x]]
IsRestriction(f, g) == \A x \in DOMAIN f : x \in DOMAIN g /\ f[x] = g[x]
Range(f) == "native"
Pointwise(f, g, op(_, _)) == [x \in DOMAIN f |-> op(f[x], g[x])]
Inverse(f, S, T) == [y \in T |-> IF y \in Range(f) THEN CHOOSE x \in S : f[x] = y ELSE CHOOSE x \in S : TRUE]
AntiFunction(f) == "native"
IsInjective(f) == "native"
Injection(S, T) == {f \in [S -> T] : IsInjective(f)}
Surjection(S, T) == {f \in [S -> T] : T \subseteq Range(f)}
Bijection(S, T) == {f \in [S -> T] : IsInjective(f) /\ T \subseteq Range(f)}
ExistsInjection(S, T) == \E f \in [S -> T] : IsInjective(f)
ExistsSurjection(S, T) == \E f \in [S -> T] : T \subseteq Range(f)
ExistsBijection(S, T) == \E f \in [S -> T] : IsInjective(f) /\ T \subseteq Range(f)
FoldFunctionOnSet(op(_, _), base, f, S) == "native"
FoldFunction(op(_, _), base, f) == "native"
SumFunctionOnSet(f, S) == FoldFunctionOnSet(LAMBDA x, y : x + y, 0, f, S)
SumFunction(f) == FoldFunction(LAMBDA x, y : x + y, 0, f)
====
