package report

import (
	"encoding/json"
	"path/filepath"
	"runtime/debug"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/spec"
)

func TestReportOfAnotherProgram(t *testing.T) {
	type state struct{ On bool }
	model := spec.Model[state]{
		Name: "raft", Init: spec.Only(state{}),
		Actions: []spec.Action[state]{spec.Do("Flip", func(s *state) bool { s.On = !s.On; return true })},
	}
	result, err := explorer.Check(t.Context(), model, explorer.CheckOptions{})
	if err != nil {
		t.Fatal(err)
	}
	own := catalog.Single(model)
	own.Sources = fstest.MapFS{}
	raw, err := evidenceOf(t.Context(), Subject{Entry: &own, Build: &debug.BuildInfo{
		Path: "example.com/mine/cmd/check", Main: debug.Module{Path: "example.com/mine"},
		Deps: []*debug.Module{{Path: mcheckModule, Version: "v1.2.3", Replace: &debug.Module{Path: "../mcheck"}}},
	}}, result)
	if err != nil {
		t.Fatal(err)
	}
	namesake := catalog.Entry{Name: "raft", Symbol: mcheckModule + "/models/raft.Protocol"}
	dir := filepath.Join(t.TempDir(), "my report")
	for _, entries := range [][]catalog.Entry{nil, {namesake}} {
		found, err := (&Verifier{Entries: entries, Dir: dir}).Verify(t.Context(), raw)
		if err != nil || OutcomeOf(found) != NotVerified {
			t.Fatalf("got %+v, %v; want NotVerified", found, err)
		}
		if f := found[0]; f.Command != "go run ./cmd/check verify "+safe.ShellWord(dir) ||
			!strings.Contains(f.Note, "example.com/mine") || !strings.Contains(f.Remarks[0], "v1.2.3") {
			t.Errorf("got %+v", f)
		}
		if remarks := strings.Join(found[0].Remarks, " "); !strings.Contains(remarks, "go mod edit -replace") {
			t.Errorf("no command changes the replace directive: %s", remarks)
		}
	}
	shared := new(Shared)
	for _, copied := range []string{dir, dir + " again"} {
		found, err := (&Verifier{Dir: copied, Shared: shared}).Verify(t.Context(), raw)
		if err != nil || !strings.HasSuffix(found[0].Command, safe.ShellWord(copied)) {
			t.Errorf("got %+v, %v; want a command that names %s", found, err, copied)
		}
	}
	for _, bad := range []string{"", "example.com/x@latest", "-exec=sh", "./../x", "./x; ls", "./a...", ".\n"} {
		quoted, _ := json.Marshal(bad)
		edited := strings.Replace(string(raw), `"./cmd/check"`, string(quoted), 1)
		found, err := new(Verifier).Verify(t.Context(), []byte(edited))
		if err != nil || OutcomeOf(found) != Mismatch || found[0].Command != "" {
			t.Errorf("package %q: got %+v, %v; want Mismatch and no command", bad, found, err)
		}
	}
}
