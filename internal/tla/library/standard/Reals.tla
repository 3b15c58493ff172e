---- MODULE Reals ----
EXTENDS Integers
Real == "native"
a / b == "native"
Infinity == "native"
====
