package cli

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/dev/ballot"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/report"
	"github.com/mcheck/mcheck/spec"
)

func withSolver(t *testing.T) {
	t.Helper()
	slowtest.Skip(t)
	if _, err := exec.LookPath("z3"); err != nil {
		t.Skip("z3 is not installed")
	}
	t.Chdir(t.TempDir())
}

// expectFile checks that a file has all the wanted texts, and returns it.
func expectFile(t *testing.T, path string, wanted ...string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.FromSlash(path))
	if err != nil {
		t.Fatal(err)
	}
	expectAll(t, string(text), wanted...)
	return string(text)
}

func TestLemmasAreWrittenOnce(t *testing.T) {
	withSolver(t)
	own := editedCopy{entry: ballot.Entry(ballot.Edit{})}
	const tested = "That the Go model agrees with module VoteProof is tested, not proved"
	own.expect(t, "prove", 2, "--all-sizes", "--init")

	own.expect(t, "report --out alone", 0, "PROVED: OneOutcome in module VoteProof", tested)
	for _, name := range []string{"report.md", "index.html", "report.tex"} {
		expectFile(t, "alone/"+name, "state of module VoteProof satisfies", "agreed with it in small tests", tested)
	}
	expectFile(t, "alone/report.md", "proved for all sizes", "Module Vote ", "Module VoteProof", "Inv ≜")
	own.expect(t, "verify alone", 0, "proved again", "in module VoteProof", tested)
	unsafe := editedCopy{entry: ballot.Entry(ballot.Edit{Enough: func(k, n int) bool { return k >= (n+1)/2 }})}
	unsafe.expect(t, "verify alone", 16, "violates OneOutcome")
	unsafe.expect(t, "report --out unsafe", 12, "VIOLATED: OneOutcome")
	unsafe.expect(t, "prove --init --members 4", 1, "is not known to hold")

	own.expect(t, "prove --init", 0, "Created proof.md")
	text := expectFile(t, "proof.md", "CASE: The step is `Accept`", "ALL SIZES: `VoteProof!OneOutcome`.")
	written := strings.NewReplacer("PROOF:\n", "PROOF: Clear.\n", "PROOF: <!--", "PROOF: Clear. <!--").Replace(text)
	if err := os.WriteFile("proof.md", []byte(written), 0o600); err != nil {
		t.Fatal(err)
	}
	own.expect(t, "prove", 0, "HOLD")
	own.expect(t, "report --out written", 0)
	expectFile(t, "written/report.md", "Proved for module VoteProof, for all sizes:", "Module VoteProof",
		"every reachable state of module VoteProof", "the Go model agreed with it in small tests (members ≤ 6)", tested)
	own.expect(t, "verify written", 0, "proved again")
}

// writeProof lets the model write the skeleton of its proof, and begins each PROOF paragraph with the argument.
func writeProof(t *testing.T, own editedCopy, argument string) {
	t.Helper()
	own.expect(t, "prove --init", 0, "Created proof.md")
	written := strings.ReplaceAll(expectFile(t, "proof.md"), "PROOF:", "PROOF:"+argument)
	if err := os.WriteFile("proof.md", []byte(written), 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestFirstPageStatesTheAssumptionsOfTheModule(t *testing.T) {
	withSolver(t)
	assuming := func(formula string) editedCopy {
		return editedCopy{entry: ballot.Entry(ballot.Edit{Module: []string{"VARIABLES", "ASSUME " + formula + " VARIABLES"}})}
	}
	writeProof(t, assuming("Cardinality(Node) > 0"), " Clear.")
	own := assuming("Cardinality(Node) > 1") // the module changes after the proof is written
	for flags, solvers := range map[string]string{
		"--proof quick": "Node is a finite, non-empty set", "--short": "Node is a finite", "--proof none": "",
	} {
		own.expect(t, "report --out r "+flags, 0)
		opening, _, found := strings.Cut(expectFile(t, "r/report.md"), "**Status.**")
		if opening = strings.ReplaceAll(opening, `\>`, ">"); !found {
			t.Fatalf("%s: the report has no status:\n%s", flags, opening)
		}
		expectAll(t, strings.ReplaceAll(opening, "&gt;", ">"), "Cardinality(Node) > 1", solvers)
	}
}

func TestUnfinishedProofStatesItsAssumptions(t *testing.T) {
	withSolver(t)
	own := editedCopy{entry: ballot.Entry(ballot.Edit{})}
	writeProof(t, own, "")
	own.expect(t, "report --out r", 3)
	expectFile(t, "r/report.md", "Assumptions of the proof of VoteProof.")
}

func TestCasesAreMarkedOnlyIfTheSolverProvesThem(t *testing.T) {
	withSolver(t)
	writeProof(t, editedCopy{entry: ballot.Entry(ballot.Edit{})}, " Clear.")
	for _, c := range []struct {
		name, flags string
		module      []string
		proved      bool
	}{
		{name: "the solver succeeds", proved: true},
		{name: "it does not run", flags: " --proof none"},
		{name: "it fails", module: []string{`yes \cap no = {}`, "TRUE"}},
		{name: "it has another lemma", module: []string{"Inv == ", "More == yes \\subseteq Node\nInv == More /\\ "}},
	} {
		own := editedCopy{entry: ballot.Entry(ballot.Edit{Module: c.module})}
		own.expect(t, "report --out r"+c.flags, 0)
		text := expectFile(t, "r/report.md")
		for _, part := range []string{"case Init", "case Accept", "case VoteNo", "induction"} {
			proved := strings.Contains(text, part+" proved for module VoteProof, for all sizes")
			if proved != c.proved || proved == strings.Contains(text, part+" not proved for all sizes") {
				t.Errorf("%s: %s is marked as proved: %t", c.name, part, proved)
			}
		}
		if mentions := strings.Count(text, "argued only"); c.proved && mentions != 1 {
			t.Errorf("%s: %d mentions of \"argued only\", want only that of the legend:\n%s", c.name, mentions, text)
		}
	}
}

func TestViolationOfAnUnprovedPropertyIsShown(t *testing.T) {
	withSolver(t)
	few := spec.Invariant("Few", func(s *ballot.State) error {
		if s.Yes.Len() > 3 {
			return errors.New("four agree")
		}
		return nil
	})
	own := editedCopy{entry: ballot.Entry(ballot.Edit{Model: func(m *spec.Model[ballot.State], _ int) {
		m.Properties = append(m.Properties, few)
	}})}
	own.entry.Params[0].Max = 4
	own.expect(t, "prove --all-sizes", 0, "PROVED: TypeOK, OneOutcome", "violates Few in vote --members 4")
	own.expect(t, "prove --all-sizes --json", 0, `"other_violations"`, `"property": "Few"`, `"tested"`)
	own.expect(t, "report --out all", 12, "VIOLATED: Few")
	own.expect(t, "report --property OneOutcome --out one", 0, "violates Few")
	expectFile(t, "one/report.md", "violates Few")
	own.expect(t, "verify one", 0, "violates Few")
}

func TestSourcesInDirectories(t *testing.T) {
	e, hashes := duel(true), map[string]bool{}
	for _, text := range []string{"one", "other"} {
		e.Sources = fstest.MapFS{"tla/duel/Duel.tla": {Data: []byte(text)}}
		hash, err := report.Sources(&e)
		if err != nil || hashes[hash] {
			t.Fatalf("got %s and %v, want a new hash", hash, err)
		}
		hashes[hash] = true
	}
}

// With three members the rule is the module's. With four it is safe, but another.
func TestVerifySaysThatAnOwnModelDiffers(t *testing.T) {
	withSolver(t)
	own := editedCopy{entry: ballot.Entry(ballot.Edit{Enough: func(k, n int) bool { return k >= n-1 && 2*k > n }})}
	own.expect(t, "report --out r", 0, "not proved for all sizes")
	if text := expectFile(t, "r/report.md"); strings.Contains(text, "[proved for") {
		t.Errorf("it is marked as proved:\n%s", text)
	}
	own.expect(t, "verify r", 0, "none is claimed, and none applies")
}

type (
	duelToken int
	duelPhase int
	duelState struct {
		Newest duelToken
		Mine   [2]duelToken
		Done   bool
		Phase  duelPhase
	}
)

// duel has a livelock: a write needs the newest token, so two workers can fence each other out forever.
func duel(bounded bool) catalog.Entry {
	acquire := spec.ForAll("Acquire", spec.Range(0, 1), func(s *duelState, w int) bool {
		if s.Mine[w] != 0 || s.Done {
			return false
		}
		s.Newest++
		s.Mine[w] = s.Newest
		return true
	})
	write := spec.ForAll("Write", spec.Range(0, 1), func(s *duelState, w int) bool {
		if s.Mine[w] == 0 {
			return false
		}
		s.Done = s.Done || s.Mine[w] == s.Newest
		s.Mine[w] = 0
		return true
	})
	m := spec.Model[duelState]{
		Name: "duel", Init: spec.Only(duelState{}), AllowDeadlock: true, Fairness: []spec.Fairness{spec.Fair()},
		Properties: []spec.Property[duelState]{spec.Eventually("Finishes", func(s *duelState) bool { return s.Done })},
	}
	if bounded {
		acquire = acquire.Bound("token < 4", func(s *duelState, _ int) bool { return s.Newest < 4 })
	} else {
		m.Counters = []spec.Counter{spec.NewCounter[duelToken](1)}
	}
	m.Actions = []spec.Action[duelState]{acquire, write}
	e := catalog.Single(m)
	e.Sources = fstest.MapFS{"duel.go": {Data: []byte("package cli\ntype duelPhase int\nconst Idle duelPhase = iota")}}
	return e
}

func TestAdviceStaysOnTheTerminal(t *testing.T) {
	t.Chdir(t.TempDir())
	bounded, counted := editedCopy{entry: duel(true)}, editedCopy{entry: duel(false)}
	bounded.expect(t, "report --liveness --out bounded", 3, "INCOMPLETE: a bound has cut off steps", "spec.NewCounter")
	counted.expect(t, "report --liveness --out counted", 13, "No messages were found")
	texts := expectFile(t, "bounded/report.md", "INCOMPLETE: a bound has cut off steps")
	counted.expect(t, "--liveness", 13, "phase = Idle")
	files, _ := filepath.Glob("counted/figures/*.svg") // the pattern is well-formed
	for _, name := range append(files, "counted/report.md") {
		texts += expectFile(t, name)
	}
	for _, advice := range []string{"NewCounter", "String method", "No messages were"} {
		if strings.Contains(texts, advice) || len(files) == 0 {
			t.Errorf("a report has %q, or none of its %d figures was read", advice, len(files))
		}
	}
}

type pauseOrder struct{ Job int }

func (pauseOrder) Ends() (from, to any) { return "boss", "worker" }

func TestReportWithoutPresentationCode(t *testing.T) {
	type state struct {
		Paused bool
		Net    spec.MessageBag[pauseOrder]
	}
	network := func(s *state) spec.Channel[pauseOrder] { return &s.Net }
	own := editedCopy{entry: catalog.Single(spec.Model[state]{
		Name: "job", Init: spec.Only(state{}),
		Actions: []spec.Action[state]{
			spec.Do("Order", func(s *state) bool { s.Net.Send(pauseOrder{7}); return true }).By("boss"),
			spec.Receive("Obey", network, func(s *state, _ pauseOrder) bool { s.Paused = true; return true }),
		},
		Properties: []spec.Property[state]{spec.Invariant("Runs", func(s *state) error {
			if s.Paused {
				return errors.New("the job is paused")
			}
			return nil
		})},
	})}
	t.Chdir(t.TempDir())
	own.expect(t, "report --out r", 12)
	expectFile(t, "r/report.md",
		"Order, in which boss sends pauseOrder(Job: 7) to worker", "worker receives pauseOrder(Job: 7) from boss")
	own.expect(t, "export --format schedule", 0, `"message": "pauseOrder(Job: 7)"`)
}

type (
	unnamedClient struct{ spec.Index }
	greeting      struct{ To unnamedClient }
)

func (g greeting) Ends() (from, to any) { return "api", g.To }

func TestNodesWithoutStringMethodHaveOneName(t *testing.T) {
	type state struct {
		Sent  int
		Cache spec.Fn[unnamedClient, int, [2]int]
		Net   spec.MessageBag[greeting]
	}
	clients := spec.NewDomain[unnamedClient](2)
	network := func(s *state) spec.Channel[greeting] { return &s.Net }
	greet := func(s *state, c unnamedClient) bool {
		s.Sent++
		s.Net.Send(greeting{c})
		return true
	}
	own := editedCopy{entry: catalog.Single(spec.Model[state]{
		Name: "greet", Init: spec.Only(state{}), Domains: []spec.AnyDomain{clients},
		Actions: []spec.Action[state]{
			spec.ForAll("Greet", clients.All(), greet).By(func(*state, unnamedClient) string { return "api" }),
			spec.Receive("Hear", network, func(s *state, g greeting) bool { s.Cache.Set(g.To, 1); return true }),
		},
		Properties: []spec.Property[state]{spec.Invariant("Empty", func(s *state) error {
			for c := range clients.All() {
				if s.Cache.Get(c) > 0 {
					return fmt.Errorf("%v has heard", c)
				}
			}
			return nil
		})},
	})}
	t.Chdir(t.TempDir())
	own.expect(t, "report --out r", 12, "unnamedclient1 has heard")
	texts := expectFile(t, "r/report.md", "unnamedclient1 receives greeting from api") +
		expectFile(t, "r/figures/states.svg", ">api<", "cache = 0") + expectFile(t, "r/figures/sequence.svg")
	if strings.Contains(texts, "{{") {
		t.Errorf("a node has no name:\n%s", texts)
	}
	own.expect(t, "verify r", 0, "VERIFIED")
}

func TestLivenessReportStatesBounds(t *testing.T) {
	write := spec.Do("Write", func(n *int) bool { *n++; return true })
	own := editedCopy{entry: catalog.Single(spec.Model[int]{
		Name: "writes", Init: spec.Only(0), AllowDeadlock: true,
		Actions:    []spec.Action[int]{write.Bound("n < 2", func(n *int) bool { return *n < 2 })},
		Properties: []spec.Property[int]{spec.AlwaysEventually("Odd", func(n *int) bool { return *n%2 == 1 })},
	})}
	t.Chdir(t.TempDir())
	own.expect(t, "report --liveness --out r", 13, "see Model.Fairness")
	expectFile(t, "r/report.md", "Write only while n")
}
