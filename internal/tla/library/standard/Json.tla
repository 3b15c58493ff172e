---- MODULE Json ----
ToJson(value) == "native"
ToJsonArray(value) == "native"
ToJsonObject(value) == "native"
JsonSerialize(path, value) == "native"
JsonDeserialize(path) == "native"
ndJsonSerialize(path, value) == "native"
ndJsonDeserialize(path) == "native"
====
