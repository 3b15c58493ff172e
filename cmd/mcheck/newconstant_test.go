package main

import (
	"bytes"
	"path"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/dev/released"
)

// withNewConstant runs mcheck after every model has gained a constant, as docs/releasing.md says. Its default is not
// 0, which is what a map gives for a name that it lacks.
func withNewConstant(t *testing.T, line string) (status int, stdout []byte, stderr string) {
	t.Helper()
	later, added := program, catalog.Param{Name: "added", Doc: "has no effect", Max: 3, Default: 2, Optional: true}
	later.Models = slices.Clone(program.Models)
	for k := range later.Models {
		e := &later.Models[k]
		e.Params = append(slices.Clone(e.Params), added)
	}
	var out, err bytes.Buffer
	status = later.Run(t.Context(), append([]string{"mcheck"}, strings.Fields(line)...), nil, &out, &err)
	return status, out.Bytes(), err.String()
}

func wantSameWithNewConstant(t *testing.T, line string) {
	t.Helper()
	wantStatus, want, _ := mcheck(t, line)
	status, got, stderr := withNewConstant(t, line)
	if len(want) == 0 || status != wantStatus || !bytes.Equal(got, want) {
		t.Errorf("%s: status %d\n%s%swant status %d\n%s", line, status, got, stderr, wantStatus, want)
	}
}

// The newest archive has a report of every kind.
func expectSameWithNewConstant(today, later *batch) {
	newest, reports := releases[len(releases)-1], map[string]storedReport{}
	for _, dir := range released.Glob(today.t, "reports/*", newest) {
		reports[path.Base(dir)] = unpacked(dir)
	}
	for name, evidence := range releasedQuestions(today.t, newest) {
		reports["question-"+name] = withEvidence(evidence)
	}
	for name, report := range reports {
		today.t.Run(newest+"/new-constant/"+name, func(t *testing.T) {
			dir := report(t)
			want, got := today.add(dir), later.add(dir)
			t.Parallel()
			if want.Verdict == "error" || !reflect.DeepEqual(got, want) {
				t.Errorf("got %+v\nwant %+v", got, want)
			}
		})
	}
}

func TestOtherFilesOpenWithNewConstant(t *testing.T) {
	newest := releases[len(releases)-1]
	traces := released.Unpack(t, newest+"/traces")
	wantSameWithNewConstant(t, "replay twopc "+filepath.Join(traces, "twopc-lasso.json"))
	wantSameWithNewConstant(t, "replay twopc "+filepath.Join(traces, "twopc-partition.json"))
	wantSameWithNewConstant(t, "merge "+released.Unpack(t, newest+"/shards"))

	// TLC finds 8,832 states at the size of the checkpoint.
	status, stdout, stderr := withNewConstant(t, "resume "+copyCheckpoint(t, newest)+" --max-states 100000 --json")
	if status != 0 || found(t, stdout)["distinct"] != 8832.0 || strings.Contains(stderr, "restarting") {
		t.Errorf("resume: status %d\n%s%s", status, stdout, stderr)
	}
}
