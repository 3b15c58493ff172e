package tla_test

import (
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/internal/tla"
)

// The expected values are those that TLC 1.7.4 prints.
func TestReachOfOverrides(t *testing.T) {
	const open, closed = "CONSTANT c ", ""
	for _, c := range []struct{ declares, imports, config, want string }{
		{open, "EXTENDS B", "c = 0 Op <- New", "1, 1, 0, 1"},
		{open, "EXTENDS B", "c = 0 Op = 1", "1, 1, 0, 1"},
		{open, "CONSTANT c INSTANCE B", "c = 0 Op <- New", "1, 0, 0, 0"},
		{open, "CONSTANT c INSTANCE B", "c = 0 Op <- [B] New", "1, 1, 1, 1"},
		{closed, "EXTENDS B", "Op <- New", "1, 1, 0, 1"},
		{closed, "INSTANCE B", "Op <- New", "1, 1, 0, 1"},
	} {
		_, err := tla.Load(fstest.MapFS{
			"B.tla": {Data: []byte("---- MODULE B ----\n" + c.declares + "Op == 0 Use == Op\n====")},
			"M.tla": {Data: []byte("---- MODULE M ----\n" + c.imports + " I == INSTANCE B New == 1\n" +
				"ASSUME <<Op, Use, I!Op, I!Use>> = <<" + c.want + ">>\n====")},
			"M.cfg": {Data: []byte("CONSTANTS " + c.config)},
		}, "M", tla.Options{})
		if err != nil {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

// A value or a predefined name replaces an operator whatever its parameters.
func TestOverrideByValue(t *testing.T) {
	_, err := tla.Load(fstest.MapFS{
		"M.tla": {Data: []byte("---- MODULE M ----\nCONSTANTS Flag, Values, Allowed(_)\nAct(a, b) == TRUE Op(a) == a\n" +
			"ASSUME <<Flag, Values, Allowed(1), Act(1, 2), Op(1)>> = <<TRUE, {FALSE, TRUE}, TRUE, FALSE, 7>>\n====")},
		"M.cfg": {Data: []byte("CONSTANTS Flag <- TRUE Values <- BOOLEAN Allowed <- TRUE Act <- FALSE Op = 7")},
	}, "M", tla.Options{})
	if err != nil {
		t.Error(err)
	}
}
