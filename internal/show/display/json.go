package display

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"unicode"
	"unicode/utf8"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/input"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// JSON writes a run as one object. The names and the order of its fields are
// stable; see the types below for what they mean.
func JSON(w io.Writer, run Run) error {
	return WriteJSON(w, documentOf(run))
}

// WriteJSON writes an object as indented JSON that is safe to print on a terminal.
func WriteJSON(w io.Writer, object any) error {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	if err := e.Encode(object); err != nil {
		return err
	}
	// Package json leaves these control characters as they are. They can occur only inside strings.
	raw := func(r rune) bool { return r > '~' && unicode.In(r, unicode.Cc, unicode.Bidi_Control) }
	var out []byte
	for text := b.Bytes(); ; {
		k := bytes.IndexFunc(text, raw)
		if k < 0 {
			_, err := w.Write(append(out, text...))
			return err
		}
		r, size := utf8.DecodeRune(text[k:])
		out, text = fmt.Appendf(append(out, text[:k]...), `\u%04x`, r), text[k+size:]
	}
}

// document is the object that JSON writes.
type document struct {
	Format   string           `json:"format"`
	Model    string           `json:"model"`
	Params   Params           `json:"params"`
	Bug      string           `json:"bug"` // "" for the correct protocol
	Question *questionObject  `json:"question,omitempty"`
	Verdict  explorer.Verdict `json:"verdict"`
	Reason   string           `json:"reason,omitempty"` // why the run is incomplete
	// SearchVerdict is what the search alone has answered, if a reservation has changed the verdict.
	SearchVerdict explorer.Verdict  `json:"search_verdict,omitempty"`
	Warnings      []string          `json:"warnings,omitempty"`
	Distinct      uint64            `json:"distinct"`
	Generated     uint64            `json:"generated"`
	Depth         int               `json:"depth"`
	Walks         *uint64           `json:"walks,omitempty"` // of a simulation
	Violation     *violationObject  `json:"violation"`
	Witness       *violationObject  `json:"witness,omitempty"`    // that was to be shown
	Violations    []violationObject `json:"violations,omitempty"` // all, when there are several
	Bounded       []violationObject `json:"bounded,omitempty"`    // behaviours that a bound makes fair: why the run is incomplete
	NotCovered    *uncovered        `json:"not_covered,omitempty"`
	Thorough      *thorough         `json:"thorough,omitempty"`
	Searched      []searchedSize    `json:"searched,omitempty"`
	Edit          *Edit             `json:"edit,omitempty"`
	Answers       *answersObject    `json:"answers,omitempty"`
	Progress      *progressObject   `json:"progress,omitempty"`
	Ledger        ledgerObject      `json:"ledger"`
	Coverage      coverageObject    `json:"coverage"`
	Workers       int               `json:"workers"`
	ElapsedS      float64           `json:"elapsed_s"`
	PeakRSS       uint64            `json:"peak_rss_bytes"`
	Ranks         []rankObject      `json:"ranks,omitempty"` // of a distributed search

	Reservations []reservationObject `json:"reservations,omitempty"`
	// SearchedParams has the constants of the search that the counts describe, if its run was replayed at Params.
	SearchedParams Params  `json:"searched_params,omitempty"`
	Claims         *Claims `json:"claims,omitempty"`
}

type rankObject struct {
	States     uint64 `json:"states"`
	Expanded   uint64 `json:"expanded"`
	StateBytes uint64 `json:"state_bytes"`
	SentBytes  uint64 `json:"sent_bytes"`
	PeakRSS    uint64 `json:"peak_rss_bytes"`
}

// params is an object with the constants in their order.
type Params []Constant

// MarshalJSON implements json.Marshaler.
func (p Params) MarshalJSON() ([]byte, error) {
	v := machine.Value{Kind: machine.RecordValue}
	for _, c := range p {
		v.Fields = append(v.Fields, machine.Field{Name: c.Name, Value: machine.Value{Atom: c.Value}})
	}
	return v.MarshalJSON()
}

type violationObject struct {
	Kind     explorer.BehaviourKind   `json:"kind"`
	Property string                   `json:"property"`
	Claim    string                   `json:"claim,omitempty"` // what the property says
	Message  string                   `json:"message"`
	Hang     explorer.ReservationKind `json:"hang,omitempty"` // of a deadlock in which some steps are still possible
	Trace    []stepObject             `json:"trace"`
	// Loop is the position in the trace of the state that the behaviour returns to
	// after the last one, for ever; null if it is not about that.
	Loop  *int         `json:"loop"`
	Lasso *lassoObject `json:"lasso,omitempty"`
	// Abstract names the abstract model of a refinement.
	Abstract string `json:"abstract,omitempty"`
}

type stepObject struct {
	Action   string        `json:"action"`             // the label, "Init" for an initial state
	Sentence string        `json:"sentence,omitempty"` // for display only
	Rule     string        `json:"rule"`
	Node     string        `json:"node"` // which takes the step, "" if none does
	State    machine.Value `json:"state"`
	Changed  []string      `json:"changed"` // paths of what differs from the state before
	Note     string        `json:"note,omitempty"`
	// Abstract is the level of the abstract model, in a counterexample to a refinement.
	Abstract *abstractObject `json:"abstract,omitempty"`
	Origin   *originObject   `json:"origin,omitempty"` // of a step of a TLA+ module
}

type abstractObject struct {
	Kind    machine.AbstractKind `json:"kind"`
	Action  string               `json:"action"` // the label, "" if no step is taken
	State   machine.Value        `json:"state"`
	Changed []string             `json:"changed"`
}

type ledgerObject struct {
	Order                explorer.Order     `json:"order"`
	Exhausted            bool               `json:"exhausted"`
	From                 []string           `json:"from"`
	Bounds               []cutObject        `json:"bounds"`
	Constraints          []cutObject        `json:"constraints"`
	Symmetry             []string           `json:"symmetry"`
	SymmetryImages       uint64             `json:"symmetry_images"`
	SymmetryTest         string             `json:"symmetry_test,omitempty"`
	Asymmetric           string             `json:"asymmetric,omitempty"` // why a declared symmetry was not used
	Reductions           []reductionObject  `json:"rules"`                // the name in JSON is an older one, and stays
	History              []string           `json:"ghosts"`               // history variables; an older name, too
	HistoryFree          uint64             `json:"ghostless_states"`
	Exact                bool               `json:"exact,omitempty"` // full states were compared
	FingerprintBits      int                `json:"fingerprint_bits"`
	CollisionProbability float64            `json:"collision_probability"`
	Bitstate             *bitstateObject    `json:"bitstate,omitempty"`
	Properties           []string           `json:"properties"`
	Unchecked            []string           `json:"unchecked,omitempty"` // checked on request only
	Temporal             []temporalObject   `json:"temporal"`
	Fairness             []fairnessObject   `json:"fairness"`
	Graph                *graphObject       `json:"graph,omitempty"`
	Witnesses            []witnessObject    `json:"witnesses"`
	Refinements          []refinementObject `json:"refinements,omitempty"`
	NeverEnabled         []string           `json:"never_enabled"`
	Remembered           *rememberedObject  `json:"remembered,omitempty"`
	Notes                []string           `json:"notes"`
	State                []string           `json:"state,omitempty"`
	DeadlockHiddenBy     []string           `json:"deadlock_hidden_by,omitempty"`
}

// rememberedObject describes the use of the transition cache.
type rememberedObject struct {
	Compared uint64 `json:"compared"`          // states on which the model's code was run, too
	Dropped  string `json:"dropped,omitempty"` // why it was not relied on
}

// bitstateObject tells what bit-state hashing may have left out.
type bitstateObject struct {
	Bytes               uint64  `json:"bytes"`
	Bits                int     `json:"bits"`
	Occupancy           float64 `json:"occupancy"`
	OmissionProbability float64 `json:"omission_probability"` // of a new state, at the end
	ExpectedOmissions   float64 `json:"expected_omissions"`
}

func bitstateOf(b *explorer.Bitstate) *bitstateObject {
	if b == nil {
		return nil
	}
	return &bitstateObject{b.Bytes, b.Bits, b.Occupancy, b.Chance, b.Omitted}
}

type cutObject struct {
	Action string `json:"action,omitempty"`
	Name   string `json:"name"`
	Steps  uint64 `json:"steps"`
	Ends   uint64 `json:"ends,omitempty"` // states in which nothing but what the bound refuses was possible
}

type reductionObject struct {
	Name  string `json:"name"`
	Used  bool   `json:"used"`
	Basis string `json:"basis"`
	// Evidence is there if the reduction was certified.
	Evidence evidenceObject `json:"evidence,omitzero"`
	// Guided is set if the search for a shortest trace skipped states that cannot lead to the violation.
	Guided bool `json:"guided,omitempty"`
}

type evidenceObject struct {
	States      uint64 `json:"states"`
	Messages    uint64 `json:"messages"`
	LocalStates uint64 `json:"local_states"`
	Pairs       uint64 `json:"pairs"`
	Steps       uint64 `json:"steps"`
}

type witnessObject struct {
	Name     string `json:"name"`
	Found    bool   `json:"found"`
	Depth    int    `json:"depth"`
	Required bool   `json:"required"`
	Needs    string `json:"needs"`
}

type refinementObject struct {
	Property string     `json:"property"`
	Abstract string     `json:"abstract"`
	Sizes    []string   `json:"sizes"`
	States   partObject `json:"states"`
	Steps    partObject `json:"steps"`
}

// partObject counts the abstract states or steps that were seen, all that exist (0 if that
// was not counted), and those beyond the abstract model's bounds.
type partObject struct {
	Seen   uint64 `json:"seen"`
	Of     uint64 `json:"of"`
	Beyond uint64 `json:"beyond"`
}

type coverageObject struct {
	Levels      []uint64           `json:"levels"`
	Actions     []actionObject     `json:"actions"`
	Evaluations []evaluationObject `json:"evaluations"`
	Expanded    uint64             `json:"expanded"`
	MinOut      int                `json:"min_out"`
	MaxOut      int                `json:"max_out"`
}

type actionObject struct {
	Name    string `json:"name"`
	Enabled uint64 `json:"enabled"`
	New     uint64 `json:"new"`
}

type evaluationObject struct {
	Name  string `json:"name"`
	Kind  string `json:"kind"`
	Count uint64 `json:"count"`
}

func documentOf(run Run) document {
	r := run.Result
	d := document{
		Format: input.ResultFormat, Warnings: r.Warnings, NotCovered: run.uncovered, Thorough: run.thorough,
		Edit: run.edit, Searched: run.searched.sizes, Answers: answersOf(run), Claims: ClaimsOf(run),
		Model: r.Model, Params: run.Constants, Bug: run.Bug, Verdict: r.Verdict, Reason: r.Reason,
		Distinct: r.Distinct, Generated: r.Generated, Depth: r.Depth, Walks: walksOf(r),
		Ledger: ledgerOf(&r.Ledger), Coverage: coverageOf(&r.Coverage),
		Workers: r.Workers, ElapsedS: r.Elapsed.Seconds(), PeakRSS: r.PeakRSS,
		Ranks: Convert(r.Ranks, func(u explorer.RankUsage) rankObject { return rankObject(u) }),
	}
	d.Reservations, d.SearchVerdict = reservationObjects(run), r.SearchVerdict
	if run.origin != nil {
		d.describeOrigin(*run.origin)
	}
	d.Question = questionObjectOf(run)
	d.Progress = progressObjectOf(run)
	if d.Progress != nil { // programs read them here, as they do after a single search
		d.Ledger.Fairness = d.Progress.Result.Ledger.Fairness
		d.Ledger.Graph = d.Progress.Result.Ledger.Graph
	}
	object := run.realObject
	if r.Abridged {
		object = func(v *explorer.Behaviour) violationObject {
			return violationOf(&explorer.Behaviour{Kind: v.Kind, Property: v.Property, Claim: v.Claim, Message: v.Message})
		}
	}
	all := Convert(r.Violations, object)
	if len(all) > 0 {
		d.Violation = &all[0]
	}
	if len(all) > 1 {
		d.Violations = all
	}
	if r.Witness != nil {
		w := object(r.Witness)
		d.Witness = &w
	}
	if len(r.Bounded) > 0 {
		d.Bounded = Convert(r.Bounded, object)
	}
	return d
}

// describeOrigin replaces the description of a replay, whose steps the user has not given, with that of the search
// which has led to it.
func (d *document) describeOrigin(origin Run) {
	r, notes := origin.Result, d.Ledger.Notes
	d.Distinct, d.Generated, d.Depth = r.Distinct, r.Generated, r.Depth
	d.Ledger, d.Coverage = ledgerOf(&r.Ledger), coverageOf(&r.Coverage)
	d.Ledger.Notes, d.Ledger.From = notes, []string{}
	d.SearchedParams = origin.Constants
}

// Convert applies f to all elements. Its result is never nil, so that an empty
// list is [] and not null.
func Convert[A, B any](in []A, f func(A) B) []B {
	out := make([]B, len(in))
	for k, a := range in {
		out[k] = f(a)
	}
	return out
}

// Same returns its argument. With Convert, it turns a nil list into an empty one.
func Same(s string) string { return s }

func violationOf(v *explorer.Behaviour) violationObject {
	out := violationObject{Kind: v.Kind, Property: v.Property, Claim: v.Claim, Message: v.Message, Trace: []stepObject{}, Lasso: lassoOf(v), Abstract: v.Abstract}
	out.Hang = v.Hang
	for k := range v.Trace {
		before := &v.Trace[max(0, k-1)]
		step := stepOf(&v.Trace[k], before)
		if a := v.Trace[k].Abstract; a != nil {
			step.Abstract = &abstractObject{a.Kind, a.Label, a.State, paths(abstractChanges(v.Trace, k))}
		}
		out.Trace = append(out.Trace, step)
	}
	if v.Lasso != nil {
		out.Loop = &v.Lasso.Loop
	}
	return out
}

// TraceObjects returns a trace in the form that it has in a result.
func TraceObjects(trace []explorer.Step) any {
	return violationOf(&explorer.Behaviour{Trace: trace}).Trace
}

func stepOf(s, before *explorer.Step) stepObject {
	return stepObject{
		Action: s.Label, Sentence: s.Sentence, Rule: s.Rule, Node: s.Node, State: s.State,
		Changed: paths(StoredChanges(before.State, s.State)), Note: s.Note, Origin: originOf(s.Origin),
	}
}

// paths lists where changes are, each path once.
func paths(changes []Change) []string {
	out := []string{}
	for _, c := range changes {
		if len(out) == 0 || out[len(out)-1] != c.Path {
			out = append(out, c.Path)
		}
	}
	return out
}

func ledgerOf(l *explorer.Ledger) ledgerObject {
	cut := func(c explorer.Cut) cutObject { return cutObject{c.Action, c.Name, c.Steps, c.Ends} }
	return ledgerObject{
		Order: l.Order, Exhausted: l.Exhausted, From: Convert(l.From, Same), SymmetryTest: string(l.SymmetryTest),
		Bounds: Convert(l.Bounds, cut), Constraints: Convert(l.Constraints, cut),
		Symmetry: Convert(l.Symmetry, Same), SymmetryImages: l.SymmetryImages, Asymmetric: l.Asymmetric,
		Reductions: Convert(l.Reductions, reductionOf),
		History:    Convert(l.History, Same), HistoryFree: l.StatesWithoutHistory,
		Exact: l.Exact, FingerprintBits: fingerprintBits, CollisionProbability: l.CollisionChance,
		Bitstate:   bitstateOf(l.Bitstate),
		Remembered: (*rememberedObject)(l.TransitionCache),
		Properties: Convert(l.Properties, Same), Unchecked: l.Unchecked,
		Temporal: Convert(l.Temporal, func(t explorer.TemporalStatus) temporalObject {
			return temporalObject{t.Name, t.Kind.String(), t.Formula, t.Verdict, t.Why}
		}),
		Fairness: Convert(l.Fairness, func(f explorer.FairnessStatus) fairnessObject {
			return fairnessObject{f.Name, f.Conditions, f.Enabled}
		}),
		Graph: graphOf(l.Graph),
		Witnesses: Convert(l.Witnesses, func(w explorer.Witness) witnessObject {
			return witnessObject{w.Name, w.Found, w.Depth, w.Required, w.Needs}
		}),
		Refinements: Convert(l.Refinements, func(r explorer.Refinement) refinementObject {
			return refinementObject{r.Property, r.Abstract, Convert(r.Sizes, Same), partObject(r.States), partObject(r.Steps)}
		}),
		NeverEnabled: Convert(l.NeverEnabled, Same), Notes: Convert(l.Notes.Texts(), Same), State: l.State,
		DeadlockHiddenBy: l.DeadlockHiddenBy,
	}
}

func reductionOf(r explorer.ReductionStatus) reductionObject {
	e := r.Evidence
	certified := evidenceObject{e.States, e.Messages, e.LocalStates, e.Pairs, e.Steps}
	return reductionObject{r.Name, r.Used, r.Basis, certified, r.Guided}
}

func coverageOf(c *explorer.Coverage) coverageObject {
	return coverageObject{
		Levels: append([]uint64{}, c.Levels...),
		Actions: Convert(c.Actions, func(a explorer.ActionCount) actionObject {
			return actionObject{a.Name, a.Enabled, a.New}
		}),
		Evaluations: Convert(c.Evaluations, func(e explorer.PropertyCount) evaluationObject {
			return evaluationObject{e.Name, e.Kind.String(), e.Count}
		}),
		Expanded: c.Expanded, MinOut: c.MinOut, MaxOut: c.MaxOut,
	}
}

// walksOf returns the number of walks of a simulation, which is 0 if a limit came first, and nil for a search.
func walksOf(r *explorer.Result) *uint64 {
	if r.Ledger.Order != explorer.Simulate && r.Walks == 0 {
		return nil
	}
	return &r.Walks
}
