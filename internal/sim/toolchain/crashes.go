package toolchain

import "fmt"

// shared returns a file that passes pairs of a name and an address to simShare.
func shared(pkg string, pairs ...string) string {
	text := linked(pkg, "simShare(name string, address any)")
	for i := 0; i < len(pairs); i += 2 {
		text += fmt.Sprintf("\nfunc init() { simShare(%q, %s) }\n", pairs[i], pairs[i+1])
	}
	return text
}

// crashes lets simnet follow what a crashed node leaves behind: goroutines that would end the process, functions that
// wait for a context, open files, and package-level variables. It also gives each node a host name and a process ID.
var crashes = patch{
	edits: []edit{
		{"os/proc.go", "Exit", "", "if simEnds != nil { simEnds() }"},
		{"os/exec.go", "Getpid", "", "if simNode != nil { if _, pid := simNode(); pid != 0 { return pid } }"},
		{"os/sys.go", "Hostname", "", "if simNode != nil { if host, pid := simNode(); pid != 0 { return host, nil } }"},
		{"os/file.go", "OpenFile", "return f, nil", "if simOpened != nil { simOpened(f) }; $0"},
		{"os/types.go", "SameFile", "",
			"if s, ok := fi1.(interface{ SimnetSameFile(FileInfo) bool }); ok { return s.SimnetSameFile(fi2) }"},
		{"runtime/panic.go", "gopanic", "preprintpanics(&p)", "if simPanics != nil { simPanics(e) }; $0"},
		// A call may be preempted, which a worker of the garbage collector must not be when it wakes.
		{proc, "gopark", "mcall(park_m)", "$0; if getg().bubble != nil { simGetsTurn() }"},
		{proc, "goyield", "mcall(goyield_m)", "$0; simGetsTurn()"},
		{semaphore, "semacquire1", "", "simKey := simQueue(addr)"},
		{semaphore, "semacquire1", "root.queue(addr,", "root.queue(simKey,"},
		{semaphore, "semrelease1", "", "simKey := simQueue(addr)"},
		{semaphore, "semrelease1", "root.dequeue(addr)", "root.dequeue(simKey)"},
		{"context/context.go", "afterFuncCtx", "", "simOwner simIdentity"}, // f acts as the node that has passed it
		{"context/context.go", "AfterFunc", "f: f,", "$0 simOwner: simIdentity{simOwner(), simLabels()},"},
		{"context/context.go", "afterFuncCtx.cancel", "go a.f()", "defer simActAs(simActAs(a.simOwner)); $0"},
	},
	files: map[string]string{
		"expvar/mcheck_share.go": shared("expvar", "expvar", "&vars"),
		"flag/mcheck_share.go":   shared("flag", "flag.CommandLine", "&CommandLine"),
		"log/mcheck_share.go": shared("log", "log.Default", "&std.out", "log.Default", "&std.prefix", // not its lock
			"log.Default", "&std.flag", "log.Default", "&std.isDiscard"),
		"log/slog/mcheck_share.go": shared("slog", "slog.Default", "&defaultLogger"),
		"net/http/mcheck_share.go": shared("http", "http.DefaultServeMux", "&DefaultServeMux",
			"http.DefaultClient", "DefaultClient", "http.DefaultClient", "&DefaultClient",
			"http.DefaultTransport", "&DefaultTransport"),
		"net/rpc/mcheck_share.go": shared("rpc", "rpc.DefaultServer", "&DefaultServer"),
		"os/mcheck_share.go":      shared("os", "os.Args", "&Args", "os.Stdout", "&Stdout", "os.Stderr", "&Stderr"),
		"syscall/mcheck_share.go": "//go:build unix\n\n" + shared("syscall", "os.Environ", "&envs", "os.Environ", "&env"),
		"time/mcheck_share.go":    shared("time", "time.Local", "&Local"),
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
		"os/mcheck_crashes.go": "package os\n\nvar simEnds func()\n\nvar simOpened func(*File)\n\n" +
			"var simNode func() (host string, pid int)\n",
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

// simQueue returns the key of the queue in which the caller waits for a semaphore.
//
//go:yeswritebarrierrec
func simQueue(addr *uint32) *uint32 {
	if gp := getg(); simQueues != nil && simulated(gp) && gp == gp.m.curg && gp.m.locks == 0 {
		return simQueues(addr)
	}
	return addr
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
	simQueues    func(*uint32) *uint32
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
