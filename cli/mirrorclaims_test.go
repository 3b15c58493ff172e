package cli

import (
	"embed"
	"errors"
	"os"
	"os/exec"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/input"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/models/generals"
	"github.com/mcheck/mcheck/spec"
)

//go:embed mirrorclaims_test.go
var leaseSource embed.FS // for the names of the constants

type (
	leaseOp    struct{ spec.Index }
	leasePhase int
	leaseState struct {
		Holder leaseOp
		Grants int
		Phase  spec.Fn[leaseOp, leasePhase, [3]leasePhase]
	}
)

const (
	Standby leasePhase = iota
	Leading
	Draining // only the bug reaches it
)

func (o leaseOp) String() string { return spec.Name("op", o) }

func oneActive(s *leaseState, ops spec.Domain[leaseOp]) error {
	active := 0
	for i := range ops.All() {
		if p := *s.Phase.At(i); p == Leading || p == Draining {
			active++
		}
	}
	if active > 1 {
		return errors.New("two operators work")
	}
	return nil
}

// leaseEntry has a lease that one operator holds at a time. With the bug, an operator goes on working after it.
func leaseEntry(invariant func(*leaseState, spec.Domain[leaseOp]) error) catalog.Entry {
	build := func(c catalog.Constants) (spec.Checkable, error) {
		ops := spec.NewDomain[leaseOp](c.Int("operators"))
		move := func(name string, from leasePhase, update func(*leaseState, leaseOp) leasePhase) spec.Action[leaseState] {
			return spec.ForAll(name, ops.All(), func(s *leaseState, i leaseOp) bool {
				if *s.Phase.At(i) != from || from == Standby && !spec.None(s.Holder) {
					return false
				}
				s.Phase.Set(i, update(s, i))
				return true
			})
		}
		return spec.Model[leaseState]{
			Name: "lease", Domains: []spec.AnyDomain{ops}, Init: spec.Only(leaseState{}),
			Actions: []spec.Action[leaseState]{
				move("Acquire", Standby, func(s *leaseState, i leaseOp) leasePhase { s.Holder, s.Grants = i, 1; return Leading }),
				move("GiveUp", Leading, func(s *leaseState, _ leaseOp) leasePhase {
					if s.Holder, s.Grants = (leaseOp{}), 0; c.Bug != "" {
						return Draining
					}
					return Standby
				}),
				move("Drained", Draining, func(*leaseState, leaseOp) leasePhase { return Standby }),
			},
			MayBeUnused: map[string]bool{"Drained": true},
			Properties: []spec.Property[leaseState]{
				spec.Invariant("Safe", func(s *leaseState) error { return invariant(s, ops) }),
			},
		}, nil
	}
	return catalog.Entry{
		Name: "lease", New: build, Sources: leaseSource,
		Params: []catalog.Param{{Name: "operators", Min: 1, Max: 3, Default: 2}},
		Bugs:   []catalog.Bug{{Name: "graceful"}},
	}
}

const leaseModule = `---- MODULE Lease ----
EXTENDS Integers
CONSTANTS Op, None
ASSUME None \notin Op
VARIABLES holder, grants, phase
Init == holder = None /\ grants = 0 /\ phase = [i \in Op |-> "standby"]
Move(i, from, to) == phase[i] = from /\ phase' = [phase EXCEPT ![i] = to]
Acquire(i) == holder = None /\ Move(i, "standby", "leading") /\ holder' = i /\ grants' = 1
GiveUp(i) == Move(i, "leading", "standby") /\ holder' = None /\ grants' = 0
Drained(i) == Move(i, "draining", "standby") /\ UNCHANGED <<holder, grants>>
Next == \E i \in Op : Acquire(i) \/ GiveUp(i) \/ Drained(i)
One(active) == \A i, j \in Op : phase[i] \in active /\ phase[j] \in active => i = j
Safe == One({"leading", "draining"})
====`

const leaseProof = `---- MODULE LeaseProof ----
EXTENDS Lease
Holds == \A i \in Op : phase[i] # "standby" => holder = i /\ phase[i] = "leading"
Inv == Holds /\ grants \in 0..1
====`

// lease returns the model with its module, in which each pair of texts is replaced.
func lease(t *testing.T, invariant func(*leaseState, spec.Domain[leaseOp]) error, edits ...string) *editedCopy {
	t.Helper()
	config := []byte("INIT Init NEXT Next CONSTANTS Op = {op1, op2} None = None INVARIANT Safe")
	c := &editedCopy{entry: leaseEntry(invariant), files: fstest.MapFS{
		"Lease.tla": {Data: []byte(leaseModule)}, "Lease.cfg": {Data: config},
		"LeaseProof.tla": {Data: []byte(leaseProof)}, "LeaseProof.cfg": {Data: config},
	}}
	c.entry.TLA = &catalog.TLAModule{
		Module: "Lease", Files: c.files, Constants: map[string]catalog.TLAConstant{"operators": catalog.AsSet("Op", "op")},
	}
	for k := 0; k < len(edits); k += 2 {
		c.replace(t, "Lease.tla", edits[k], edits[k+1])
	}
	return c
}

const leaseSafe = `One({"leading", "draining"})`

// violatedIf returns an invariant that is false if a condition is true.
func violatedIf(bad func(*leaseState) bool) func(*leaseState, spec.Domain[leaseOp]) error {
	return func(s *leaseState, _ spec.Domain[leaseOp]) error {
		if bad(s) {
			return errors.New("bad")
		}
		return nil
	}
}

func TestMirrorComparesInvariantsWhereTheyAreFalse(t *testing.T) {
	const (
		weaker   = "Safe is true in the module in a state that violates it in the Go model"
		ofBug    = "counterexample of lease --bug graceful"
		changed  = "with changed fields"
		untested = "Invariants compared only in states in which they are true: Safe"
	)
	type texts = []string
	few := violatedIf(func(s *leaseState) bool { return s.Grants > 1 })
	never := violatedIf(func(*leaseState) bool { return false })
	types := func(set string) string { return "\nTypeOK == grants \\in " + set }
	for name, test := range map[string]struct {
		invariant func(*leaseState, spec.Domain[leaseOp]) error
		edits     texts
		status    int
		says      texts
	}{
		"same":            {oneActive, nil, 0, nil},
		"misspelt":        {oneActive, texts{leaseSafe, `One({"Leading", "Draining"})`}, 15, texts{weaker, ofBug}},
		"the bug's word":  {oneActive, texts{leaseSafe, `One({"leading", "Draining"})`}, 15, texts{weaker, ofBug}},
		"only with a bug": {oneActive, texts{leaseSafe, `\A i \in Op : phase[i] # "draining"`}, 3, texts{changed}},
		"no such word": {
			oneActive, texts{`Move(i, "draining", "standby")`, "FALSE", leaseSafe, `One({"leading"})`}, 0, nil,
		},
		"outside the types": {oneActive, texts{
			leaseSafe, `One({"leading"})` + "\nTypeOK == phase \\in [Op -> {\"standby\", \"leading\"}]",
		}, 0, nil},
		"same limit":           {few, texts{leaseSafe, "grants <= 1"}, 0, nil},
		"higher limit":         {few, texts{leaseSafe, "grants <= 2"}, 3, texts{weaker, "grants = 2", "TypeOK"}},
		"higher limit in Nat":  {few, texts{leaseSafe, "grants <= 2" + types("Nat")}, 15, texts{weaker, "grants = 2"}},
		"limit of the types":   {few, texts{leaseSafe, "grants <= 2" + types("0..1")}, 0, nil},
		"implied by the types": {few, texts{leaseSafe, "grants >= 0" + types("0..1")}, 3, texts{"claim nothing"}},
		"no negative numbers": {
			violatedIf(func(s *leaseState) bool { return s.Grants < 0 || s.Grants > 1 }),
			texts{leaseSafe, "grants <= 1"}, 0, nil,
		},
		"lower limit": {
			violatedIf(func(s *leaseState) bool { return s.Grants < 0 }), texts{leaseSafe, "grants >= -1"}, 3, texts{weaker},
		},
		"Go fails": {
			violatedIf(func(s *leaseState) bool { return []bool{false, false, true}[s.Grants] }),
			texts{leaseSafe, "grants # 2"}, 0, nil,
		},
		"the module fails":   {few, texts{leaseSafe, "<<TRUE, TRUE, FALSE>>[grants + 1]"}, 0, nil},
		"both empty":         {never, texts{leaseSafe, "grants = grants"}, 3, texts{"Safe seems to claim nothing"}},
		"limit only in TLA+": {never, texts{leaseSafe, "grants <= 1"}, 0, texts{untested}},
		"only Go is empty":   {never, nil, 0, texts{untested}},
		"variable of the module": {oneActive, texts{
			"grants, phase", "grants, phase, busy", "grants = 0", "grants = 0 /\\ busy = {}",
			"grants' = 1", "grants' = 1 /\\ busy' = busy \\cup {i}", "grants' = 0", "grants' = 0 /\\ busy' = busy \\ {i}",
			"<<holder,", "<<busy, holder,", leaseSafe, `\A i, j \in busy : i = j`,
		}, 0, texts{untested}},
	} {
		t.Run(name, func(t *testing.T) {
			lease(t, test.invariant, test.edits...).expect(t, "mirror", test.status, test.says...)
		})
	}
}

func TestMirrorTriesTheDefaultSizeForInvariants(t *testing.T) {
	right, wrong := lease(t, oneActive), lease(t, oneActive, leaseSafe, `One({"Leading"})`)
	right.entry.Bugs, wrong.entry.Bugs = nil, nil
	right.expect(t, "mirror --operators 1", 0, "AGREE")
	wrong.expect(t, "mirror --operators 1", 3, "a state of lease with changed fields")
}

// The invariant is weaker only for a shorter list, which the module's function on a fixed set cannot be.
func TestChangedStatesKeepAFixedLength(t *testing.T) {
	v := setting(func(x *[]int) { (*x)[0] = 1 }, "<<0, 0>>", "", "")
	model := v.model.(spec.Model[holder[[]int]])
	model.Init = spec.Only(holder[[]int]{X: []int{0, 0}})
	model.Properties = append(model.Properties, spec.Invariant("Safe", func(s *holder[[]int]) error {
		if s.X[len(s.X)-1] == 1 {
			return errors.New("the last is set")
		}
		return nil
	}))
	v.model = model
	c := v.against("<<1, 0>>", nil)
	c.files = c.entry.TLA.Files.(fstest.MapFS)
	c.replace(t, "M.tla", "====", "Safe == 2 \\in DOMAIN x => x[2] # 1\n====")
	c.replace(t, "M.cfg", "INIT", "INVARIANT Safe INIT")
	c.expect(t, "mirror", 0, "AGREE")
}

func TestMirrorSurvivesAnInvariantThatHangs(t *testing.T) {
	slowtest.Skip(t)
	ctx := t.Context()
	hangs := violatedIf(func(s *leaseState) bool {
		if s.Grants > 1 {
			<-ctx.Done()
		}
		return false
	})
	lease(t, hangs).expect(t, "mirror", 0, "AGREE")
}

func TestOnlyABugCountsAgainstTheModuleOfABuiltInModel(t *testing.T) {
	slowtest.Skip(t)
	t.Chdir(t.TempDir())
	if err := os.CopyFS(".", generals.Protocol.TLA.Files); err != nil {
		t.Fatal(err)
	}
	c := &editedCopy{entry: generals.Protocol}
	c.expect(t, "mirror --module Generals.tla", 0, "AGREE")
	rewrite(t, "Generals.tla", func(text string) string {
		text = strings.Replace(text, `l \in With("loyal") : ~`, `l \in {} : ~`, 1)
		return strings.Replace(text, `IC2 == commander = "loyal"`, `IC2 == FALSE`, 1)
	})
	c.expect(t, "mirror --module Generals.tla", 15, "is true in the module")
}

func needSolver(t *testing.T) {
	t.Helper()
	slowtest.Skip(t)
	if _, err := exec.LookPath("z3"); err != nil {
		t.Skip("z3 is not installed")
	}
}

func TestProofOfAnEmptyClaimIsNoProof(t *testing.T) {
	needSolver(t)
	const prove, misspelt = "prove --all-sizes", `One({"Leading", "Draining"})`
	lease(t, oneActive).expect(t, prove, 0, "PROVED: Safe")
	lease(t, oneActive, leaseSafe, misspelt).expect(t, prove, 15, "NOT PROVED: Safe is true in the module")
	never := violatedIf(func(*leaseState) bool { return false })
	lease(t, never, leaseSafe, misspelt).expect(t, prove, 3, "NOT PROVED", "Safe seems to claim nothing")

	// The module has another name for the invariant.
	for invariant, status := range map[string]int{leaseSafe: 0, misspelt: 3} {
		renamed := lease(t, oneActive, "Safe == "+leaseSafe, "Exclusive == "+invariant)
		renamed.replace(t, "Lease.cfg", "Safe", "Exclusive")
		renamed.replace(t, "LeaseProof.cfg", "Safe", "Exclusive")
		renamed.expect(t, prove, status, "Exclusive")
	}

	// The invariant is defined only in the module of the proof, which has a constant of its own.
	moved := lease(t, oneActive, "Safe == "+leaseSafe, "")
	moved.files["Lease.cfg"] = &fstest.MapFile{Data: []byte("INIT Init NEXT Next CONSTANTS Op = {op1} None = None")}
	moved.replace(t, "LeaseProof.tla", "Inv ==", "Safe == "+misspelt+"\nInv ==")
	moved.expect(t, prove, 15, "NOT PROVED: Safe is true in the module")
	moved.replace(t, "LeaseProof.tla", "Holds ==", "CONSTANT Spare\nHolds ==")
	moved.replace(t, "LeaseProof.cfg", "None = None", "None = None Spare = 1")
	moved.expect(t, prove, 15, "NOT PROVED: Safe is true in the module")
}

func TestReportOfAnEmptyClaimDoesNotVerify(t *testing.T) {
	needSolver(t)
	t.Chdir(t.TempDir())
	c := lease(t, oneActive)
	c.expect(t, "prove --init", 0, "Created")
	rewrite(t, "proof.md", func(text string) string { return strings.ReplaceAll(text, "PROOF:", "PROOF: By the solver.") })
	c.expect(t, "report --out report", 0)
	c.expect(t, "verify report", 0, "proved again")
	c.replace(t, "Lease.tla", leaseSafe, `One({"Leading", "Draining"})`)
	c.expect(t, "verify report", 3, "not confirmed: Safe is true in the module")

	// A report of an earlier release stands if its invariant is only weaker.
	if err := os.Remove("report/report.pdf"); err != nil { // it has the hash of the evidence
		t.Fatal(err)
	}
	rewrite(t, "report/evidence.json", func(text string) string {
		return strings.Replace(text, input.EvidenceFormat, "mcheck evidence 12", 1)
	})
	c.expect(t, "verify report/evidence.json", 3, "Safe seems to claim nothing")
	c.replace(t, "Lease.tla", `One({"Leading", "Draining"})`, `One({"leading"})`)
	c.expect(t, "verify report/evidence.json", 0, "proved again")
}
