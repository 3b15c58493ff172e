---- MODULE Toolbox ----
_TETrace == "native"
_TEPosition == "native"
====
