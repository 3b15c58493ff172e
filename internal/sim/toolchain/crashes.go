package toolchain

// shared returns a file that passes what a variable points to to simShare.
func shared(pkg, variable string) string {
	return linked(pkg, "simShare(name string, address any)") +
		"\nfunc init() { simShare(\"" + pkg + "." + variable + "\", " + variable + ") }\n"
}

// crashes lets simnet follow what a crashed node leaves behind: goroutines that would end the process, functions that
// wait for a context, and package-level variables.
var crashes = patch{
	edits: []edit{
		{"os/proc.go", "Exit", "", "if simEnds != nil { simEnds() }"},
		{"runtime/panic.go", "gopanic", "preprintpanics(&p)", "if simPanics != nil { simPanics(e) }; $0"},
		{proc, "gopark", "mcall(park_m)", "$0; simGetsTurn()"},
		{proc, "goyield", "mcall(goyield_m)", "$0; simGetsTurn()"},
		{"context/context.go", "afterFuncCtx", "", "simOwner simIdentity"}, // f acts as the node that has passed it
		{"context/context.go", "AfterFunc", "f: f,", "$0 simOwner: simIdentity{simOwner(), simLabels()},"},
		{"context/context.go", "afterFuncCtx.cancel", "go a.f()", "defer simActAs(simActAs(a.simOwner)); $0"},
	},
	files: map[string]string{
		"net/http/mcheck_share.go": shared("http", "DefaultServeMux"),
		"net/rpc/mcheck_share.go":  shared("rpc", "DefaultServer"),
		"context/mcheck_owner.go": `package context

import "unsafe"

type simIdentity struct{ owner, labels unsafe.Pointer }

//go:linkname simOwner runtime.simOwner
func simOwner() unsafe.Pointer

//go:linkname simSetOwner runtime.simSetOwner
func simSetOwner(unsafe.Pointer)

//go:linkname simLabels runtime/pprof.runtime_getProfLabel
func simLabels() unsafe.Pointer

//go:linkname simSetLabels runtime/pprof.runtime_setProfLabel
func simSetLabels(unsafe.Pointer)

// simActAs changes the node to which the caller belongs, and returns the old one.
func simActAs(next simIdentity) simIdentity {
	old := simIdentity{simOwner(), simLabels()}
	if next.owner != old.owner {
		simSetOwner(next.owner)
		simSetLabels(next.labels)
	}
	return old
}
`,
		"os/mcheck_crashes.go": "package os\n\nvar simEnds func()\n",
		"runtime/mcheck_crashes.go": `package runtime

import "unsafe"

// simObject returns the rest of the small heap object at an address, or nil. Of a block that tiny objects share, it
// returns one word at most.
//
//go:linkname simObject
func simObject(address uintptr) []byte {
	s := spanOfHeap(address)
	if s == nil || s.elemsize > 256 {
		return nil
	}
	size := s.base() + (s.objIndex(address)+1)*s.elemsize - address
	if s.spanclass == tinySpanClass {
		size = min(size, 8-address%8)
	}
	return unsafe.Slice((*byte)(unsafe.Pointer(address)), size)
}

// simGetsTurn is called when a goroutine gets the turn, even in a hook.
//
//go:yeswritebarrierrec
func simGetsTurn() {
	if gp := getg(); simResumes != nil && simulated(gp) && gp == gp.m.curg && gp.m.locks == 0 {
		was := gp.sim.inHook
		simInHook(gp, true)
		simResumes()
		simInHook(gp, was)
	}
}

// simBeginTimer is simBegin without points.
func simBeginTimer() {
	body := getg().simBody
	getg().simBody = nil
	simGetsTurn()
	(*(*func())(unsafe.Pointer(&body)))()
}

//go:linkname simClosed
func simClosed(c unsafe.Pointer) *uint32 { return &(*hchan)(c).closed }

var (
	simResumes   func()
	simPanics    func(any)
	simVariables []simShared
)

type simShared struct {
	name    string
	address any
}

// simShare is called for each package-level variable of a module with wrapped tests.
//
//go:linkname simShare
func simShare(name string, address any) { simVariables = append(simVariables, simShared{name, address}) }
`,
	},
}
