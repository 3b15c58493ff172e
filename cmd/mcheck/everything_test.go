package main

// This file times every feature on a small input, and on one that is about ten times as large.

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"testing"
	"text/tabwriter"
	"time"
)

// feature is a row of the benchmark. In its command lines, N stands for each of the two sizes, and ROOT for the
// repository. They run in a new directory that has the files of writeInputs.
type feature struct {
	name    string
	sizes   [2]string // the second is empty if the feature has no input that can grow
	prepare []string  // are not timed
	timed   string
	search  string // the plain search that the feature contains, if it has one
	needs   string // a program, without which the row is skipped
}

var (
	threePhase = [2]string{"threepc --rms 2", "threepc --rms 3"}
	mutex      = [2]string{"mutex --clock 2", "mutex --clock 3"}
	chain      = [2]string{"chain --writes 1", "chain --writes 2"}
	brokenRaft = [2]string{"raft --bug double-vote --nodes 3", "raft --bug double-vote --nodes 5"}
	proofs     = [2]string{"paxos", "raft"}
	tenfold    = [2]string{"100", "1000"}
)

// features has a row for each command. If timed begins with "call", the row is one of calls.
var features = []feature{
	{name: "check", sizes: [2]string{"ring --nodes 4", "ring --nodes 5"}, timed: "N"},
	{name: "check/liveness", sizes: mutex, timed: "N --liveness", search: "N"},
	{name: "check/no", sizes: [2]string{"paxos --ballots 2", "paxos --ballots 3"}, search: "N",
		timed: "N --reach Chosen(v1)&&Chosen(v2)"},
	{name: "check/bug", sizes: brokenRaft, timed: "N"},
	{name: "check/tla", sizes: [2]string{"20", "43"}, timed: "CubeN.tla"},
	{name: "list", sizes: [2]string{"raft"}, timed: "list N"},
	{name: "simulate", sizes: tenfold, timed: "simulate zab --walks N"},
	{name: "sweep", sizes: [2]string{"2", "3"}, timed: "sweep threepc --rms 1..N", search: "threepc --rms N"},
	{name: "estimate", sizes: threePhase, timed: "estimate N", search: "N"},
	{name: "resume", sizes: [2]string{"ring --nodes 4", "ring --nodes 5"}, search: "N",
		prepare: []string{"N --checkpoint saved --max-states 5000"}, timed: "resume saved --max-states 100000000"},
	{name: "merge", sizes: [2]string{"2", "3"}, timed: "merge parts", prepare: []string{
		"sweep threepc --rms 1..N --shard 1/2 --shard-dir parts", "sweep threepc --rms 1..N --shard 2/2 --shard-dir parts",
	}},
	{name: "explain", sizes: brokenRaft, timed: "explain N", search: "N"},
	{name: "explore", sizes: [2]string{"10", "100"}, timed: "call page N"}, // the engine of the page and of the terminal
	{name: "replay", sizes: tenfold, timed: "replay CounterN.tla stepsN.txt --picture space-time --dot r.dot"},
	{name: "graph", sizes: [2]string{"3", "5"}, timed: "graph tcommit --rms N --svg g.svg", search: "tcommit --rms N"},
	{name: "export", sizes: brokenRaft, timed: "export N --format itf", search: "N"},
	{name: "sim", sizes: [2]string{"2", "20"}, timed: "sim ROOT/examples/kv --seeds N", needs: "go",
		prepare: []string{"sim ROOT/examples/kv --seeds 1"}},
	{name: "lab", sizes: [2]string{"4", "40"}, timed: "lab ROOT/examples/lab/src/raft1 --seeds N", needs: "go",
		prepare: []string{"lab ROOT/examples/lab/src/raft1 --seeds 1"}},
	{name: "history", sizes: [2]string{"10000", "100000"}, timed: "history registerN.jsonl"},
	{name: "follow", sizes: tenfold, timed: "follow raft heartbeatsN.log"},
	{name: "report", sizes: proofs, timed: "report N --out r", search: "N", needs: "z3"},
	{name: "report/again", sizes: proofs, prepare: []string{"report N --out first"}, timed: "report N --out r",
		search: "N", needs: "z3"},
	{name: "report/bug", sizes: brokenRaft, timed: "report N --out r", search: "N"},
	{name: "verify", sizes: proofs, prepare: []string{"report N --out r"}, timed: "verify r", search: "N", needs: "z3"},
	{name: "new", sizes: [2]string{"twopc", "raft"}, timed: "new mine --from N"},
	{name: "fairness", sizes: [2]string{"3", "4"}, timed: "fairness twopc --rms N --property Termination",
		search: "twopc --rms N --property Termination"},
	{name: "induct", sizes: [2]string{"3", "4"}, timed: "induct twopc --rms N", search: "twopc --rms N"},
	{name: "prove", sizes: [2]string{"twopc", "paxos"}, timed: "prove N", search: "N"},
	{name: "prove/all-sizes", sizes: proofs, timed: "prove N --all-sizes", search: "N", needs: "z3"},
	{name: "mirror", sizes: threePhase, timed: "mirror N", search: "N --no-reduction"},
	{name: "tlc", sizes: chain, timed: "tlc N", search: "N", needs: "java"},
	{name: "completion", sizes: [2]string{"bash"}, timed: "completion N"},
	{name: "help", sizes: [2]string{"raft"}, timed: "help N"},
	{name: "mcp", sizes: [2]string{"2", "3"}, timed: "call mcp N", search: "threepc --rms N"},
	{name: "version", sizes: [2]string{"version"}, timed: "N"},
	{name: "checktest", sizes: [2]string{"2", "3"}, timed: "call checktest N", search: "threepc --rms N"},
	{name: "explorer.Check", sizes: [2]string{"2", "3"}, timed: "call explorer N", search: "threepc --rms N"},
}

func TestEveryCommandIsTimed(t *testing.T) {
	for _, c := range listedCommands(t) {
		if !slices.ContainsFunc(features, func(f feature) bool { return f.name == c.name }) {
			t.Errorf("the command %s has no row in the benchmark", c.name)
		}
	}
}

// cost is what a process and its children have used.
type cost struct {
	cpu    time.Duration
	memory int64 // in bytes; 0 if the system does not report it
}

// measure runs a command line with one core. A verdict is a result like any other, but a usage error is not.
func measure(b *testing.B, dir, line string) cost {
	b.Helper()
	root, _ := filepath.Abs(filepath.Join("..", ".."))
	args := strings.Fields(line)
	for k := range args {
		args[k] = strings.Replace(args[k], "ROOT", root, 1)
	}
	cmd := exec.CommandContext(b.Context(), os.Getenv(programVariable), args...)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "GOMAXPROCS=1", "GOGC=", "MCHECK_SOURCE="+root, "MCHECK_REUSE=")
	if args[0] == "call" {
		test, _ := os.Executable()
		cmd.Path, cmd.Args = test, []string{test, "-test.run=^$", "-test.bench=^BenchmarkEverything$", "-test.benchtime=1x"}
		cmd.Env = append(cmd.Env, callVariable+"="+args[1]+" "+args[2])
	}
	// On Linux, the peak memory of a process begins at that of its parent, so the parent lowers its own.
	debug.FreeOSMemory()
	_ = os.WriteFile("/proc/self/clear_refs", []byte("5"), 0o200) // other systems lack the file
	out, err := cmd.CombinedOutput()
	if exit, ok := errors.AsType[*exec.ExitError](err); err != nil && (!ok || exit.ExitCode() < statusIncomplete) {
		b.Fatalf("%s: %v\n%s", line, err, out)
	}
	used := cost{cpu: cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()}
	if peak := reflect.ValueOf(cmd.ProcessState.SysUsage()).Elem().FieldByName("Maxrss"); peak.IsValid() {
		if used.memory = peak.Int(); runtime.GOOS != "darwin" {
			used.memory <<= 10
		}
	}
	return used
}

const statusIncomplete = 3 // the lower ones but 0 are errors

// run returns the cost of the feature at a size, and that of its plain search. No stored result or proof helps it.
func (f feature) run(b *testing.B, caches, size string) (timed, search cost) {
	b.Helper()
	dir := b.TempDir()
	if n, err := strconv.Atoi(size); err == nil && strings.Contains(f.timed, "N.") { // it names a file
		writeInputs(b, dir, n)
	}
	for _, stored := range []string{"results", "obligations"} {
		if err := os.RemoveAll(filepath.Join(caches, "mcheck", stored)); err != nil {
			b.Fatal(err)
		}
	}
	sized := func(line string) string { return strings.ReplaceAll(line, "N", size) }
	for _, line := range f.prepare {
		measure(b, dir, sized(line))
	}
	if timed = measure(b, dir, sized(f.timed)); f.search != "" {
		search = measure(b, dir, sized(f.search))
	}
	return timed, search
}

// programVariable names the program to time, such as that of an earlier release. The default is a new build.
const programVariable = "MCHECK_BENCHMARK_PROGRAM"

// install builds the program, and gives it an empty cache directory. The go command keeps its own.
func install(b *testing.B) (dir string) {
	b.Helper()
	if os.Getenv(programVariable) == "" { // unlike the test binary, it reuses results
		built := filepath.Join(b.TempDir(), "mcheck.exe")
		build := exec.CommandContext(b.Context(), "go", "build", "-ldflags=-w", "-o", built, ".")
		if out, err := build.CombinedOutput(); err != nil {
			b.Fatalf("%v\n%s", err, out)
		}
		b.Setenv(programVariable, built)
	}
	for _, name := range []string{"GOCACHE", "GOMODCACHE"} {
		path, _ := exec.CommandContext(b.Context(), "go", "env", name).Output() // it has built this test
		b.Setenv(name, strings.TrimSpace(string(path)))
	}
	home := b.TempDir()
	for _, name := range []string{"HOME", "XDG_CACHE_HOME", "LocalAppData"} {
		b.Setenv(name, home)
	}
	dir, err := os.UserCacheDir()
	if err != nil {
		b.Fatal(err)
	}
	measure(b, home, "version") // compiles Graphviz
	return dir
}

// BenchmarkEverything prints the table of README.md in this directory. With -short, it only tries the small inputs
// of the quick rows.
func BenchmarkEverything(b *testing.B) {
	if name, size, isChild := strings.Cut(os.Getenv(callVariable), " "); isChild {
		calls[name](b, size)
		return
	}
	var text strings.Builder
	table, caches := tabwriter.NewWriter(&text, 0, 0, 2, ' ', tabwriter.AlignRight), install(b)
	_, _ = fmt.Fprintln(table, "\tsmall, CPU s\tlarge, CPU s\tMB\tgrowth\ttimes the search\t")
	for _, f := range features {
		b.Run(f.name, func(b *testing.B) {
			_, missing := exec.LookPath(f.needs)
			if f.needs != "" && missing != nil || f.needs == "java" && os.Getenv("TLA2TOOLS") == "" {
				b.Skip("it needs " + f.needs)
			}
			if testing.Short() && (f.needs != "" || f.name == "prove") {
				b.Skip("it takes seconds")
			}
			last, search := f.run(b, caches, f.sizes[0])
			cells := []string{f.name, fmt.Sprintf("%.2f", last.cpu.Seconds()), "-", "", "-", "-"}
			if small := last; f.sizes[1] != "" && !testing.Short() {
				last, search = f.run(b, caches, f.sizes[1])
				cells[2], cells[4] = fmt.Sprintf("%.2f", last.cpu.Seconds()), ratio(last, small)
			}
			if cells[3] = fmt.Sprint(last.memory / 1e6); f.search != "" {
				cells[5] = ratio(last, search)
			}
			_, _ = fmt.Fprintln(table, strings.Join(cells, "\t")+"\t")
			b.ReportMetric(float64(last.cpu), "ns/op")
		})
	}
	_ = table.Flush() // into memory
	fmt.Print(&text)
}

func ratio(a, b cost) string { return fmt.Sprintf("%.1f", float64(a.cpu)/float64(b.cpu)) }
