package toolchain

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"slices"
	"strings"
)

// The points that only mcheck sim has. The numbers continue the runtime's list.
const (
	atAtomic   = "11"
	atMap      = "12"
	atCond     = "13"
	atContext  = "14"
	atGroup    = "15"
	atCancel   = "16"
	atUnlock   = "17"
	atTryLock  = "18"
	atChildren = "19"
	atWrite    = "20" // also in added/net.go.txt
	atHandler  = "21"
	atFile     = "22"
	atOnce     = "23"
	atTimer    = "24"
	atRemove   = "25" // added/net.go.txt has the next
	atLength   = "27"
	atBegin    = "28"
)

const pointSignature = "simPoint(op uint8, pc uintptr)"

// ordinary lets tests that know nothing of simnet run in a simulation, and adds the points that lock-free code needs.
var ordinary = patch{
	edits: append(finePoints(), []edit{
		{"runtime/debug.go", "GOMAXPROCS", "",
			"if old := simProcs; old != 0 && simulated(getg()) { if n > 0 { simProcs = n }; return old }"},
		{"runtime/debug.go", "SetDefaultGOMAXPROCS", "", "if simulated(getg()) { simProcs = simCPUs; return }"},
		{"runtime/debug.go", "NumCPU", "", "if simCPUs != 0 && simulated(getg()) { return simCPUs }"},
		{"sync/once.go", "Once.doSlow", "f()", "if simInOnce { simQuiet(-1); defer simQuiet(1) }; $0"},
		{"testing/testing.go", "runTests", "test.F)", "simWrap(test.F))"},
		{"testing/testing.go", "T.Run", "if t.isSynctest", "$0 && !t.simLenient()"},
		{"testing/testing.go", "T", "", "simNested bool"},
		{"testing/testing.go", "testingSynctestTest", "go tRunner(",
			"t2.simNested = simNested(); t2.w = t.w; $0"}, // w is for the reports of subtests
		// The T of a bubble has no log of its own.
		{"testing/testing.go", "common.destination", "if !parent.done", "$0 && !parent.isSynctest"},
		// The cleanup functions of the parents would end the run as a plain failure, before the panic is printed.
		{"testing/testing.go", "tRunner", "doPanic := func(err any) {", "$0 if simOrdinary { panic(err) }"},
		{"os/proc.go", "Exit", "runtime_beforeExit(code)", "if code == 0 && simExits != nil { simExits() }; $0"},
		{"testing/testing.go", "T.Deadline", "", "if t.simLenient() { return simDeadline, !simDeadline.IsZero() }"},
		{"testing/testing.go", "T.Parallel", "", "if t.isSynctest && t.simLenient() { return }"},
		{"testing/synctest/synctest.go", "Test", "",
			"if simID() != 0 && !simNests() { if !testingSynctestTest(t, f) { t.FailNow() }; return }"},
		{"testing/synctest/synctest.go", "Wait", "synctest.Wait()", // parallel tests share one bubble, so they take turns
			"if simID() == 0 || simNested() { $0; return }; " +
				`if simInWorld() { panic("goroutine is not in a bubble") }; ` +
				"simWaiting.Lock(); defer simWaiting.Unlock(); $0; for simWake() { $0 }"},
	}...),
	added: map[string]string{
		"sync/atomic": atomicFunctions(),
		"context":     linked("context", pointSignature),
		"testing": linked("testing", simNested) + "\nvar simOrdinary bool\n\n" +
			"func (t *T) simLenient() bool { return simOrdinary && !t.simNested }\n\n" +
			"var simWrap = func(f func(*T)) func(*T) { return f }\n",
		"testing/synctest": linked("synctest", simID, simNested, simInWorld) +
			"\nvar simWake, simNests = func() bool { return false }, func() bool { return false }\n",
	},
	files: map[string]string{
		"testing/mcheck_deadline.go":      "package testing\n\nimport \"time\"\n\nvar simDeadline time.Time\n",
		"net/http/mcheck_point.go":        linked("http", pointSignature),
		"time/mcheck_point.go":            linked("time", pointSignature),
		"io/mcheck_point.go":              linked("io", pointSignature),
		"os/mcheck_point.go":              linked("os", pointSignature) + "\nvar simExits func()\n",
		"runtime/mcheck_procs.go":         "package runtime\n\nvar simProcs, simCPUs int\n",
		"testing/synctest/mcheck_wait.go": "package synctest\n\nimport \"sync\"\n\nvar simWaiting sync.Mutex\n",
		"sync/mcheck_once.go":             "package sync\n\nvar simInOnce bool\n",
	},
}

// systemCalls lists the functions of package os through which goroutines can share files and the environment.
var systemCalls = []struct{ file, functions string }{
	{"file.go", "OpenFile Mkdir Rename Readlink Chmod Chdir File.Read File.ReadAt File.ReadFrom File.Write File.WriteAt " +
		"File.WriteTo File.Seek File.Chmod"},
	{"file_posix.go", "Chtimes File.Close File.Sync File.Truncate"},
	{"file_unix.go", "Remove Truncate Link Symlink"},
	{"file_windows.go", "Remove Truncate Link Symlink"},
	{"stat.go", "Stat Lstat"},
	{"stat_unix.go", "File.Stat"},
	{"stat_windows.go", "File.Stat"},
	{"dir.go", "ReadDir File.ReadDir File.Readdir File.Readdirnames"},
	{"path.go", "RemoveAll"},
	{"root.go", "Root.OpenFile Root.Mkdir Root.MkdirAll Root.Remove Root.RemoveAll Root.Rename Root.Stat Root.Lstat " +
		"Root.Link Root.Symlink Root.Readlink Root.Chmod Root.Chtimes"},
	{"env.go", "Getenv LookupEnv Setenv Unsetenv"},
}

func finePoints() (edits []edit) {
	imported := map[string]bool{}
	add := func(file, op, types, methods string) {
		if !imported[file] {
			imported[file] = true
			edits = append(edits, edit{file, "", "", importSys})
		}
		for typ := range strings.FieldsSeq(types) {
			for method := range strings.FieldsSeq(methods) {
				edits = append(edits, edit{file, typ + "." + method, "", before(op)})
			}
		}
	}
	const common = "Load Store Swap CompareAndSwap"
	add("sync/atomic/type.go", atAtomic, "Bool Pointer", common)
	add("sync/atomic/type.go", atAtomic, "Int32 Int64 Uint32 Uint64 Uintptr", common+" Add And Or")
	add("sync/atomic/value.go", atAtomic, "Value", common)
	add("sync/map.go", atMap, "Map", common+" Clear LoadOrStore LoadAndDelete Delete CompareAndDelete Range")
	add("sync/cond.go", atCond, "Cond", "Wait Signal Broadcast")
	add("context/context.go", atContext, "cancelCtx", "Err")
	add("net/http/server.go", atHandler, "serverHandler", "ServeHTTP")
	add("net/pipe.go", atWrite, "pipe", "Write")
	add("io/pipe.go", atWrite, "PipeWriter", "Write")
	for _, in := range systemCalls {
		for function := range strings.FieldsSeq(in.functions) {
			edits = append(edits, edit{"os/" + in.file, function, "", "simPoint(" + atFile + ", 0)"}) // simnet finds the caller
		}
	}
	for function := range strings.FieldsSeq("Cause AfterFunc WithCancel WithCancelCause WithDeadline WithTimeout") {
		edits = append(edits, edit{"context/context.go", function, "", before(atContext)})
	}
	edits = append(edits, edit{"os/removeall_at.go", "", "", importSys},
		edit{"os/removeall_at.go", "removeAllFrom", "unlinkError := removedirat(", before(atRemove) + "; $0"})
	edits = append(edits, edit{channels, "chanlen", "", before(atLength)})
	add("sync/once.go", atOnce, "Once", "Do")
	add("time/sleep.go", atTimer, "Timer", "Stop Reset")
	add("time/tick.go", atTimer, "Ticker", "Stop Reset")
	add("sync/waitgroup.go", atGroup, "WaitGroup", "Add Done Go Wait")
	imported["sync/mutex.go"], imported["sync/rwmutex.go"] = true, true // by pointEdits

	// TryLock can see a critical section that has no other point.
	add("sync/mutex.go", atUnlock, "Mutex", "Unlock")
	add("sync/rwmutex.go", atUnlock, "RWMutex", "Unlock RUnlock")
	add("sync/mutex.go", atTryLock, "Mutex", "TryLock")
	add("sync/rwmutex.go", atTryLock, "RWMutex", "TryLock TryRLock")
	return append(edits, edit{"context/context.go", "cancelCtx.cancel", "child.cancel(", before(atChildren) + "; $0"},
		edit{"context/context.go", "WithCancel", "c.cancel(", before(atCancel) + "; $0"},
		edit{"context/context.go", "WithCancelCause", "c.cancel(", before(atCancel) + "; $0"},
		edit{"context/context.go", "WithDeadlineCause", "c.cancel(true, Canceled", before(atCancel) + "; $0"})
}

// atomicFunctions returns a file with a variant of each function of sync/atomic that has a point. The functions
// themselves cannot be edited, because the compiler replaces their calls by instructions.
func atomicFunctions() string {
	text := "package atomic\n\nimport (\n\"internal/runtime/sys\"\n\"unsafe\"\n)\n\n" +
		"//go:linkname simPoint runtime.simPoint\nfunc " + pointSignature + "\n"
	for _, name := range []string{"Int32", "Int64", "Uint32", "Uint64", "Uintptr", "Pointer"} {
		shapes := [][3]string{
			{"Load", "(p *T) T", "return F(p)"}, {"Store", "(p *T, v T)", "F(p, v)"},
			{"Swap", "(p *T, v T) T", "return F(p, v)"}, {"CompareAndSwap", "(p *T, v, w T) bool", "return F(p, v, w)"},
		}
		typ := "unsafe.Pointer"
		if name != "Pointer" {
			typ = strings.ToLower(name)
			for _, op := range []string{"Add", "And", "Or"} {
				shapes = append(shapes, [3]string{op, "(p *T, v T) T", "return F(p, v)"})
			}
		}
		for _, s := range shapes {
			fill := strings.NewReplacer("T", typ, "F", s[0]+name).Replace
			text += fmt.Sprintf("\nfunc Sim%s%s%s { %s; %s }\n", s[0], name, fill(s[1]), before(atAtomic), fill(s[2]))
		}
	}
	return text
}

const atomicFunction = `(?:Load|Store|Swap|CompareAndSwap|Add|And|Or)(?:(?:Int|Uint)(?:32|64)|Uintptr|Pointer)\b`

// WithAtomicPoints returns the source of a Go file in which the functions of sync/atomic are points. It compiles only
// if Setup.Net is set.
func WithAtomicPoints(source []byte) []byte {
	file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.ImportsOnly)
	if err != nil { // the compiler will report it
		return source
	}
	i := slices.IndexFunc(file.Imports, func(spec *ast.ImportSpec) bool { return spec.Path.Value == `"sync/atomic"` })
	if i < 0 {
		return source
	}
	name := "atomic"
	if alias := file.Imports[i].Name; alias != nil {
		name = regexp.QuoteMeta(alias.Name)
	}
	use := regexp.MustCompile(`((?:^|[^\w."])` + name + `\.)(` + atomicFunction + `)`)
	return use.ReplaceAll(source, []byte("${1}Sim$2"))
}
