package main

import (
	"bytes"
	"context"
	"fmt"
	"math/bits"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// work is a state space that all are to explore.
type work struct {
	what     string
	distinct uint64   // states, as TLC counts them
	args     []string // mcheck's
	promela  string   // the model for Spin, and
	defines  []string // its constants
	tla      specification
}

// specification is the same in TLA+: the first of its modules has a configuration, in which constants are replaced.
type specification struct {
	dir       string
	modules   []string
	constants map[string]string
}

// twoPhase is two-phase commit with so many resource managers.
func twoPhase(rms int) (*work, error) {
	counts := map[int]uint64{3: 288, 4: 1_568, 5: 8_832, 6: 50_816, 7: 296_448, 8: 1_745_408, 9: 10_340_352, 10: 61_515_776}
	if counts[rms] == 0 {
		return nil, fmt.Errorf("--rms %d: want 3..10", rms)
	}
	names := make([]string, rms)
	for k := range names {
		names[k] = fmt.Sprintf("r%d", k+1)
	}
	return &work{
		what: fmt.Sprintf("TwoPhase, %d resource managers", rms), distinct: counts[rms], args: []string{"twopc", "--rms", fmt.Sprint(rms)},
		promela: "twophase/twophase.pml", defines: []string{fmt.Sprintf("-DN=%d", rms)},
		tla: specification{"models/twopc", []string{"TwoPhase"}, map[string]string{"{r1, r2, r3}": "{" + strings.Join(names, ", ") + "}"}},
	}, nil
}

// raft is Raft with two servers, without reductions. TLC and Spin count the same, but for the largest, which TLC
// would take half an hour for.
func raft(terms, log int) (*work, error) {
	counts := map[[2]int]uint64{{2, 1}: 8_201, {2, 2}: 173_781, {3, 0}: 32_332, {3, 1}: 671_656, {3, 2}: 17_171_892}
	n := counts[[2]int{terms, log}]
	if n == 0 {
		return nil, fmt.Errorf("--terms %d --log %d: want 2 and 1..2, or 3 and 0..2", terms, log)
	}
	return &work{
		what: fmt.Sprintf("Raft, 2 servers, %d terms, logs of %d", terms, log), distinct: n,
		args:    []string{"raft", "--nodes", "2", "--terms", fmt.Sprint(terms), "--log", fmt.Sprint(log), "--no-reduction"},
		promela: "raft/raft.pml", defines: []string{fmt.Sprintf("-DTERMS=%d", terms), fmt.Sprintf("-DLOG=%d", log), "-DSENT=36"},
		tla: specification{"models/raft", []string{"MCRaft", "Raft"}, map[string]string{
			"MaxTerm       = 2": fmt.Sprintf("MaxTerm       = %d", terms), "MaxLog        = 1": fmt.Sprintf("MaxLog        = %d", log),
		}},
	}, nil
}

// contenders lists all model checkers that can do the work, ours first; they are built into dir.
func (w *work) contenders(dir string) []*contender {
	in := func(name string) string { return filepath.Join(dir, name) }
	var all []*contender
	for _, workers := range []string{"1", "2"} {
		all = append(all, &contender{
			name: "mcheck --workers " + workers, ours: true, states: `"distinct"`,
			build:   func(ctx context.Context) error { return do(ctx, "", "go", "build", "-o", in("mcheck"), "./cmd/mcheck") },
			command: slices.Concat([]string{in("mcheck")}, w.args, []string{"--workers", workers, "--json", "--quiet"}),
		})
	}
	all = append(all, &contender{
		name: "Spin, 1 core", dir: dir, states: "states, stored",
		build:   func(ctx context.Context) error { return w.buildSpin(ctx, dir) },
		command: []string{in("pan"), "-m100000", w.spinTable()},
	}, &contender{
		name: "TLC, 2 workers", dir: dir, states: "distinct states found",
		build: func(context.Context) error { return w.tla.build(dir) },
		command: []string{"java", "-XX:+UseParallelGC", "-cp", os.Getenv("TLA2TOOLS"), "tlc2.TLC", "-workers", "2",
			"-metadir", in("tlc"), "-config", w.tla.modules[0] + ".cfg", w.tla.modules[0] + ".tla"},
	})
	return all
}

// more lists the model checkers that know two-phase commit only.
func more(dir string, rms int) (all []*contender) {
	for _, pack := range []string{"off", "on"} {
		binary := filepath.Join(dir, "rumur-"+pack)
		all = append(all, &contender{
			name: "Rumur, 2 threads, --pack-state " + pack, states: "states,",
			build: func(ctx context.Context) error {
				sized := map[string]string{"const N: 3;": fmt.Sprintf("const N: %d;", rms)}
				const model = "internal/dev/bench/twophase/twophase.m"
				return buildRumur(ctx, model, binary, sized, "--threads", "2", "--pack-state", pack)
			},
			command: []string{binary},
		})
	}
	for _, order := range []struct{ name, variable string }{{"dfs", "STATERIGHT"}, {"bfs", "STATERIGHT_BFS"}} {
		all = append(all, &contender{
			name: "Stateright, 2 threads, " + order.name, states: "unique",
			build:   func(context.Context) error { return need(order.variable) },
			command: []string{os.Getenv(order.variable), "check", fmt.Sprint(rms)},
		})
	}
	return all
}

// spinTable returns the flag that gives Spin the smallest hash table with a slot for each state. Spin clears the whole
// table when it starts, so a larger one would cost it time and memory that the model does not need.
func (w *work) spinTable() string { return fmt.Sprintf("-w%d", bits.Len64(w.distinct-1)) }

func (w *work) buildSpin(ctx context.Context, dir string) error {
	model, err := filepath.Abs(filepath.Join("internal", "dev", "bench", w.promela))
	if err != nil {
		return err
	}
	return buildSpin(ctx, model, filepath.Join(dir, "pan"), w.defines, "-DSAFETY")
}

func buildSpin(ctx context.Context, model, binary string, defines []string, search string) error {
	dir := filepath.Dir(binary)
	if err := do(ctx, dir, "spin", slices.Concat([]string{"-a"}, defines, []string{model})...); err != nil {
		return err
	}
	return do(ctx, dir, "cc", "-O3", "-w", search, "-DNOREDUCE", "-DMEMLIM=16000", "-o", binary, "pan.c")
}

func buildRumur(ctx context.Context, model, binary string, constants map[string]string, flags ...string) error {
	dir, sized := filepath.Dir(binary), binary+".m"
	if err := instance(model, sized, constants); err != nil {
		return err
	}
	flags = append(flags, "--deadlock-detection", "off", "--output", binary+".c", sized)
	if err := do(ctx, dir, "rumur", flags...); err != nil {
		return err
	}
	return do(ctx, dir, "cc", "-O3", "-w", "-march=native", "-o", binary, binary+".c", "-lpthread")
}

func (t *specification) build(dir string) error {
	if err := need("TLA2TOOLS"); err != nil {
		return err
	}
	if _, err := exec.LookPath("java"); err != nil {
		return fmt.Errorf("java: %w", errMissing)
	}
	for _, module := range t.modules {
		if err := instance(filepath.Join(t.dir, module+".tla"), filepath.Join(dir, module+".tla"), nil); err != nil {
			return err
		}
	}
	config := t.modules[0] + ".cfg"
	return instance(filepath.Join(t.dir, config), filepath.Join(dir, config), t.constants)
}

// instance copies a model, its constants replaced.
func instance(from, to string, constants map[string]string) error {
	text, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	for constant, value := range constants {
		if !bytes.Contains(text, []byte(constant)) {
			return fmt.Errorf("%s does not say %q", from, constant)
		}
		text = bytes.Replace(text, []byte(constant), []byte(value), 1)
	}
	return os.WriteFile(to, text, 0o644)
}

func need(variable string) error {
	if os.Getenv(variable) == "" {
		return fmt.Errorf("%s is not set: %w", variable, errMissing)
	}
	return nil
}

// do runs a command, which may be missing.
func do(ctx context.Context, dir, name string, args ...string) error {
	if _, err := exec.LookPath(name); err != nil {
		return fmt.Errorf("%s: %w", name, errMissing)
	}
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w\n%s", name, err, out)
	}
	return nil
}
