---- MODULE Bags ----
EXTENDS TLC
LOCAL INSTANCE Naturals
IsABag(B) == "native"
BagToSet(B) == DOMAIN B
SetToBag(S) == [e \in S |-> 1]
BagIn(e, B) == "native"
EmptyBag == <<>>
CopiesIn(e, B) == "native"
B1 (+) B2 == "native"
B1 (-) B2 == "native"
BagUnion(S) == "native"
B1 \sqsubseteq B2 == \A e \in DOMAIN B1 : CopiesIn(e, B2) >= B1[e]
SubBag(B) == "native"
BagOfAll(F(_), B) == "native"
BagCardinality(B) == "native"
====
