---- MODULE BagsTheorems ----
EXTENDS Bags, FiniteSetTheorems, SequenceTheorems
====
