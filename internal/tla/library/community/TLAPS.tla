---- MODULE TLAPS ----
\* The names of this module occur only in proofs, which mcheck skips. Of the modules of theorems, the library likewise
\* has only what they extend and the definitions that are of use outside proofs.
====
