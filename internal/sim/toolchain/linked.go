package toolchain

// linkedRuntime simulates the functions of the runtime that libraries reach through go:linkname. A wait for a semaphore
// passes the turn on. A goroutine that pins itself gets one of the seed's processors, so that others can run meanwhile.
var linkedRuntime = patch{
	edits: []edit{
		{semaphore, "sync_runtime_Semacquire", "waitReasonSemacquire", "simSemaphoreReason()"},
		{"runtime/runtime2.go", "g", "", "simPins, simProcessor int; simLast bool;"},
		{proc, "procPin", "", "if simMayPin() { return simPin() }"},
		{proc, "procUnpin", "", "if getg().simPins > 0 { simUnpin(); return }"},
		{proc, "sync_atomic_runtime_procPin", "return procPin()", "getg().m.locks++; return 0"}, // for atomic.Value
		{proc, "sync_atomic_runtime_procUnpin", "procUnpin()", "getg().m.locks--"},
	},
	files: map[string]string{
		"runtime/mcheck_linked.go": `package runtime

import "internal/runtime/sys"

func simSemaphoreReason() waitReason {
	if simulated(getg()) {
		return waitReasonSyncMutexLock
	}
	return waitReasonSemacquire
}

var simTaken uint64 // the processors to which goroutines are pinned

func simMayPin() bool {
	gp := getg()
	return gp.simPins > 0 || simProcs > 1 && simulated(gp) && gp == gp.m.curg && gp.m.locks == 0
}

// simPin takes a free processor. If that is the last one, no other goroutine runs until simUnpin.
func simPin() int {
	gp, count := getg(), min(simProcs, 64)
	if gp.simPins++; gp.simPins > 1 {
		return gp.simProcessor
	}
	id := int(simChooseN(uint32(count)))
	for tried := 0; simTaken&(1<<id) != 0 && tried < count; tried++ {
		id = (id + 1) % count
	}
	simTaken |= 1 << id
	gp.simProcessor, gp.simLast = id, sys.OnesCount64(simTaken) >= count
	if gp.simLast {
		gp.m.locks++
	}
	return id
}

func simUnpin() {
	gp := getg()
	if gp.simPins--; gp.simPins > 0 {
		return
	}
	simTaken &^= 1 << gp.simProcessor
	if gp.simLast {
		gp.m.locks--
	}
}
`,
	},
}
