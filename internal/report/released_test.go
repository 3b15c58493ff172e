package report_test

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/dev/released"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/internal/report"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/models"
	"github.com/mcheck/mcheck/models/twopc"
	"github.com/mcheck/mcheck/tla"
)

// twopcProof is computed once: it is the only proof in the fixtures.
var twopcProof = sync.OnceValues(func() (*proof.Result, error) {
	return proof.Check(context.Background(), &twopc.Protocol, proof.Options{Quick: true})
})

// search runs a model as the command line does.
func search(
	ctx context.Context, e *catalog.Entry, c catalog.Constants, opts explorer.CheckOptions,
) (*explorer.Result, error) {
	model, err := e.New(c)
	if err == nil && e.Small != nil {
		opts.Small, err = e.New(e.Small(c).WithBug(c.Bug))
	}
	if err != nil {
		return nil, err
	}
	return explorer.Check(ctx, model, opts)
}

func realVerifier() *report.Verifier {
	return &report.Verifier{
		Entries: models.All(), Check: search, Seed: 5,
		Prove: func(context.Context, *catalog.Entry, proof.Options) (*proof.Result, error) { return twopcProof() },
	}
}

func wantOutcome(t *testing.T, v *report.Verifier, raw []byte, want report.Outcome) []report.Finding {
	t.Helper()
	findings, err := v.Verify(t.Context(), raw)
	if got := report.OutcomeOf(findings); err != nil || got != want {
		t.Errorf("quick %t: outcome %d, error %v; want outcome %d\n%+v", v.Quick, got, err, want, findings)
	}
	return findings
}

func TestReleasedEvidenceVerifies(t *testing.T) {
	dirs := released.Glob(t, "reports/*", "d54c5a79", "d95bc500")
	if len(dirs) < 17 {
		t.Fatalf("%d fixtures; want at least 17", len(dirs))
	}
	for _, dir := range dirs {
		t.Run(dir, func(t *testing.T) {
			raw, err := report.ReadEvidence(released.Unpack(t, dir))
			if err != nil {
				t.Fatal(err)
			}
			full, quick := report.Verified, report.VerifiedInPart
			switch filepath.Base(dir) {
			case "timeout":
				full = report.VerifiedInPart
			case "dfs", "simulation": // no trace and no levels
				quick = report.NotVerified
			case "holds", "reductions", "liveness", "lasso", "stuttering": // only the whole search confirms these
				quick = report.NotVerified
			}
			v := realVerifier()
			wantOutcome(t, v, raw, full)
			v.Quick = true
			wantOutcome(t, v, raw, quick)
		})
	}
}

// Under a partition, the bug lost-vote of 46b9b1c0 needed a message.
func TestCorrectedPartitionAccusesNoOne(t *testing.T) {
	raw := released.Read(t, "46b9b1c0/reports/partition-lost-vote/evidence.json")
	findings := wantOutcome(t, realVerifier(), raw, report.NotVerified)
	if !strings.Contains(findings[0].Note, "has been corrected since; ask again") {
		t.Errorf("got %+v", findings)
	}
}

// A report that rests on the proof claims nothing that a search could confirm.
func TestBrokenSolverIsNotTheAuthorsFault(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the solver is a shell script")
	}
	bin, script := t.TempDir(), "#!/bin/sh\necho 'error while loading shared libraries' >&2\nexit 127\n"
	must(0, os.WriteFile(filepath.Join(bin, "z3"), []byte(script), 0o700)) //nolint:gosec // It must be executable.
	t.Setenv("PATH", bin)
	v := realVerifier()
	v.TLA = tla.Load
	findings := wantOutcome(t, v, released.Read(t, "21337234/reports/long-no/evidence.json"), report.NotVerified)
	text := fmt.Sprint(findings)
	for _, want := range []string{
		"claims UNREACHABLE for twopc --rms 14", "z3 cannot run: error while loading", "UNREACHABLE was not confirmed",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("expected %q in %s", want, text)
		}
	}
}

func TestReleasedTracesReplay(t *testing.T) {
	files := released.Glob(t, "traces/*.json", "d54c5a79", "d95bc500")
	if len(files) < 6 {
		t.Fatalf("%d fixtures; want at least 6", len(files))
	}
	all := models.All()
	for _, file := range files {
		t.Run(file, func(t *testing.T) {
			saved, err := display.ReadTrace(bytes.NewReader(released.Read(t, file)))
			if err != nil {
				t.Fatal(err)
			}
			e := all[slices.IndexFunc(all, func(e catalog.Entry) bool { return e.Name == saved.Model })]
			model := must(e.New(must(e.Constants(must(e.Parse(saved.Constants)), saved.Bug))))
			guide := behaviour.NewGuide(must(model.Untyped().Compile(machine.CompileOptions{Every: true})))
			path, _, err := guide.Follow(saved.Labels, saved.States, nil)
			if err != nil || len(path) != len(saved.States) {
				t.Fatalf("replayed %d of %d states: %v", len(path), len(saved.States), err)
			}
			if saved.Loop == nil && len(path[len(path)-1].Violated) == 0 {
				t.Error("the last state violates nothing")
			}
		})
	}
}

// must unwraps the result of a setup step that cannot fail with the committed fixtures.
func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
