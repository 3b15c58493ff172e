---- MODULE Base ----
\* The cases in tlc.txt extend this module.
EXTENDS Integers, Sequences, FiniteSets, TLC, TLCExt, Json, Randomization, IOUtils
VARIABLES x, y
vars == <<x, y>>
Init == x = 0 /\ y = 0
Up == x < 3 /\ x' = x + 1 /\ y' = y
Flip == y' = 1 - y /\ x' = x
Reset == x = 3 /\ x' = 0 /\ y' = y
Ring == Init /\ [][Up \/ Flip \/ Reset]_vars
Line == Init /\ [][Up]_vars
Fair == Ring /\ WF_vars(Up) /\ WF_vars(Reset)
Endless == Init /\ [][(x' = x + 1 /\ y' = y) \/ Flip]_vars
Log == ndJsonDeserialize("log.ndjson")
====
