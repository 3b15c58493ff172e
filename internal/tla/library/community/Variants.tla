---- MODULE Variants ----
\* Apalache's tagged unions.
UNIT == "U_OF_UNIT"
Variant(t, x) == [tag |-> t, value |-> x]
VariantTag(v) == v.tag
VariantGetUnsafe(t, v) == v.value
VariantGetOrElse(t, v, default) == IF v.tag # t THEN default ELSE v.value
VariantFilter(t, S) == {v.value : v \in {w \in S : w.tag = t}}
====
