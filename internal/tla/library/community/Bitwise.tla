---- MODULE Bitwise ----
x & y == "native"
x | y == "native"
x ^^ y == "native"
Not(x) == "native"
shiftR(x, n) == "native"
====
