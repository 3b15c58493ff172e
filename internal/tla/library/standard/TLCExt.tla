---- MODULE TLCExt ----
LOCAL INSTANCE TLC
AssertEq(a, b) == IF a = b THEN TRUE ELSE ~PrintT(<<"AssertEq failed", a, b>>)
AssertError(err, exp) == "native"
TLCGetOrDefault(key, default) == "native"
TLCGetAndSet(key, Op(_, _), val, default) ==
  CHOOSE exp \in {TLCGetOrDefault(key, default)} : TLCSet(key, Op(exp, val))
Trace == "native"
CounterExample == "native"
ToTrace(example) == "native"
TLCModelValue(str) == "native"
TLCDefer(exp) == "native"
TLCNoOp(val) == val
PickSuccessor(exp) == "native"
TLCCache(exp, key) == exp
TLCFP(val) == "native"
TLCEvalDefinition(str) == "native"
====
