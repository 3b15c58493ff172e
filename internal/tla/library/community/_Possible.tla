---- MODULE _Possible ----
LOCAL INSTANCE TLC
_Counts == TLCGet("all:named")["s:_possible"][1]
====
