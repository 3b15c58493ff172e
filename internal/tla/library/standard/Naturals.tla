---- MODULE Naturals ----
\* In every built-in module, a body of "native" stands for an implementation in Go.
Nat == "native"
a + b == "native"
a - b == "native"
a * b == "native"
a ^ b == "native"
a < b == "native"
a > b == "native"
a <= b == "native"
a >= b == "native"
a % b == "native"
a \div b == "native"
a .. b == "native"
====
