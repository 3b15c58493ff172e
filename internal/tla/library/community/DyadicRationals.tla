---- MODULE DyadicRationals ----
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences
LOCAL INSTANCE TLC
LOCAL GCD(a, b) == "native"
LOCAL Fraction(a, b) == LET d == GCD(a, b) IN [den |-> b \div d, num |-> a \div d]
IsDyadicRational(r) == \E i \in 0..62 : r.den = 2 ^ i
Zero == Fraction(0, 1)
One == Fraction(1, 1)
Add(p, q) ==
    LET d == IF p.den < q.den THEN q.den ELSE p.den
    IN  IF p = Zero THEN q ELSE Fraction((d \div p.den) * p.num + (d \div q.den) * q.num, d)
Half(p) == Fraction(p.num, 2 * p.den)
PrettyPrint(p) == IF p \in {Zero, One} THEN ToString(p.num) ELSE ToString(p.num) \o "/" \o ToString(p.den)
====
