package toolchain

// begin adds points at the start and the end of a goroutine, so that one which only calls the standard library can be
// late too. Their site is the go statement, the call of WaitGroup.Go, or the function of a timer.
var begin = patch{
	edits: []edit{
		{"runtime/runtime2.go", "g", "", "simBody *funcval; simTimed bool;"},
		{proc, "newproc1", "gostartcallfn(&newg.sched, fn)",
			"gostartcallfn(&newg.sched, simFirst(newg, callergp, fn, parked))"},
		{"runtime/traceback.go", "tracebackPCs", "if sf.funcID == abi.FuncIDWrapper",
			"if f.entry() == abi.FuncPCABIInternal(simBegin) || sf.funcID == abi.FuncIDWrapper"},
		{"runtime/traceback.go", "traceback1", "", "if simPrintUnstarted(gp) { return }"},
		{"sync/waitgroup.go", "WaitGroup.Go", "go func() {",
			"simPC := sys.GetCallerPC(); $0 simPoint(" + atBegin + ", simPC);"},
	},
	files: map[string]string{
		"runtime/mcheck_begin.go": `package runtime

import (
	"internal/abi"
	"unsafe"
)

// simFirst returns the function that a new goroutine runs in the place of body.
func simFirst(child, parent *g, body *funcval, coroutine bool) *funcval {
	child.simTimed = parent.sim.timer != nil && sim.world != nil
	first := simBegin
	if simResumes != nil && parent.sim.timer != nil {
		first = simBeginTimer
	} else if sim.hook == nil || coroutine || !simulated(parent) || parent != parent.m.curg && !child.simTimed {
		return body
	}
	child.simBody = body
	return *(**funcval)(unsafe.Pointer(&first))
}

// simBegin is hidden from runtime.Callers.
func simBegin() {
	gp := getg()
	body, pc := gp.simBody, gp.gopc
	if gp.simTimed {
		pc = body.fn + 1
	}
	simGetsTurn()
	simPoint(` + atBegin + `, pc)
	gp.simBody = nil
	(*(*func())(unsafe.Pointer(&body)))()
	gp.simBody = body
	simPoint(` + atEnd + `, pc)
	gp.simBody = nil
}

// simPrintUnstarted prints the traceback that Go has for a goroutine before or after its function. Leak checkers
// tell goroutines apart by that.
func simPrintUnstarted(gp *g) bool {
	if gp.simBody == nil || gp == getg().m.curg {
		return false
	}
	frame := func(pc uintptr) {
		f := findfunc(pc)
		file, line := funcline(f, pc)
		printFuncName(funcname(f))
		print("()\n\t", file, ":", line, "\n")
	}
	if frame(gp.simBody.fn); findfunc(gp.simBody.fn).funcID == abi.FuncIDWrapper {
		frame(abi.FuncPCABI0(goexit))
	}
	printcreatedby(gp)
	return true
}
`,
	},
}
