package main

// This file compares mcheck with the best peer on each model of ../shapes.

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"text/tabwriter"
)

// shape is a check, and the same work for Spin, or for Rumur if the model has a symmetry.
type shape struct {
	check    string // the arguments of ../shapes; if they begin with twopc, of mcheck
	distinct uint64
	twin     string // its file, from internal/dev/bench on
	sizes    string // for spin -a; for Rumur, the declaration of the constants
	pan      string // the flags of Spin's verifier; -w is the least with a slot for each state
}

var shapes = []shape{
	{"twopc --rms 8 --proof none", 1_745_408, "twophase/twophase.pml", "-DN=8", "-m100 -w21"},
	{"commit --n 8", 1_745_408, "twophase/twophase.pml", "-DN=8", "-m100 -w21"},
	{"filter --n 5 --k 3 --liveness=false", 1_373_382, "shapes/twins/filter.pml", "-DN=5 -DSTRIDE=3", "-m270000 -w21"},
	{"filter --n 5 --k 5", 682_450, "shapes/twins/filter.pml", "-DN=5 -DSTRIDE=5 -DLIVE", "-a -f -m230000 -w21"},
	{"window --n 3 --k 4", 1_070_028, "shapes/twins/window.pml", "-DW=3 -DROOM=4", "-m190000 -w21"},
	{"ring --n 10", 1_305_289, "shapes/twins/ring.pml", "-DN=10", "-m100 -w21"},
	{"lease --n 4 --k 4", 3_740_464, "shapes/twins/lease.pml", "", "-m100 -w22"},
	{"vote --n 3 --k 3", 2_818_978, "shapes/twins/vote.pml", "", "-m100 -w22"},
	{"lease --n 4 --k 4 --symmetric 1", 187_423, "shapes/twins/lease.m", "const N: 4;", ""},
	{"lease --n 5 --k 4 --symmetric 1", 282_330, "shapes/twins/lease.m", "const N: 5;", ""},
}

// peer builds the twin into a directory of its own.
func (s *shape) peer(ctx context.Context, dir string) (*contender, error) {
	twin, err := filepath.Abs(filepath.Join("internal", "dev", "bench", s.twin))
	if err != nil {
		return nil, err
	}
	binary := filepath.Join(dir, "verifier")
	if s.pan == "" {
		err := buildRumur(ctx, twin, binary, map[string]string{"const N: 4;": s.sizes}, "--threads", "1",
			"--pack-state", "off", "--scalarset-schedules", "off", "--counterexample-trace", "off")
		return &contender{name: "Rumur", command: []string{binary}, states: "states,"}, err
	}
	flags := strings.Fields(s.pan)
	c := &contender{name: "Spin", command: append([]string{binary}, flags...), dir: dir, states: "states, stored"}
	search := "-DSAFETY"
	if slices.Contains(flags, "-a") { // Spin then counts the states of a product
		c.states, search = "", "-DNFAIR=3"
	}
	return c, buildSpin(ctx, twin, binary, strings.Fields(s.sizes), search)
}

// ratio returns the median of the ratios of CPU times in some pairs of runs, and the peer.
func (s *shape) ratio(ctx context.Context, dir string, runs int) (float64, *contender, error) {
	peer, err := s.peer(ctx, dir)
	if err != nil {
		return 0, nil, err
	}
	args, program := strings.Fields(s.check+" --workers 1 --json --quiet"), "shapes"
	if args[0] == "twopc" {
		program = "mcheck"
	}
	ours := &contender{command: append([]string{filepath.Join(dir, program)}, args...), states: `"distinct"`}
	var ratios []float64
	for k := range runs {
		for _, c := range []*contender{ours, peer} {
			if err := c.run(ctx, s.distinct); err != nil {
				return 0, nil, err
			}
		}
		ratios = append(ratios, float64(ours.cpu[k])/float64(peer.cpu[k]))
	}
	slices.Sort(ratios)
	return ratios[runs/2], peer, nil
}

// compareShapes prints the ratio of each shape whose check contains only, and the worst.
func compareShapes(ctx context.Context, runs int, only string) error {
	if runs < 1 {
		return fmt.Errorf("--runs %d: want at least 1", runs)
	}
	dir, err := os.MkdirTemp("", "peers")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	if err := do(ctx, "", "go", "build", "-o", dir, "./cmd/mcheck", "./internal/dev/bench/shapes"); err != nil {
		return err
	}
	table, worst, worstCheck := tabwriter.NewWriter(os.Stdout, 0, 8, 2, ' ', 0), 0.0, ""
	_, _ = fmt.Fprintln(table, "check\tstates\tpeer\tits CPU s\tour CPU time over that")
	for _, s := range shapes {
		if !strings.Contains(s.check, only) {
			continue
		}
		fmt.Fprintln(os.Stderr, s.check)
		ratio, peer, err := s.ratio(ctx, dir, runs)
		if err != nil {
			return fmt.Errorf("%s: %w", s.check, err)
		}
		seconds := median(peer.cpu).Seconds()
		_, _ = fmt.Fprintf(table, "%s\t%d\t%s\t%.1f\t%.2f\n", s.check, s.distinct, peer.name, seconds, ratio)
		if ratio > worst {
			worst, worstCheck = ratio, s.check
		}
	}
	_, _ = fmt.Fprintf(table, "worst: %s\t\t\t\t%.2f\n", worstCheck, worst)
	return table.Flush()
}
