package question

import (
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"unsafe"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
)

// probes has, for each proof, a tuple of all names that have a meaning, with all arguments.
var probes = map[string]string{
	"RaftSafetyProof": `<<Server, server, messages, [i \in Server |-> Terms(i)], {S \in SUBSET Server : IsQuorum(S)}>>`,
	"PaxosProof": `<<Acceptor, Value, maxBal, maxVBal, maxVal, restarts, msgs, {v \in Value : Chosen(v)},
		{S \in SUBSET Acceptor : IsQuorum(S)}, {S \in SUBSET Value : IsQuorum(S)},
		[b \in 0..1, v \in Value |-> <<Proposed(b, v), {a \in Acceptor : Accepted(a, b, v)}>>]>>`,
	"TwoPhaseProof": `<<RM, rmState, tmState, tmPrepared, msgs>>`,
	"TwoPhaseRecoveryProof": `<<RM, rmState, tmState, tmPrepared, msgs,
		rmLog, rmDown, tmDown, successors, crashes, suspicions>>`,
}

// instance is a size of a model, and the same size of the module of a proof.
type instance struct {
	entry     *catalog.Entry
	proof     string
	at        map[string]int
	constants string // of the module
	within    string // the bounds, which the module lacks
	probe     string // if the model lacks some names at these constants
	more      bool   // the module has more states, since it has failures that the model lacks
	slow      bool
}

func raftInstance(servers string, terms, log, crashes int) instance {
	return instance{
		entry: &raft.Protocol, proof: "RaftSafetyProof",
		at:        map[string]int{"nodes": len(strings.Fields(servers)), "terms": terms, "log": log, "crashes": crashes},
		constants: `Server = {` + servers + `} Nil = Nil History = TRUE Bug = "none" Nat <- Few`,
		within: fmt.Sprintf(`\A i, j \in Server : currentTerm[i] <= %d /\ Len(log[i]) <= %d /\ `+
			`restarts[i] + (IF i = j THEN 0 ELSE restarts[j]) <= %d`, terms, log, crashes),
		slow: terms+log+crashes > 2 || servers != "s1, s2",
	}
}

func paxosInstance(acceptors string, ballots, crashes int) instance {
	return instance{
		entry: &paxos.Protocol, proof: "PaxosProof",
		at:        map[string]int{"acceptors": len(strings.Fields(acceptors)), "ballots": ballots, "crashes": crashes},
		constants: fmt.Sprintf(`Acceptor = {%s} Value = {v1, v2} None = None Bug = "none" Ballot <- B%d`, acceptors, ballots),
		within:    fmt.Sprintf("restarts <= %d", crashes),
	}
}

func recoveryInstance(coordinators, participants, suspicions, recovery int) instance {
	in := instance{
		entry: &twopc.Protocol, proof: "TwoPhaseRecoveryProof", more: recovery == 0,
		at: map[string]int{
			"rms": 2, "coordinator-crashes": coordinators, "participant-crashes": participants,
			"false-suspicions": suspicions, "recovery": recovery,
		},
		constants: fmt.Sprintf(`RM = {r1, r2} CoordinatorCrashes = %d ParticipantCrashes = %d FalseSuspicions = %d `+
			`Recovery = TRUE Bug = "none"`, coordinators, participants, suspicions),
		within: fmt.Sprintf(`Cardinality({c \in 0..Len(successors) : R!Down(c)}) <= %d`, coordinators),
	}
	if coordinators+participants+recovery == 0 {
		in.probe, in.more = probes["TwoPhaseProof"], false
	}
	return in
}

// A solver reads the meanings in place of the Go values. So both must take the same values in the reachable states, all
// together, and the module must have every step of the model.
func TestMeaningsAreTheGoValues(t *testing.T) {
	for _, in := range []instance{
		raftInstance("s1, s2", 1, 1, 0), raftInstance("s1, s2", 1, 0, 1), raftInstance("s1, s2", 1, 1, 1),
		raftInstance("s1, s2", 2, 0, 0), raftInstance("s1, s2, s3", 1, 0, 0),
		paxosInstance("a1, a2", 2, 0), paxosInstance("a1, a2", 2, 1), paxosInstance("a1, a2, a3", 1, 0),
		{entry: &twopc.Protocol, proof: "TwoPhaseProof", constants: "RM = {r1, r2, r3}", within: "TRUE"},
		recoveryInstance(0, 0, 0, 0), recoveryInstance(1, 1, 0, 0), recoveryInstance(1, 1, 0, 1),
		recoveryInstance(0, 0, 1, 1),
	} {
		t.Run(fmt.Sprint(in.proof, in.at), func(t *testing.T) {
			if in.slow {
				slowtest.Skip(t)
			}
			inGo, text := in.ofModel(t)
			inTLA := in.ofModule(t, text)
			for state := range inGo.states {
				if !inTLA.states[state] {
					t.Fatalf("only Go has the values\n%s", state)
				}
			}
			if len(inGo.states) < 20 || !in.more && len(inGo.states) != len(inTLA.states) {
				t.Errorf("%d combinations of values in Go, %d in the module", len(inGo.states), len(inTLA.states))
			}
			for step := range inGo.steps {
				if !inTLA.steps[step] {
					t.Fatalf("only Go has the step from\n%s\nto\n%s", step[0], step[1])
				}
			}
		})
	}
}

func TestEveryMeaningHasAProbe(t *testing.T) {
	for _, e := range []*catalog.Entry{&raft.Protocol, &paxos.Protocol, &twopc.Protocol} {
		for module, p := range e.Module().Proofs {
			if p.Meanings == nil {
				continue
			}
			for _, d := range p.Meanings.Names {
				if !slices.Contains(identifier.FindAllString(probes[module], -1), identifier.FindString(d.Head)) {
					t.Errorf("no test compares %s of %s", d.Head, module)
				}
			}
		}
	}
}

// image has the values of a probe in all states, and before and after all steps.
type image struct {
	states map[string]bool
	steps  map[[2]string]bool
}

func newImage() image { return image{map[string]bool{}, map[[2]string]bool{}} }

func (i image) add(before, after string) {
	i.states[before], i.states[after], i.steps[[2]string{before, after}] = true, true, true
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// ofModel searches the Go model without reductions. It also returns the definitions that restate the probe as Claim.
func (in instance) ofModel(t *testing.T) (image, string) {
	c := must(in.entry.Constants(in.at, ""))
	model := must(search.Make(in.entry, c))
	v := must(newVocabulary(in.entry, model))
	v.method, v.help.Definitions = asking.Latest, catalog.Definitions(in.entry, c, asking.Latest)
	probe := in.probe
	if probe == "" {
		probe = probes[in.proof]
	}
	x := must(v.parse("probe", probe))
	newTyper(x, false).whole(x.body)
	x.state.Enter()
	program := x.program()
	compiled, context, found := must(program.Compile(x.body)), program.NewContext(), newImage()
	at := func(state unsafe.Pointer) string {
		return canonical(must(context.Value(compiled, x.values(state), nil)))
	}
	record := func(before, after unsafe.Pointer) bool {
		found.add(at(before), at(after))
		return true
	}
	m := model.Untyped()
	m.Properties = []*machine.Property{invariantOf(record, true, nil)}
	m.Properties[0].Name = "probe"
	opts := explorer.CheckOptions{Options: explorer.Options{Workers: 1}, NoReduction: true}
	if r := must(explorer.Check(t.Context(), untyped{m}, opts)); !r.Ledger.Exhausted {
		t.Fatalf("the search ended with %s", r.Verdict)
	}

	meanings := *in.entry.Module().Proofs[in.proof].Meanings
	meanings.Fits = `Assert(` + meanings.Fits + `, "Fits")`
	r := &restatement{x: x, meanings: &meanings, bound: map[*ir.Param]string{}}
	formula := r.write(x.body)
	if r.define("TRUE"); r.err != nil {
		t.Fatal(r.err)
	}
	return found, r.claim.Text + "Probe == IF Claim THEN " + formula + " ELSE <<>>\n"
}

// ofModule searches the module of the proof.
func (in instance) ofModule(t *testing.T, text string) image {
	files := fstest.MapFS{}
	for _, name := range must(fs.Glob(in.entry.Module().Files, "*.tla")) {
		files[name] = &fstest.MapFile{Data: must(fs.ReadFile(in.entry.Module().Files, name))}
	}
	files["Probed.tla"] = &fstest.MapFile{Data: fmt.Appendf(nil, "---- MODULE Probed ----\n"+
		"EXTENDS %s, Integers, Sequences, FiniteSets, TLC\n%sFew == 0..2\nB1 == {0}\nB2 == 0..1\nWithin == %s\n====\n",
		in.proof, text, in.within)}
	config := "INIT Init NEXT Next CONSTRAINT Within CONSTANTS " + in.constants
	if strings.Contains(text, "CONSTANT "+LastIndex) {
		config += fmt.Sprintf(" %s = %d", LastIndex, paxos.MaxBallots-1)
	}
	m, err := tla.Load(files, "Probed.tla", tla.Options{ConfigText: config, Lenient: true})
	if err != nil {
		t.Fatal(err)
	}
	spec, init, next := m.Relation()
	context, found := m.Program.NewContext(), newImage()
	probe, within := must(m.Program.Compile(spec.Names["Probe"].Body)), must(m.Program.Compile(spec.Names["Within"].Body))
	seen, queue := map[string]string{}, []eval.State(nil)
	visit := func(s eval.State) string {
		key := value.Tuple(s...).String()
		if seen[key] == "" {
			seen[key] = canonical(must(context.Value(probe, s, nil)))
			queue = append(queue, slices.Clone(s))
		}
		return seen[key]
	}
	start := func(s eval.State) bool { return visit(s) != "" }
	if err := context.Initial(must(m.Program.CompileInit(init)), start); err != nil {
		t.Fatal(err)
	}
	for actions := must(m.Program.CompileNext(next)); len(queue) > 0; queue = queue[1:] {
		s := queue[0]
		before := visit(s)
		for _, after := range successors(context, actions, s) {
			if must(context.Holds(within, after, nil)) {
				found.add(before, visit(after))
			}
		}
	}
	return found
}

func successors(context *eval.Context, actions []*eval.Action, s eval.State) (all []eval.State) {
	for _, a := range actions {
		for _, step := range must(context.Successors(a, s)) {
			after := slices.Clone(s)
			for _, change := range step.Changes {
				after[change.Var] = change.Value
			}
			all = append(all, after)
		}
	}
	return all
}

// canonical prints a value so that a word and the string with its text are alike.
func canonical(v value.Value) string {
	parts := map[string]bool{}
	switch v.Kind() {
	case value.KindSet:
		for _, member := range v.Elems() {
			parts[canonical(member)] = true
		}
	case value.KindFunc:
		parts["function"] = true
		for k, part := range v.Vals() {
			parts[canonical(v.KeyAt(k))+":"+canonical(part)] = true
		}
	default:
		return strings.Trim(v.String(), `"`)
	}
	return "{" + strings.Join(slices.Sorted(maps.Keys(parts)), " ") + "}"
}
