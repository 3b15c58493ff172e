package explorer_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/spec"
)

// Rallies are random protocols. A node's phase only grows, and the actions share a little fuel, so they are small.
type (
	rallier   struct{ spec.Index }
	rallyNode struct {
		Phase uint8
		Peer  rallier
	}
	rallyCall struct {
		From, To    rallier
		Kind, Phase uint8
	}
	rallyState struct {
		Used     uint8
		Nodes    spec.Fn[rallier, rallyNode, [5]rallyNode]
		Messages spec.Messages[rallyCall]
		Last     rallier `spec:"history"`
	}
	rallyNetwork = spec.Network[rallyState, rallier, rallyNode, rallyCall]
)

const rallyPhases, rallyKinds = 3, 3

type rally struct {
	nodes    spec.Domain[rallier]
	oddity   string
	acts     [2][rallyPhases]deed
	receives [rallyKinds + 1][rallyPhases]deed
	calls    atomic.Uint32
}

func newRally(seed uint64, nodes int, oddity string) *rally {
	random := rand.New(rand.NewPCG(seed, 87))
	r := &rally{nodes: spec.NewDomain[rallier](nodes), oddity: oddity}
	for phase := range rallyPhases {
		draw := func() deed {
			next := min(rallyPhases-1, phase+random.IntN(2))
			return deed{random.IntN(3) > 0, uint8(next), uint8(random.IntN(rallyKinds + 1))}
		}
		for k := range r.acts {
			r.acts[k][phase] = draw()
		}
		for k := range r.receives {
			r.receives[k][phase] = draw()
		}
	}
	r.acts[0][0], r.receives[1][0] = deed{true, 1, 1}, deed{true, 1, 2} // so that something happens
	return r
}

func (r *rally) isLast(p rallier) bool {
	all := slices.Collect(r.nodes.All())
	return p == all[len(all)-1]
}

func (r *rally) act(s *rallyState, p, q rallier, k int) bool {
	n, other := s.Nodes.At(p), s.Nodes.At(q)
	d := r.acts[k][n.Phase]
	if !d.enabled || d.to != n.Phase && s.Used == 2 {
		return false
	}
	if d.to != n.Phase {
		switch r.oddity {
		case "reads another node":
			n.Peer = other.Peer
		case "writes two nodes":
			other.Phase = max(other.Phase, d.to)
		case "sends for another node":
			s.Messages.Send(rallyCall{q, p, 1, other.Phase})
		}
		n.Phase, s.Used, s.Last = d.to, s.Used+1, p
	}
	if d.sends > 0 {
		s.Messages.Send(rallyCall{p, q, d.sends, n.Phase})
	}
	return true
}

// misbehave is an action that is enabled for some oddities only.
func (r *rally) misbehave(s *rallyState, p, q rallier) bool {
	n := s.Nodes.At(p)
	if n.Phase != 0 || s.Nodes.At(q).Phase != 1 {
		return false
	}
	switch r.oddity {
	case "sends because of another node":
		s.Messages.Send(rallyCall{p, q, rallyKinds + 1, 0})
	case "changes only the rest":
		s.Last = p
	case "disabled action writes":
		n.Peer = q
		return false
	case "reads the network":
		return s.Messages.Len() > 0
	case "replaces the network":
		s.Messages = spec.Messages[rallyCall]{}
	case "asymmetric action":
		if r.isLast(p) {
			n.Phase = 2
		}
	case "overflows":
		s.Used -= 2
	case "panics":
		panic("odd")
	default:
		return false
	}
	return true
}

// receive ignores stale messages, and the sender of the last kind.
func (r *rally) receive(n *rallyNode, m rallyCall, out *spec.Outbox[rallyCall]) bool {
	d := r.receives[min(m.Kind, rallyKinds)][n.Phase]
	switch {
	case r.oddity == "disabled handler writes":
		n.Peer = m.From
		return false
	case r.oddity == "asymmetric handler" && r.isLast(m.To):
		return false
	case r.oddity == "once only" && n.Phase == 0 && m.Kind == 1 && m.Phase == 1 && r.calls.Add(1) == 1:
		return false
	case !d.enabled || m.Phase < n.Phase && r.oddity != "unsound reduction":
		return false
	}
	if d.to != n.Phase && m.Kind == 2 {
		n.Peer = m.From
	}
	n.Phase = d.to
	for q := range r.nodes.Others(m.To) {
		if d.sends > 0 && m.Kind < rallyKinds && (q == m.From) != (r.oddity == "replies to a third node") {
			out.Send(rallyCall{m.To, q, d.sends, n.Phase})
		}
	}
	return true
}

func (r *rally) network() *rallyNetwork {
	return &rallyNetwork{
		Channel:  func(s *rallyState) spec.Channel[rallyCall] { return &s.Messages },
		Node:     func(s *rallyState, p rallier) *rallyNode { return s.Nodes.At(p) },
		From:     func(m *rallyCall) rallier { return m.From },
		To:       func(m *rallyCall) rallier { return m.To },
		Possible: func(m *rallyCall, from, _ *rallyNode) bool { return m.From == m.To || m.Phase <= from.Phase },
		Reductions: []spec.Reduction[rallyNode, rallyCall]{
			{Name: "stale", Drop: func(m *rallyCall, _, to *rallyNode) bool {
				if r.oddity == "reduction writes" && m.Phase > 0 {
					to.Peer = m.From
				}
				return m.Phase < to.Phase
			}},
			{Name: "anonymous", Normalize: func(m *rallyCall, _, _ *rallyNode) {
				if m.Kind == rallyKinds {
					m.From = m.To
				}
			}},
		},
	}
}

func (r *rally) phases(s *rallyState) (sum uint8) {
	for p := range r.nodes.All() {
		sum += s.Nodes.At(p).Phase
	}
	return sum
}

func (r *rally) properties() []spec.Property[rallyState] {
	failIf := func(bad bool) error { return map[bool]error{true: errors.New("too far")}[bad] }
	return []spec.Property[rallyState]{
		spec.Invariant("Near", func(s *rallyState) error {
			if r.oddity == "invariant writes" && s.Used == 1 {
				s.Used++
			}
			return failIf(r.oddity == "violates an invariant" && r.phases(s) == 3)
		}),
		spec.StepInvariant("Slow", func(s, next *rallyState, _ spec.Step) error {
			moves := r.phases(s) == 2 && r.phases(next) == 3
			if r.oddity == "step invariant writes" && moves {
				next.Used = 0
			}
			asymmetric := r.oddity == "asymmetric step invariant" && r.isLast(s.Last)
			return failIf(moves && (r.oddity == "violates a step invariant" || asymmetric))
		}).OfActions("Receive"),
		spec.Reachable("Two", func(s *rallyState) bool { return r.phases(s) == 2 }),
		spec.ReachableStep("Acts", func(s, _ *rallyState, _ spec.Step) bool { return s.Used == 1 }).OfActions("Act"),
	}
}

func (r *rally) model() spec.Model[rallyState] {
	net, domains := r.network(), []spec.AnyDomain{r.nodes}
	m := spec.Model[rallyState]{
		Name: "rally", Domains: domains, Symmetry: domains, Init: spec.Only(rallyState{}), Network: net,
		AllowDeadlock: true, Properties: r.properties(),
		Actions: []spec.Action[rallyState]{
			spec.ForAll3("Act", r.nodes.Pairs(), spec.Range(0, 1), r.act).
				Bound("early", func(s *rallyState, p, _ rallier, k int) bool { return k == 0 || s.Nodes.At(p).Phase > 0 }),
			spec.Handle("Receive", net, r.receive),
			spec.ForAll2("Misbehave", r.nodes.Pairs(), r.misbehave),
		},
	}
	if r.oddity == "no symmetry" {
		m.Symmetry = nil
	}
	return m
}

// essence returns what must not depend on the kind of fingerprint.
func essence(r *explorer.Result, err error) []any {
	if err != nil {
		return []any{err.Error()}
	}
	all := []any{r.Verdict, r.Depth, r.Ledger.Asymmetric, r.Warnings}
	for _, v := range r.Violations {
		all = append(all, v.Property, len(v.Trace))
	}
	for _, reduction := range r.Ledger.Reductions {
		all = append(all, reduction.Name, reduction.Used)
	}
	if r.FirstSearch > 0 { // a guided search depends on the first trace
		return append(all, r.FirstSearch)
	}
	for _, a := range r.Coverage.Actions {
		all = append(all, a.Enabled)
	}
	c, l := &r.Coverage, &r.Ledger
	return append(all, r.Distinct, r.Generated, c.Levels, c.MinOut, c.MaxOut, c.Evaluations,
		l.Bounds, l.Witnesses, l.StatesWithoutHistory)
}

// likePlain compares a check with the plain one, and returns its kind of fingerprint. An error counts as plain.
func likePlain(t *testing.T, m spec.Checkable, opts explorer.CheckOptions) explorer.Fingerprints {
	t.Helper()
	fast, err := explorer.Check(t.Context(), m, opts)
	opts.Fingerprints, opts.Workers = explorer.PlainFingerprints, 1
	if diff := cmp.Diff(essence(explorer.Check(t.Context(), m, opts)), essence(fast, err)); diff != "" {
		t.Errorf("-plain +fast:\n%s", diff)
	}
	if err != nil {
		return explorer.PlainFingerprints
	}
	return fast.Coverage.Fingerprints
}

func TestRowsOnRandomModels(t *testing.T) { rowsOnRandomModels(t, 0, 9) }

func TestRowsOnMoreRandomModels(t *testing.T) {
	slowtest.Skip(t)
	rowsOnRandomModels(t, 9, 54)
}

func rowsOnRandomModels(t *testing.T, from, to int) {
	defer explorer.TrustRows()()
	defer explorer.SetShortSearch(0)()
	defer explorer.SetStrictStates(explorer.SetStrictStates(0))
	oddities := []string{
		"", "reads another node", "writes two nodes", "sends for another node", "changes only the rest", "no symmetry",
		"unsound reduction", "violates an invariant", "violates a step invariant",
	}
	for seed := from; seed < to; seed++ {
		oddity := oddities[seed%len(oddities)]
		t.Run(fmt.Sprint(seed, " ", oddity), func(t *testing.T) {
			opts := explorer.CheckOptions{Options: explorer.Options{Workers: 1 + seed%2}, Certify: true}
			nodes := []int{3, 3, 3, 4, 5}[seed%5]
			if seed%5 >= 2 {
				opts.MaxDepth = 8 - nodes
			}
			if seed%5 == 2 {
				opts.Without = []string{"confluent sends"}
			}
			if kind := likePlain(t, newRally(uint64(seed), nodes, oddity).model(), opts); kind != explorer.RowFingerprints {
				t.Errorf("the fingerprints are %s", kind)
			}
		})
	}
}

// The guards of the tables notice each of these without the interpreter's help.
func TestRowsLeaveOddModelsToThePlainSearch(t *testing.T) {
	defer explorer.TrustRows()()
	opts := explorer.CheckOptions{Options: explorer.Options{MaxDepth: 4, Workers: 2}, Certify: true}
	for seed, oddity := range []string{
		"sends because of another node", "replies to a third node", "reads the network", "replaces the network",
		"disabled action writes", "disabled handler writes", "reduction writes", "invariant writes",
		"step invariant writes", "asymmetric action", "asymmetric handler", "asymmetric step invariant",
		"overflows", "panics",
	} {
		t.Run(oddity, func(t *testing.T) {
			if kind := likePlain(t, newRally(uint64(seed), 3, oddity).model(), opts); kind != explorer.PlainFingerprints {
				t.Errorf("the fingerprints are %s", kind)
			}
		})
	}
}

// A second search would not meet the mistake again, so it must not pass for a lack of symmetry.
func TestRowsAndImagesReportAFlagOutsideTheState(t *testing.T) {
	for _, onRows := range []bool{true, false} {
		m := newRally(0, 3, "once only").model()
		m.AllowDeadlock = onRows // checking deadlock turns the reductions of messages off
		_, err := explorer.Check(t.Context(), m, explorer.CheckOptions{Options: explorer.Options{MaxDepth: 4, Workers: 1}})
		if err == nil || !strings.Contains(err.Error(), "has different results") {
			t.Errorf("on rows %t: %v", onRows, err)
		}
	}
}

// sameEverywhere compares a check with others that have more workers or ranks, go to disk, or resume a checkpoint.
func sameEverywhere(t *testing.T, m spec.Checkable, opts explorer.CheckOptions, kind explorer.Fingerprints) {
	t.Helper()
	opts.Workers = 1
	alone := checkAlone(t, m, opts)
	if alone.Coverage.Fingerprints != kind {
		t.Fatalf("the fingerprints are %s, want %s", alone.Coverage.Fingerprints, kind)
	}
	likeAlone(t, alone, onRanks(t, 3, m, opts, nil))
	defer explorer.SetCacheSize(0)() // the caches are emptied in every round
	opts.Workers = 3
	for _, onDisk := range []bool{false, true} {
		if onDisk {
			opts.Options = opts.SpillAt(t.TempDir(), 2)
		}
		opts.MaxStates, opts.Checkpoints = alone.Distinct/8, &explorer.Checkpoints{Dir: t.TempDir()}
		if first := checkAlone(t, m, opts); first.Verdict != explorer.Incomplete {
			t.Fatalf("the first part is %s", first.Verdict)
		}
		opts.MaxStates, opts.Checkpoints.Resume = 0, true
		resumed := &rankRun{loopback: new(loopback), result: checkAlone(t, m, opts)}
		likeAlone(t, alone, []*rankRun{resumed}, "Ledger.StatesWithoutHistory")
	}
}

func TestRowsAreTheSameEverywhere(t *testing.T) {
	small := raftAt(3, 1, 0, 1, "")
	sameEverywhere(t, small, explorer.CheckOptions{Small: small}, explorer.RowFingerprints)
	m := newRally(7, 3, "violates a step invariant").model()
	sameEverywhere(t, m, explorer.CheckOptions{Small: m, Without: []string{"confluent sends"}}, explorer.RowFingerprints)
}

func TestRowsAreGivenUpOnAllRanks(t *testing.T) {
	m := newRally(0, 3, "sends because of another node").model()
	opts := explorer.CheckOptions{Options: explorer.Options{MaxDepth: 4}}
	likeAlone(t, checkAlone(t, m, opts), onRanks(t, 3, m, opts, nil))
}

func TestRowsDoNotContinueAPlainCheckpoint(t *testing.T) {
	m := newRally(0, 3, "").model()
	opts := explorer.CheckOptions{Options: explorer.Options{Fingerprints: explorer.PlainFingerprints}}
	want := checkAlone(t, m, opts)
	opts.MaxStates, opts.Checkpoints = 2, &explorer.Checkpoints{Dir: t.TempDir()}
	checkAlone(t, m, opts)
	opts.MaxStates, opts.Checkpoints.Resume, opts.Fingerprints = 0, true, ""
	if diff := cmp.Diff(want.Coverage, checkAlone(t, m, opts).Coverage); diff != "" {
		t.Error(diff)
	}
}

func TestRowsKeepTheTraceOfAShortSearch(t *testing.T) {
	m, opts := newRally(7, 3, "violates an invariant").model(), explorer.CheckOptions{Certify: true}
	fast := checkAlone(t, m, opts)
	opts.Fingerprints = explorer.PlainFingerprints
	diff := cmp.Diff(checkAlone(t, m, opts).Violations, fast.Violations)
	if diff != "" || fast.Coverage.Fingerprints != explorer.MixedFingerprints {
		t.Errorf("the fingerprints are %s\n%s", fast.Coverage.Fingerprints, diff)
	}
}

func TestRowsNameAGrowingNumber(t *testing.T) {
	type state struct {
		Nodes    spec.Fn[rallier, int, [3]int]
		Messages spec.Messages[rallyCall]
	}
	nodes := spec.NewDomain[rallier](3)
	r := checkAlone(t, spec.Model[state]{
		Name: "ticks", Domains: []spec.AnyDomain{nodes}, Init: spec.Only(state{}), AllowDeadlock: true,
		Network: &spec.Network[state, rallier, int, rallyCall]{
			Channel: func(s *state) spec.Channel[rallyCall] { return &s.Messages },
			Node:    func(s *state, p rallier) *int { return s.Nodes.At(p) },
			From:    func(m *rallyCall) rallier { return m.From },
			To:      func(m *rallyCall) rallier { return m.To },
		},
		Actions: []spec.Action[state]{
			spec.ForAll("Tick", nodes.All(), func(s *state, p rallier) bool { *s.Nodes.At(p)++; return true }),
		},
	}, explorer.CheckOptions{Options: explorer.Options{MaxStates: 300}})
	notes := strings.Join(r.Ledger.Notes.Texts(), "\n")
	if r.Coverage.Fingerprints != explorer.RowFingerprints || !strings.Contains(notes, "keeps growing with Tick") {
		t.Errorf("the fingerprints are %s; notes: %s", r.Coverage.Fingerprints, notes)
	}
}
