---- MODULE Folds ----
MapThenFoldSet(op(_, _), base, f(_), choose(_), S) == "native"
====
