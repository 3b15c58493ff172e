---- MODULE Starts ----
EXTENDS Naturals
VARIABLES x, y
Init == x \in 1..30 /\ y = 0
Next == x' = x /\ y' = (y + 1) % 3
Inv == y < 3
====
