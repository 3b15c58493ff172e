---- MODULE FiniteSetsExt ----
EXTENDS Integers, FiniteSets, Folds, Functions
FoldSet(op(_, _), base, S) == "native"
SumSet(S) == FoldSet(LAMBDA x, y : x + y, 0, S)
ProductSet(S) == FoldSet(LAMBDA x, y : x * y, 1, S)
ReduceSet(op(_, _), S, base) == FoldSet(op, base, S)
MapThenSumSet(op(_), S) == FoldSet(LAMBDA x, y : op(x) + y, 0, S)
FlattenSet(S) == UNION S
SymDiff(S, T) == (S \cup T) \ (S \cap T)
Quantify(S, P(_)) == Cardinality({x \in S : P(x)})
kSubset(k, S) == "native"
Max(S) == "native"
Min(S) == "native"
Choices(Sets) == FoldSet(LAMBDA S, Partial : {T \cup {x} : T \in Partial, x \in S}, {{}}, Sets)
ChooseUnique(S, P(_)) == LET T == {x \in S : P(x)} IN CHOOSE x \in T : T = {x}
====
