package main

import (
	"bytes"
	"cmp"
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/released"
	"github.com/mcheck/mcheck/models/twopc"
	"github.com/mcheck/mcheck/spec"
)

func runEntry(ctx context.Context, e catalog.Entry, args ...string) (status int, stdout, stderr string) {
	var out, err bytes.Buffer
	status = cli.Run(ctx, append([]string{"mcheck"}, args...), nil, &out, &err, e)
	return status, out.String(), err.String()
}

// copyCheckpoint unpacks a checkpoint that is named RELEASE-MODEL, or just RELEASE if the model is twopc.
func copyCheckpoint(t *testing.T, name string) string {
	t.Helper()
	release, model, _ := strings.Cut(name, "-")
	return released.Unpack(t, release+"/checkpoints/"+cmp.Or(model, "twopc"))
}

// The released checkpoints are of "twopc --rms 5 --no-reduction --max-states 1000". TLC finds 8,832 states.
func TestReleasedCheckpoints(t *testing.T) {
	for name, reason := range map[string]string{
		"d54c5a79": "it has format 1", "4e825de2": "", "b825f81d": "", "b0b143c2": "", "87561458": "", "46b9b1c0": "",
		"21337234": "", "6eec7609": "", "aa94685f": "", "4d877989": "",
		"d95bc500": "", "d332c90d": "", "09c773e6": "", "88116df6": "", // these four may restart
	} {
		status, stdout, stderr := mcheck(t, "resume "+copyCheckpoint(t, name)+" --max-states 100000 --json")
		if status != 0 || found(t, stdout)["distinct"] != 8832.0 || !strings.Contains(stderr, reason) {
			t.Errorf("%s: status %d, stderr %q, stdout %s", name, status, stderr, stdout)
		}
		reworded := slices.Contains(released.Since("4e825de2"), name)
		if reworded && strings.Contains(stderr, "restarting") {
			t.Errorf("%s: its model is only reworded, but %s", name, stderr)
		}
	}
}

// The checkpoint is of "pbft --views 2 --requests 1 --max-states 100". That release finds 5,855 states in all.
func TestReleasedCheckpointWithReductions(t *testing.T) {
	status, stdout, stderr := mcheck(t, "resume "+copyCheckpoint(t, "4e825de2-pbft")+" --max-states 100000 --json")
	if status != 0 || found(t, stdout)["distinct"] != 5855.0 || strings.Contains(stderr, "restarting") {
		t.Errorf("status %d, stderr %q, stdout %s", status, stderr, stdout)
	}
}

// The checkpoint has the full labels of the steps that abbr.txt abbreviates, and must still be taken for that run.
func TestReleasedCheckpointAfterAbbreviatedSteps(t *testing.T) {
	t.Chdir(released.Unpack(t, "aa94685f/checkpoints"))
	_, fresh, _ := mcheck(t, "twopc --rms 3 --from abbr.txt --no-reduction --json")
	_, resumed, stderr := mcheck(t, "resume from --max-states 1000 --json")
	if !strings.Contains(stderr, "resuming") || found(t, resumed)["distinct"] != found(t, fresh)["distinct"] {
		t.Errorf("stderr %q, stdout %s\nwant the count of %s", stderr, resumed, fresh)
	}
}

// If the sources are the same, the states in a checkpoint of format 2 or 3 are reused.
func TestReleasedStatesAreReused(t *testing.T) {
	for _, release := range released.Since("d95bc500") {
		t.Run(release, func(t *testing.T) { reuseStates(t, copyCheckpoint(t, release)) })
	}
}

func reuseStates(t *testing.T, dir string) {
	head, err := explorer.ReadCheckpoint(dir)
	if err != nil {
		t.Fatal(err)
	}
	constants, err := twopc.Protocol.Constants(map[string]int{"rms": 5}, "")
	if err != nil {
		t.Fatal(err)
	}
	model, err := twopc.Protocol.New(constants)
	if err != nil {
		t.Fatal(err)
	}
	facts := slices.DeleteFunc(slices.Clone(head.Facts), func(f explorer.Fact) bool {
		return f.Name != "bug" && !strings.HasPrefix(f.Name, "constant ")
	})
	sources := slices.IndexFunc(head.Facts, func(f explorer.Fact) bool { return strings.HasPrefix(f.Value, "sha256:") })
	resumed := false
	r, err := explorer.Check(t.Context(), model, explorer.CheckOptions{NoReduction: true, Options: explorer.Options{
		Checkpoints: &explorer.Checkpoints{
			Dir: dir, Resume: true, Sources: head.Facts[sources].Value, Facts: facts,
			Resumed: func(explorer.Checkpoint) { resumed = true },
		},
	}})
	if err != nil || !resumed || r.Verdict != explorer.Holds || r.Distinct != 8832 {
		t.Errorf("resumed %t, result %+v, error %v", resumed, r, err)
	}
}

// counting is a model that counts to 50, and whose invariant forbids one number.
func counting(source string, forbidden int) catalog.Entry {
	e := catalog.Single(spec.Model[int]{
		Name: "count", Init: spec.Only(0), AllowDeadlock: true,
		Actions: []spec.Action[int]{spec.Do("Add", func(n *int) bool { *n = min(*n+1, 50); return true })},
		Properties: []spec.Property[int]{spec.Invariant("Allowed", func(n *int) error {
			if *n == forbidden {
				return os.ErrInvalid
			}
			return nil
		})},
	})
	e.Sources = fstest.MapFS{"model.go": {Data: []byte(source)}}
	return e
}

// A change that affects only states before the checkpoint is found, because the run starts again.
func TestChangedModelStartsAgain(t *testing.T) {
	for source, want := range map[string]struct {
		forbidden, status int
		stderr            string
	}{"old": {-1, 0, "resuming"}, "new": {3, 12, "restarting"}} {
		dir := t.TempDir()
		runEntry(t.Context(), counting("old", -1), "count", "--max-states", "10", "--checkpoint", dir)
		status, _, stderr := runEntry(t.Context(), counting(source, want.forbidden), "resume", dir)
		if status != want.status || !strings.Contains(stderr, want.stderr) {
			t.Errorf("%s sources: status %d, stderr %q; want %+v", source, status, stderr, want)
		}
	}
}

func TestUnreadableCheckpointGivesCommand(t *testing.T) {
	for reason, damage := range map[string]func([]byte) []byte{
		"no complete checkpoint": func(b []byte) []byte { return b[:2000] },
		"it has format 9":        func(b []byte) []byte { b[len("mcheck snapshot ")] = '9'; return b },
	} {
		dir := copyCheckpoint(t, "d95bc500")
		file := filepath.Join(dir, "000001.checkpoint")
		content, err := os.ReadFile(file)
		if err == nil {
			err = os.WriteFile(file, damage(content), 0o666)
		}
		if err != nil {
			t.Fatal(err)
		}
		status, _, stderr := mcheck(t, "resume "+dir)
		if status != 1 || !strings.Contains(stderr, reason) || !strings.Contains(stderr, "run: mcheck twopc --rms 5") {
			t.Errorf("status %d, stderr %q; want %q and the command", status, stderr, reason)
		}
	}
}
