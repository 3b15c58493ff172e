package cli

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

type twoLocks struct {
	Holder, Step [2]uint8
	Balance      uint8
}

// The slips that workers can have.
const (
	noSlip = iota
	oppositeOrders
	misspeltGuard
	overdraft
)

// workers take two locks each, and may restart.
func workers(slip int) spec.Model[twoLocks] {
	take := func(s *twoLocks, i int) bool {
		lock := int(s.Step[i])
		if slip == oppositeOrders {
			lock = (lock + i) % 2
		}
		if s.Step[i] == 2 || s.Holder[lock] != 0 {
			return false
		}
		s.Holder[lock] = uint8(i + 1)
		s.Step[i]++
		return true
	}
	restart := func(s *twoLocks, i int) bool {
		for k, holder := range s.Holder {
			if int(holder) == i+1 {
				s.Holder[k] = 0
			}
		}
		s.Step[i] = 0
		return true
	}
	withdraw := func(s *twoLocks) bool {
		if slip == misspeltGuard || s.Balance != 100 && (slip != overdraft || s.Balance != 40) {
			return false
		}
		s.Balance -= 60
		return true
	}
	m := spec.Model[twoLocks]{
		Name: "workers", Init: spec.Only(twoLocks{Balance: 100}), Environment: spec.Environment{"Restart": spec.Restart},
		Actions: []spec.Action[twoLocks]{
			spec.ForAll("Take", spec.Range(0, 1), take), spec.ForAll("Restart", spec.Range(0, 1), restart),
			spec.ForAll("Release", spec.Range(0, 1), func(s *twoLocks, i int) bool { return s.Step[i] == 2 && restart(s, i) }),
			spec.Do("Withdraw", withdraw),
		},
		Properties: []spec.Property[twoLocks]{spec.Invariant("Exclusive", func(s *twoLocks) error {
			if s.Step == [2]uint8{2, 2} {
				return errors.New("both have both locks")
			}
			return nil
		})},
	}
	return m
}

func runWorkers(t *testing.T, args ...string) (output string, status int) {
	t.Helper()
	entry := catalog.Entry{
		Name: "workers", Params: []catalog.Param{{Name: "slip", Doc: "the mistake", Max: overdraft}},
		New: func(c catalog.Constants) (spec.Checkable, error) { return workers(c.Int("slip")), nil },
	}
	var out strings.Builder
	status = Run(t.Context(), append([]string{"workers"}, args...), nil, &out, &out, entry)
	return out.String(), status
}

func expectWorkers(t *testing.T, status int, says string, args ...string) {
	t.Helper()
	if out, got := runWorkers(t, args...); got != status || !strings.Contains(out, says) {
		t.Errorf("%q: got status %d; want %d and %q in:\n%s", args, got, status, says, out)
	}
}

func TestEveryFormatFollowsTheClass(t *testing.T) {
	for slip, want := range map[string]struct {
		status              int
		verdict, in, counts string
	}{
		"0": {0, "holds", "HOLDS: ", `failures="0" errors="0"`},
		"1": {11, "violated", "VIOLATED: deadlock, after 3 steps", `failures="1" errors="0"`},
		"2": {3, "incomplete", "INCOMPLETE: the action Withdraw never takes a step", `failures="0" errors="1"`},
		"3": {3, "incomplete", "INCOMPLETE: an integer may overflow", `failures="0" errors="1"`},
	} {
		dir := t.TempDir()
		junit, out := filepath.Join(dir, "junit.xml"), filepath.Join(dir, "report")
		expectWorkers(t, want.status, want.in, "--slip", slip, "--junit", junit)
		if written, _ := os.ReadFile(junit); !strings.Contains(string(written), want.counts) {
			t.Errorf("slip %s: want %s in:\n%s", slip, want.counts, written)
		}
		expectWorkers(t, want.status, `"verdict": "`+want.verdict, "--slip", slip, "--json")
		expectWorkers(t, want.status, "distinct", "sweep", "--slip", slip)
		expectWorkers(t, want.status, want.in, "report", "--slip", slip, "--out", out, "--short")
		expectWorkers(t, 0, "verdict: "+strings.ToUpper(want.verdict), "verify", out)
		if want.status == 0 {
			continue
		}
		claimHolds(t, out, "mcheck evidence 13")
		expectWorkers(t, 16, "NOT VERIFIED", "verify", out)
		for _, format := range []string{"mcheck evidence 12", "mcheck evidence 1"} {
			claimHolds(t, out, format)
			corrected := "CORRECTED: the report says HOLDS, but today it is " + strings.ToUpper(want.verdict)
			expectWorkers(t, 3, corrected, "verify", out)
		}
	}
}

// claimHolds leaves of a report only its evidence, as it would be without the classes of reservations.
func claimHolds(t *testing.T, dir, format string) {
	t.Helper()
	path := filepath.Join(dir, "evidence.json")
	raw, err := os.ReadFile(path)
	var evidence map[string]any
	if err := errors.Join(err, json.Unmarshal(raw, &evidence)); err != nil {
		t.Fatal(err)
	}
	result := evidence["result"].(map[string]any)
	evidence["format"], result["verdict"], result["violation"] = format, "holds", nil
	for _, field := range []string{"reason", "search_verdict", "reservations"} {
		delete(result, field)
	}
	delete(evidence, "drawn")
	raw, err = json.Marshal(evidence)
	if err := errors.Join(err, os.RemoveAll(dir), os.Mkdir(dir, 0o700), os.WriteFile(path, raw, 0o600)); err != nil {
		t.Fatal(err)
	}
}
