---- MODULE IOUtils ----
IOSerialize(val, path, compress) == "native"
IODeserialize(path, compress) == "native"
Serialize(val, path, options) == "native"
Deserialize(path, options) == "native"
IOExec(command) == "native"
IOEnvExec(env, command) == "native"
IOExecTemplate(command, args) == "native"
IOEnvExecTemplate(env, command, args) == "native"
IOEnv == "native"
atoi(str) == "native"
zeroPadN(n, width) == "native"
====
