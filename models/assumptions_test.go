package models_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/entries"
	"github.com/mcheck/mcheck/models"
)

// decisive returns the sentences that a verdict states as its assumptions at the command line's defaults, except for
// the given values.
func decisive(t *testing.T, e *catalog.Entry, given map[string]int) (texts []string) {
	t.Helper()
	for _, s := range entries.Simplifications(e, modeltest.Constants(t, e.Current(), given, "")) {
		if s.Decisive && s.With == "" {
			texts = append(texts, s.Text)
		}
	}
	return texts
}

func defaultProperties(t *testing.T, e *catalog.Entry) []*machine.Property {
	t.Helper()
	return modeltest.Model(t, e, modeltest.Constants(t, e.Current(), nil, "")).Untyped().Properties
}

func TestEveryModelStatesAnAssumption(t *testing.T) {
	each(t, func(t *testing.T, e *catalog.Entry) {
		texts := decisive(t, e, nil)
		if len(texts) > 2 || len(texts) == 0 && e.Network == nil {
			t.Errorf("the decisive simplifications are %q, want one or two", texts)
		}
		isTemporal := func(p *machine.Property) bool { return p.Kind.Temporal() }
		if slices.ContainsFunc(defaultProperties(t, e), isTemporal) && (e.Liveness == nil || e.Liveness.Premises == nil) {
			t.Error("the model claims progress without premises")
		}
	})
}

var namedFlag = regexp.MustCompile(`--([a-z-]+)(?: ([a-z0-9-]*[a-z0-9]))?`)

func TestSimplificationsNameRealFlags(t *testing.T) {
	each(t, func(t *testing.T, e *catalog.Entry) {
		for _, s := range e.Simplifications {
			for _, match := range namedFlag.FindAllStringSubmatch(s.Text, -1) {
				name, value := match[1], match[2]
				isBug := name == "bug" && slices.ContainsFunc(e.Bugs, func(b catalog.Bug) bool { return b.Name == value })
				isConstant := slices.ContainsFunc(e.Params, func(p catalog.Param) bool { return p.Name == name })
				if !isBug && !isConstant && name != "never" {
					t.Errorf("%q names %s, which the model lacks", s.Text, match[0])
				}
			}
		}
	})
}

// Other tests find the violation of each bug. These assumptions name constants instead.
func TestNamedConstantsShowTheFailure(t *testing.T) {
	suggestion := regexp.MustCompile(`\((?:try )?((?:--[a-z-]+ \w+ ?)+)\)`)
	checked := 0
	each(t, func(t *testing.T, e *catalog.Entry) {
		for _, s := range e.Simplifications {
			flags := suggestion.FindStringSubmatch(s.Text)
			if !s.Decisive || flags == nil || strings.Contains(flags[1], "--bug") {
				continue
			}
			typed := map[string]string{}
			for _, match := range namedFlag.FindAllStringSubmatch(flags[1], -1) {
				typed[match[1]] = match[2]
			}
			given, err := e.Parse(typed)
			if err != nil {
				t.Fatal(err)
			}
			model := modeltest.Model(t, e, modeltest.Constants(t, e.Current(), given, ""))
			result, err := explorer.Check(t.Context(), model, explorer.CheckOptions{})
			if err != nil || result.Verdict != explorer.Violated {
				t.Errorf("%s finds no violation: %v", flags[1], err)
			}
			checked++
		}
	})
	if checked == 0 {
		t.Error("no assumption names constants")
	}
}

func TestAssumptionsFollowTheConstants(t *testing.T) {
	for _, c := range []struct {
		model, constant string
		value           int
		gone, instead   string
	}{
		{"afs", "lease", 1, "callbacks", "drift"},
		{"reads", "lease", 1, "asked a majority", "clock"},
		{"swim", "variant", 0, "lost", "refutation"},
		{"tendermint", "suspects", 1, "Up to f", "more than f"},
		{"chainedhotstuff", "views", 6, "six views", "faulty"},
		{"membership", "joint", 1, "Single-server", ""},
		{"delivery", "promise", 0, "exactly-once", ""},
		{"threepc", "false-suspicions", 1, "never wrong", ""},
	} {
		e := entryNamed(t, c.model)
		usual := strings.Join(decisive(t, e, nil), " ")
		changed := strings.Join(decisive(t, e, map[string]int{c.constant: c.value}), " ")
		if !strings.Contains(usual, c.gone) || strings.Contains(changed, c.gone) || !strings.Contains(changed, c.instead) {
			t.Errorf("%s assumes %q, and with %s = %d %q", c.model, usual, c.constant, c.value, changed)
		}
	}
}

// The names of these models' properties suggest more than the real protocol guarantees.
func TestMisleadingModelsHaveTheirCaveats(t *testing.T) {
	assumes := map[string]string{
		"afs": "--bug skip-unreachable", "bigtable": "--bug no-sequencer", "bully": "--bug early-timeout",
		"chain": "--bug false-suspicion", "chord": "--bug no-base", "deployment": "never fails",
		"epaxos": "--bug one-ballot", "ghost": "--bug no-boost", "hashring": "--bug overlap",
		"kafka": "--bug unclean-election", "kafkatransactions": "--bug late-commit", "nakamoto": "--adversary 4",
		"nats": "--bug lazy-sync", "rabbitmq": "--bug transient", "retrystorm": "--bug no-budget", "swim": "--losses 3",
		"vsr": "--bug forgotten-view-change",

		"algorand": "may send", "chainedhotstuff": "may send", "ffg": "may send", "hotstuff": "may send",
		"pbft": "may send", "tendermint": "may send",
	}
	for name, want := range assumes {
		if got := strings.Join(decisive(t, entryNamed(t, name), nil), " "); !strings.Contains(got, want) {
			t.Errorf("%s assumes %q, want a mention of %q", name, got, want)
		}
	}
	canHappen := map[string][]string{
		"algorand": {"Fork"}, "cap": {"Unavailable"}, "consumergroup": {"Removed", "Again"}, "delivery": {"Skips"},
		"detector": {"FalseSuspicion"}, "dynamo": {"LostUpdate", "StaleRead"},
		"gfs": {"Duplicate", "Inconsistent", "StaleRead"}, "leadership": {"CutOff"}, "ring": {"NotTheSmallest"},
	}
	for name, witnesses := range canHappen {
		e := entryNamed(t, name)
		for _, w := range witnesses {
			isIt := func(p *machine.Property) bool { return p.Name == w && p.Kind == machine.KindReachable }
			if e.Failures[w] == "" || !slices.ContainsFunc(defaultProperties(t, e), isIt) {
				t.Errorf("%s: %s is not a witness with a line in Failures", name, w)
			}
		}
	}
}

func entryNamed(t *testing.T, name string) *catalog.Entry {
	t.Helper()
	for _, e := range models.All() {
		if e.Name == name {
			return &e
		}
	}
	t.Fatalf("there is no model %s", name)
	return nil
}
