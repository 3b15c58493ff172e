---- MODULE BagsExt ----
LOCAL INSTANCE Bags
LOCAL INSTANCE Integers
LOCAL INSTANCE FiniteSetsExt
BagAdd(B, x) == B (+) (x :> 1)
BagRemove(B, x) == B (-) (x :> 1)
BagRemoveAll(B, x) == Restrict(B, (DOMAIN B) \ {x})
\* As in the community's module, choose is not consulted.
MapThenFoldBag(op(_, _), base, f(_), choose(_), B) ==
    LET Copies(x) == FoldSet(LAMBDA i, y : op(y, f(x)), base, 1..B[x])
    IN  MapThenFoldSet(op, base, Copies, LAMBDA S : CHOOSE x \in S : TRUE, DOMAIN B)
FoldBag(op(_, _), base, B) == FoldSet(LAMBDA x, y : FoldSet(LAMBDA i, z : op(z, x), y, 1..B[x]), base, DOMAIN B)
SumBag(B) == MapThenSumSet(LAMBDA x : x * B[x], DOMAIN B)
ProductBag(B) == FoldBag(LAMBDA x, y : x * y, 1, B)
====
