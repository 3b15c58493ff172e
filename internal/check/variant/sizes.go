package variant

import (
	"cmp"
	"context"
	"iter"
	"maps"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/sorting"
	"github.com/mcheck/mcheck/internal/check/adequacy"
	"github.com/mcheck/mcheck/internal/check/original"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/entries"
)

// Defaults returns the constants of a command line that gives none.
func Defaults(e *catalog.Entry) catalog.Constants {
	c, _ := e.Stable().Current().Constants(nil, "") // a program validates its defaults at startup
	return c
}

// Nodes names the constant that sets the number of processes.
func Nodes(e *catalog.Entry) string { return cmp.Or(e.Nodes.Param, "nodes") }

// Build returns the model at the constants, or nil if it rejects them.
func Build(e *catalog.Entry, c catalog.Constants) (m *machine.Model) {
	if _, err := e.Constants(c.Values, c.Bug); err != nil {
		return nil
	}
	_ = limit.Call(func() { // a constructor that panics at other constants must not cost the user a verdict
		model, err := e.New(c)
		if err != nil {
			return
		}
		if built := model.Untyped(); built.Assume == nil || built.Assume() == nil {
			m = built
		}
	})
	return m
}

// Exposing is a size at which a bug of the model, or of its original, is known to be found.
type Exposing struct {
	Constants catalog.Constants
	Bug       string // empty if the size is only likely to expose the edit
	Temporal  bool   // the bug violates a temporal property
	Rank      Rank
}

// Rank orders sizes by how likely they are to expose an edit.
type Rank int

// The ranks.
const (
	NewSteps   Rank = iota // the edit adds steps there, but not at the size that was checked
	SameAction             // the bug changes an action that the edit changes
	Larger                 // the edit takes effect there, and no constant is smaller than at the size that was checked
	MoreNodes              // the cluster is larger, and all else is small
	InEffect               // the edit takes effect there
	Unrelated              // it exposes a bug, or has fewer nodes
	Raised                 // like Larger, but no bug is known to need it
)

// OtherChoice ranks before all others. In a copy that has added a choice, it marks the new and the edited ones.
const OtherChoice Rank = -1

// OfBugs returns the sizes that expose the bugs of a model or of its original. Constants that only a copy has keep the
// values of base.
func OfBugs(e *catalog.Entry, base catalog.Constants) (all []Exposing) {
	known := cmp.Or(e.Original, e).Stable()
	for _, b := range known.Bugs {
		for _, found := range adequacy.Found(known, &b) {
			x := Exposing{Constants: base, Bug: b.Name, Rank: Unrelated}
			values := found.Values
			if e.Original != nil {
				values, _ = original.InCopy(e, values) // none if the copy has removed the choice
			}
			for _, p := range e.Params {
				low, high := p.Range()
				if v, ok := values[p.Name]; ok && low <= v && v <= high {
					x.Constants = x.Constants.With(p.Name, v)
				}
			}
			if m := Build(known, found); m != nil && Property(m, b.Violates) != nil {
				x.Temporal = Property(m, b.Violates).Kind.Temporal()
			}
			all = append(all, x)
		}
	}
	return all
}

// Sizes returns the default constants, and then others at which an edit may take effect: those of the bugs, those with
// one other value, the defaults raised to those of each bug, larger clusters, and each switch with its own defaults.
func Sizes(e *catalog.Entry) []catalog.Constants {
	base := Defaults(e)
	all := []catalog.Constants{base}
	add := func(c catalog.Constants) {
		listed := slices.ContainsFunc(all, func(o catalog.Constants) bool { return maps.Equal(o.Values, c.Values) })
		if !listed && Build(e, c) != nil {
			all = append(all, c)
		}
	}
	bugs := slices.DeleteFunc(OfBugs(e, base), func(x Exposing) bool { return adequacy.Within(e, x.Constants, base) })
	for _, x := range bugs {
		add(x.Constants)
	}
	for _, p := range entries.Stated(e, base) {
		if p.Name == Nodes(e) {
			add(base.With(p.Name, base.Int(p.Name)-1))
		}
		add(base.With(p.Name, base.Int(p.Name)+1))
		for choice := range p.Choices {
			add(base.With(p.Name, choice))
		}
	}
	for _, x := range bugs {
		for _, p := range e.Params {
			if p.Choices == nil {
				x.Constants = x.Constants.With(p.Name, max(base.Int(p.Name), x.Constants.Int(p.Name)))
			}
		}
		add(x.Constants)
	}
	for _, c := range largerClusters(e) {
		add(c)
	}
	if n, ok := base.Values[Nodes(e)]; ok && e.Nodes.Times <= 1 { // with a larger minority, and with a larger majority
		add(base.With(Nodes(e), n+2))
		add(base.With(Nodes(e), n+3))
	}
	// These come last, because a stored proof of a copy names the first size at which its edit adds a step.
	for _, p := range e.Params {
		if p.Defaults == nil {
			continue
		}
		if c, err := e.Stable().Current().Constants(map[string]int{p.Name: 1}, ""); err == nil {
			add(c)
		}
	}
	return all
}

const mostAdded = 3 // nodes: a fixed quorum that suits five is too small for six

// largerClusters returns sizes with more nodes than the default, odd and even. The other constants are the smallest at
// which the original is known to go wrong with a bug, so that a search is both short and able to fail. The model may
// reject them.
func largerClusters(e *catalog.Entry) (all []catalog.Constants) {
	base := Defaults(e)
	n, ok := base.Values[Nodes(e)]
	if !ok {
		return nil
	}
	least := base
	for _, x := range OfBugs(e, base) {
		if c := x.Constants.With(Nodes(e), n); !x.Temporal && adequacy.Within(e, c, least) {
			least = c
		}
	}
	for more := 1; more == 1 || more*max(1, e.Nodes.Times) <= mostAdded; more++ {
		all = append(all, least.With(Nodes(e), n+more))
	}
	return all
}

// Survey returns the effects of an edit at those of [Sizes] at which it was seen.
func Survey(ctx context.Context, e *catalog.Entry) []*Effect {
	if original.AddedChoices(e) != nil { // that explains why the files differ, so there may be no effect to find
		return survey(ctx, e, glance)
	}
	if seen := survey(ctx, e, Brief); seen != nil {
		return seen
	}
	return survey(ctx, e, Careful)
}

func survey(ctx context.Context, e *catalog.Entry, effort Effort) (seen []*Effect) {
	if Unedited(e) {
		return nil
	}
	sizes := Sizes(e)
	effects := make([]*Effect, len(sizes))
	inParallel(ctx, len(sizes), func(k int) {
		if k == 0 {
			effects[k] = Look(ctx, e, sizes[k]) // a longer sample would change the instances of stored proofs
		} else {
			effects[k] = Compare(ctx, e, sizes[k], effort)
		}
	})
	var ofLiveness []*Effect
	for _, f := range effects {
		if f.Seen() && forLiveness(e, f.Constants) {
			ofLiveness = append(ofLiveness, f)
		} else if f.Seen() {
			seen = append(seen, f)
		}
	}
	if seen == nil && effort == Careful {
		return ofLiveness
	}
	return seen
}

// forLiveness reports whether the constants select a form of the protocol that exists only to check liveness. Its steps
// say nothing about safety: it may consume a message that a handler ignores.
func forLiveness(e *catalog.Entry, c catalog.Constants) bool {
	m := e.Original.Module()
	return m != nil && m.Live != nil && m.Live.Alone != nil && m.Live.Alone(c)
}

// Look compares briefly, and then carefully if that shows nothing.
func Look(ctx context.Context, e *catalog.Entry, c catalog.Constants) *Effect {
	return look(ctx, e, c, Careful)
}

// LookLong is Look with the longer sample that a check takes at its own size.
func LookLong(ctx context.Context, e *catalog.Entry, c catalog.Constants) *Effect {
	return look(ctx, e, c, patient)
}

func look(ctx context.Context, e *catalog.Entry, c catalog.Constants, further Effort) *Effect {
	if f := Compare(ctx, e, c, Brief); f.Seen() {
		return f
	}
	return Compare(ctx, e, c, further)
}

// OnlyRemoves returns the effects of an edit that removes steps, and adds none and redefines no property at any of
// [Sizes]. For other edits it returns nil.
func OnlyRemoves(ctx context.Context, e *catalog.Entry) (seen []*Effect) {
	doesMore := func(f *Effect) bool { return f.Kind != Removes || f.Redefined != nil }
	uncompared := func(c catalog.Constants) bool { return Compare(ctx, e, c, Brief).Kind == Incomparable }
	surveyed := Survey(ctx, e)
	if surveyed == nil || slices.ContainsFunc(surveyed, doesMore) || slices.ContainsFunc(Sizes(e), uncompared) {
		return nil
	}
	for _, f := range surveyed {
		if f = Compare(ctx, e, f.Constants, Careful); doesMore(f) {
			return nil
		}
		seen = append(seen, f)
	}
	return seen
}

// Smallest lowers the constants of an effect, other than the kept ones, as long as it has the same kinds of examples.
func Smallest(ctx context.Context, e *catalog.Entry, f *Effect, kept ...string) *Effect {
	for _, p := range e.Params {
		least := p.Min
		if p.Name == Nodes(e) {
			least = max(least, 2)
		}
		for p.Choices == nil && !p.Switch && !slices.Contains(kept, p.Name) && f.Constants.Int(p.Name) > least {
			lower := Compare(ctx, e, f.Constants.With(p.Name, f.Constants.Int(p.Name)-1), Brief)
			if !lower.Includes(f) {
				break
			}
			f = lower
		}
	}
	return f
}

// Includes reports whether f shows every kind of difference that another effect shows.
func (f *Effect) Includes(other *Effect) bool {
	missing := func(x Example) bool {
		return !slices.ContainsFunc(f.Examples, func(y Example) bool { return x.Kind == y.Kind && x.Action == y.Action })
	}
	return f.Seen() && !slices.ContainsFunc(other.Examples, missing) && (other.Redefined == nil || f.Redefined != nil)
}

// Ranked returns the sizes to search after one that holds, the most promising first. The last ones are the most
// expensive to find, so a caller should stop once it has enough.
func Ranked(ctx context.Context, e *catalog.Entry, held catalog.Constants) iter.Seq2[int, Exposing] {
	return func(yield func(int, Exposing) bool) {
		ctx, k := WithComparer(ctx), 0
		for _, whole := range []bool{false, true} {
			for all := ranked(ctx, e, held, whole); k < len(all); k++ {
				if !yield(k, all[k]) {
					return
				}
			}
		}
	}
}

// ranked returns the whole of [Ranked], or else a prefix.
func ranked(ctx context.Context, e *catalog.Entry, held catalog.Constants, whole bool) []Exposing {
	all := slices.DeleteFunc(OfBugs(e, held), func(x Exposing) bool {
		return !x.Temporal && adequacy.Within(e, x.Constants, held)
	})
	if !Assessable(e) || held.Bug != "" || Unedited(e) {
		return all
	}
	if original.AddedChoices(e) != nil {
		return otherChoices(ctx, e, held)
	}
	inParallel(ctx, len(all), func(k int) {
		if !all[k].Temporal {
			all[k].Rank = rank(ctx, e, all[k], held)
		}
	})
	all = append(all, ofEdit(ctx, e, held, whole)...)
	sorting.StableFunc(all, func(a, b Exposing) int { return cmp.Compare(a.Rank, b.Rank) })
	return all
}

// otherChoices returns the sizes of a copy with added choices that held does not cover: one for each of these, and
// those at which the edit changes an old choice too.
func otherChoices(ctx context.Context, e *catalog.Entry, held catalog.Constants) (all []Exposing) {
	add := func(c catalog.Constants) {
		if !adequacy.Within(e, c, held) && Build(e, c) != nil {
			all = append(all, Exposing{Constants: c, Rank: OtherChoice})
		}
	}
	for _, added := range original.AddedChoices(e) {
		add(Defaults(e).With(added.Param, added.Value))
	}
	for _, f := range Survey(ctx, e) {
		add(f.Constants)
	}
	return all
}

// ofEdit returns the sizes that the effects of the edit suggest. Unless whole is set, it may omit those that rank last.
func ofEdit(ctx context.Context, e *catalog.Entry, held catalog.Constants, whole bool) (all []Exposing) {
	add := func(c catalog.Constants, r Rank) {
		same := func(x Exposing) bool { return maps.Equal(x.Constants.Values, c.Values) }
		if !maps.Equal(c.Values, held.Values) && !slices.ContainsFunc(all, same) {
			all = append(all, Exposing{Constants: c, Rank: r})
		}
	}
	here := LookLong(ctx, e, held)
	adds := here.Kind == Adds
	var clusters []catalog.Constants
	for _, c := range largerClusters(e) {
		clusters = append(clusters, fitted(ctx, e, c)...)
	}
	for _, c := range clusters {
		switch kind := Compare(ctx, e, c, Brief).Kind; {
		case adequacy.Within(e, c, held):
		case kind == Adds && !adds && all == nil:
			add(c, NewSteps)
		case kind == Adds || kind == Incomparable:
			add(c, MoreNodes)
		}
	}
	for _, c := range inEffect(ctx, e, here) {
		if !adequacy.Within(e, c, held) {
			add(c, MoreNodes)
		}
	}
	if adds && !whole { // a survey can then add only sizes of the last two ranks
		return all
	}
	for _, f := range Survey(ctx, e) {
		// A quorum that takes half for a majority is right for every odd number of nodes.
		fewer := f.Constants.Values[Nodes(e)] < held.Values[Nodes(e)] && adequacy.Within(e, f.Constants, held)
		switch {
		case f.Kind == Adds && !adds:
			add(f.Constants, NewSteps)
			adds = true
		case f.Kind == Adds && fewer:
			add(f.Constants, Unrelated)
		case adequacy.Within(e, held, f.Constants):
			add(f.Constants, Raised)
		}
	}
	return all
}

// inEffect returns a cluster with a larger majority, for an edit that adds steps but needs larger bounds than
// those of [largerClusters]. It has the smallest bounds at which the edit takes effect, but two rounds, since most
// quorums are there to meet those of a later round.
func inEffect(ctx context.Context, e *catalog.Entry, f *Effect) []catalog.Constants {
	clusters := largerClusters(e)
	if f.Kind != Adds || clusters == nil {
		return nil
	}
	cluster := clusters[min(1, len(clusters)-1)] // two more nodes, unless they come in groups
	if Compare(ctx, e, cluster, Brief).Kind != None {
		return nil
	}
	least := Smallest(ctx, e, f, Nodes(e)).Constants
	if q := e.Original.Questions; q != nil && q.Rounds != nil {
		two := least.With(q.Rounds.Param, 2)
		if least.Values[q.Rounds.Param] <= 2 || Look(ctx, e, two).Kind == Adds { // Smallest samples only briefly
			least = two
		}
	}
	for _, p := range e.Original.Params {
		switch v, kept := cluster.Values[p.Name]; {
		case kept && p.Bound:
			cluster = cluster.With(p.Name, max(v, least.Int(p.Name)))
		case kept && (p.Switch || p.Choices != nil): // it selects the form that has the edit
			cluster = cluster.With(p.Name, least.Int(p.Name))
		}
	}
	return fitted(ctx, e, cluster)
}

func rank(ctx context.Context, e *catalog.Entry, x Exposing, held catalog.Constants) Rank {
	edit := Compare(ctx, e, x.Constants, Brief)
	if adequacy.SameMode(e, x.Constants, held) {
		edit = Look(ctx, e, x.Constants)
	}
	shared, err := original.Constants(e, x.Constants)
	switch {
	case edit.Kind == Incomparable || err != nil:
		return InEffect
	case !edit.Seen():
		return Unrelated
	}
	bug := Look(ctx, e.Original, shared.WithBug(x.Bug))
	if slices.ContainsFunc(bug.Examples, func(y Example) bool { return edit.Concerns(y.Action) }) {
		return SameAction
	}
	if adequacy.Within(e, held, x.Constants) {
		return Larger
	}
	return InEffect
}

// Next returns the most promising size for the safety of a copy after one that holds, or nil. It skips those that
// the other searched sizes cover.
func Next(ctx context.Context, e *catalog.Entry, held catalog.Constants, searched ...catalog.Constants) *Exposing {
	if Of(e) == nil { // an earlier release's copy may be unedited
		return nil
	}
	for _, x := range Ranked(ctx, e, held) {
		covers := func(c catalog.Constants) bool { // a rule may be wrong for fewer nodes only
			return c.Values[Nodes(e)] == x.Constants.Values[Nodes(e)] && adequacy.Within(e, x.Constants, c)
		}
		_, holds := comparerOf(ctx).searched.Load(sizeKey(e, x.Constants))
		if !holds && !slices.ContainsFunc(searched, covers) && Likely(ctx, e, x) {
			return &x
		}
	}
	if larger := Unseen(ctx, e, held); larger != nil {
		return &Exposing{Constants: *larger, Rank: MoreNodes}
	}
	return nil
}

// Unseen returns a larger cluster for an edit that was seen to take effect at no size, and nil for any other. Such an
// edit may need more nodes to differ, and a sample of a large cluster is easily too short to show that.
func Unseen(ctx context.Context, e *catalog.Entry, held catalog.Constants) *catalog.Constants {
	if !Assessable(e) || Unedited(e) || !LookLong(ctx, e, held).Absent() || Survey(ctx, e) != nil {
		return nil
	}
	return LargerMajority(ctx, e, held)
}

// LargerMajority returns the constants with the next cluster that has a larger majority than the default one. It
// returns nil if c has such a cluster already, or if the protocol is not meant for one.
func LargerMajority(ctx context.Context, e *catalog.Entry, c catalog.Constants) *catalog.Constants {
	clusters := largerClusters(e)
	if clusters == nil {
		return nil
	}
	nodes := clusters[min(1, len(clusters)-1)].Int(Nodes(e)) // two more nodes, unless they come in groups
	if c.Int(Nodes(e)) >= nodes {
		return nil
	}
	if all := fitted(ctx, e, c.With(Nodes(e), nodes)); all != nil {
		return &all[0]
	}
	return nil
}

// Likely reports whether a size of [Ranked] is worth a search for safety.
func Likely(ctx context.Context, e *catalog.Entry, x Exposing) bool {
	return x.Rank != Unrelated && (x.Bug != "" || suits(ctx, e, x.Constants))
}

// Given returns the constants that a command line must give.
func Given(e *catalog.Entry, c catalog.Constants) map[string]int {
	return entries.Given(e.Stable().Current(), c.WithBug(""))
}
