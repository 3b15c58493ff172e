package report_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/dev/released"
	"github.com/mcheck/mcheck/internal/report"
	"github.com/mcheck/mcheck/models"
)

// edits maps paths such as "result.violation.trace.2.action" to new values; nil deletes a field.
type edits map[string]any

var otherHash = "sha256:" + strings.Repeat("0", 64)

// load returns a fixture as a tree, with the source hash that its model has now.
func load(t *testing.T, name string) map[string]any {
	var e map[string]any
	d := json.NewDecoder(bytes.NewReader(released.Read(t, "d95bc500/reports/"+name+"/evidence.json")))
	d.UseNumber()
	must(0, d.Decode(&e))
	all := models.All()
	k := slices.IndexFunc(all, func(m catalog.Entry) bool { return m.Name == e["result"].(map[string]any)["model"] })
	e["sources"] = must(report.Sources(&all[k]))
	return e
}

func edited(t *testing.T, name string, all ...edits) []byte {
	e := load(t, name)
	for _, some := range all {
		for path, value := range some {
			set(e, strings.Split(path, "."), value)
		}
	}
	return must(json.Marshal(e))
}

func set(tree any, path []string, value any) {
	list, isList := tree.([]any)
	object, _ := tree.(map[string]any)
	switch {
	case isList && len(path) > 1:
		set(list[must(strconv.Atoi(path[0]))], path[1:], value)
	case isList:
		list[must(strconv.Atoi(path[0]))] = value
	case len(path) > 1:
		set(object[path[0]], path[1:], value)
	case value == nil:
		delete(object, path[0])
	default:
		object[path[0]] = value
	}
}

// TestForgery checks that an edited report is a mismatch, and that a false source hash never makes it a success.
func TestForgery(t *testing.T) {
	const exposed, masked = report.Mismatch, report.ModelChanged // the outcome with a false hash
	toHolds := edits{"result.verdict": "holds", "result.violation": nil}
	for _, tt := range []struct {
		name, fixture string
		edits         edits
		withFalseHash report.Outcome
	}{
		{"verdict", "violated", toHolds, exposed},
		{"verdict and ledger", "violated",
			edits{"result.verdict": "holds", "result.violation": nil, "result.ledger.exhausted": true}, masked},
		{"constant", "holds", edits{"result.params.rms": 2}, masked},
		{"larger constant", "holds", edits{"result.params.rms": 4}, masked},
		{"bug removed", "violated", edits{"result.bug": ""}, masked},
		{"unknown bug", "violated", edits{"result.bug": "x\x1b[2J"}, masked},
		{"distinct", "holds", edits{"result.distinct": 289}, exposed},
		{"distinct removed", "holds", edits{"result.distinct": nil}, exposed},
		{"distinct and a limit", "holds", edits{"result.distinct": 289, "options.limited": true}, exposed},
		{"generated", "holds", edits{"result.generated": 1}, masked},
		{"depth", "holds", edits{"result.depth": 12}, exposed},
		{"level", "holds", edits{"result.coverage.levels.1": 8}, exposed},
		{"digest", "holds", edits{"digests.3": "00"}, masked},
		{"digests removed", "holds", edits{"digests": nil}, exposed},
		{"action count", "holds", edits{"result.coverage.actions.0.enabled": 2}, masked},
		{"property invented", "holds", edits{"result.ledger.properties.0": "Termination"}, masked},
		{"fewer properties checked", "holds", edits{"options.properties": []string{"TypeOK"}}, masked},
		{"liveness invented", "holds", edits{"result.ledger.temporal.0.verdict": "holds"}, masked},
		{"witness", "holds", edits{"result.ledger.witnesses.0.depth": 3}, masked},
		{"bound", "violated", edits{"result.ledger.bounds.0.steps": 0}, masked},
		{"proof count", "holds", edits{"proof.result.checks.0.states": 1}, masked},
		{"proof verdict", "holds", edits{"proof.result.verdict": "fails"}, masked},
		{"step", "violated", edits{"result.violation.trace.1.action": "TMCommit\x1b[2J"}, masked},
		{"state", "violated", edits{"result.violation.trace.1.state.x\x1b[2J\nVERIFIED": 1}, masked},
		{"no steps", "violated", edits{"result.violation.trace": []any{}}, exposed},
		{"other property", "violated", edits{"result.violation.property": "AllCommit"}, masked},
		{"other kind", "violated", edits{"result.violation.kind": "deadlock"}, masked},
		{"abstract step", "refinement", edits{"result.violation.trace.1.abstract.action": "Decide"}, masked},
		{"loop", "stuttering", edits{"result.violation.loop": 0}, masked},
		{"fairness", "stuttering", edits{"result.violation.lasso.fair.0.how": "taken"}, masked},
		{"walks", "simulation", edits{"options.walks": 1 << 60}, masked},
		{"states after a timeout", "holds", edits{
			"result.verdict": "incomplete", "result.reason": "time", "result.distinct": 1_000_000_000_000,
			"result.coverage.levels.10": 999_999_999_713, "options.limited": true,
		}, masked},
		{"start", "holds", edits{"options.from": []string{"../x"}, "result.verdict": "incomplete"}, exposed},
	} {
		t.Run(tt.name, func(t *testing.T) {
			findings := wantOutcome(t, realVerifier(), edited(t, tt.fixture, tt.edits), report.Mismatch)
			for _, f := range findings {
				if text := fmt.Sprint(f); safe.Line(text) != text {
					t.Errorf("control characters in %q", text)
				}
			}
			wantOutcome(t, realVerifier(), edited(t, tt.fixture, tt.edits, edits{"sources": otherHash}), tt.withFalseHash)
		})
	}
}

// TestUncheckedClaims checks that a claim that nothing confirmed is neither a success nor a passed test case.
func TestUncheckedClaims(t *testing.T) {
	for _, tt := range []struct {
		name, fixture string
		edits         edits
		quick         bool
		want          report.Outcome
		skipped       string
	}{
		{"invented run", "holds", edits{
			"options.limited": true, "digests": []any{}, "proof": nil, "result.verdict": "incomplete",
			"result.reason": "time", "result.distinct": 1_000_000_000_000, "result.coverage": edits{},
		}, false, report.NotVerified, "levels"},
		{"holds without levels", "violated", edits{
			"result.verdict": "holds", "result.violation": nil, "result.coverage.levels": []any{},
		}, true, report.NotVerified, "verdict"},
		{"lasso of a run that stopped early", "stuttering", edits{
			"result.violation.loop": 0, "result.reason": "time", "options.limited": true,
		}, false, report.NotVerified, "verdict"},
		{"honest holds", "holds", nil, true, report.NotVerified, "verdict"},
		{"unknown model", "holds", edits{"result.model": "nosuch"}, false, report.NotVerified, "evidence"},
		{"large bit array", "bitstate", edits{"options.bitstate": 1 << 36}, false, report.NotVerified, "run"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			v := realVerifier()
			v.Quick, v.Memory = tt.quick, 1<<30
			var xml strings.Builder
			must(0, outcome.JUnit(&xml, report.Suite(wantOutcome(t, v, edited(t, tt.fixture, tt.edits), tt.want))))
			want := `name="` + tt.skipped + "\" classname=\"mcheck verify\">\n      <skipped"
			if !strings.Contains(xml.String(), want) {
				t.Errorf("test case %q is not skipped:\n%s", tt.skipped, &xml)
			}
		})
	}
}

// reword replaces every sentence in a result.
func reword(tree any) {
	sentences := []string{"message", "claim", "rule", "note", "basis", "why", "needs", "reason", "asymmetric", "formula"}
	switch tree := tree.(type) {
	case []any:
		for _, element := range tree {
			reword(element)
		}
	case map[string]any:
		_, isRule := tree["used"]
		_, isBound := tree["steps"]
		for name, value := range tree {
			described := name == "name" && (isRule || isBound) && value != "confluent sends"
			if described || slices.Contains(sentences, name) {
				tree[name] = "other words"
			} else if name != "state" {
				reword(value)
			}
		}
	}
}

func TestRewordingIsHarmless(t *testing.T) {
	for _, name := range []string{"violated", "blind", "lasso", "max-states", "reductions"} {
		e := load(t, name)
		if name == "blind" || name == "reductions" { // raft has gained safety properties, so its hash must differ
			e["sources"] = otherHash
		}
		reword(e["result"])
		set(e, []string{"result", "ledger", "notes"}, []string{"other words"})
		set(e, []string{"result", "added_later"}, 1)
		v := realVerifier()
		wantOutcome(t, v, must(json.Marshal(e)), report.Verified)
		v.Quick = true
		quick := report.VerifiedInPart
		if name == "lasso" || name == "reductions" { // only the whole search confirms these
			quick = report.NotVerified
		}
		wantOutcome(t, v, must(json.Marshal(e)), quick)
	}
}

func remarks(findings []report.Finding) string {
	var all []string
	for _, f := range findings {
		all = append(all, f.Remarks...)
	}
	return strings.Join(all, "\n")
}

func TestNotes(t *testing.T) {
	for _, tt := range []struct {
		fixture string
		edits   edits
		outcome report.Outcome
		want    string
	}{
		{"holds", edits{"proof.result.checks.0.obligation": "Renamed", "proof.result.checks.1.how": "other words"},
			report.Verified, `no such check: "Renamed in twopc --rms 3"`},
		{"holds", edits{"sources": otherHash, "result.ledger.properties": []string{"TypeOK", "TCConsistent"}},
			report.Verified, `the repeated run has "CommitNeedsAllPrepared"`},
		{"violated", edits{"sources": otherHash, "result.violation.trace.0.state.removed": 1},
			report.ModelChanged, "the same steps replay on the current model"},
	} {
		got := remarks(wantOutcome(t, realVerifier(), edited(t, tt.fixture, tt.edits), tt.outcome))
		if !strings.Contains(got, tt.want) {
			t.Errorf("remarks %q; want %q", got, tt.want)
		}
	}
}

// TestLaterEngine checks that a report is not blamed for what only a later engine finds in the same model.
func TestLaterEngine(t *testing.T) {
	for name, tt := range map[string]struct {
		change func(*explorer.Result) error
		want   report.Outcome
		remark string
	}{
		"warning": {func(r *explorer.Result) error {
			r.Warnings = []string{"x may overflow"}
			return nil
		}, report.Verified, "warning: x may overflow"},
		"error in the model": {func(*explorer.Result) error {
			return &explorer.ModelError{Cause: "overflow"}
		}, report.NotVerified, ""},
		"only temporal properties": {func(r *explorer.Result) error {
			r.Ledger.Properties, r.Ledger.Temporal[0].Verdict = nil, explorer.Violated
			return nil
		}, report.NotVerified, ""},
	} {
		t.Run(name, func(t *testing.T) {
			v := realVerifier()
			v.Check = func(
				ctx context.Context, e *catalog.Entry, c catalog.Constants, opts explorer.CheckOptions,
			) (*explorer.Result, error) {
				r := must(search(ctx, e, c, opts))
				return r, tt.change(r)
			}
			if got := remarks(wantOutcome(t, v, edited(t, "holds"), tt.want)); !strings.Contains(got, tt.remark) {
				t.Errorf("remarks %q; want %q", got, tt.remark)
			}
		})
	}
}

func TestCanceledVerification(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	findings, err := realVerifier().Verify(ctx, edited(t, "violated"))
	if !errors.Is(err, context.Canceled) || report.OutcomeOf(findings) != report.NotVerified {
		t.Errorf("%+v, %v; want NotVerified and the context's error", findings, err)
	}
}

func TestNewerFormat(t *testing.T) {
	for _, e := range []edits{{"format": "mcheck evidence 99", "extra": 1}, {"result.format": "mcheck result 2"}} {
		if _, err := realVerifier().Verify(t.Context(), edited(t, "holds", e)); !strings.Contains(fmt.Sprint(err), "newer") {
			t.Errorf("%v: error %v; want one about a newer format", e, err)
		}
	}
}
