package variant

// This file divides an edit into pieces, and finds the sizes that reach each of them. That one piece has an effect at
// some size says nothing about the others, so a check must reach them one by one.

import (
	"context"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/adequacy"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Rule is an edited function of a copy, with the actions of one form that call it.
type Rule struct {
	Key     string // identifies the function among those of the copy
	Name    string // is how its author knows it
	Actions []string
	Added   bool // it is the declaration of an action that the original lacks
}

// ruleFinder is implemented by the files of a copy. This package must not import package fork, which reads them.
type ruleFinder interface {
	EditedRules(*machine.Model) []Rule
}

// editedRules returns the edited functions that the actions at a size call. It returns nil if the sources are unknown.
func editedRules(e *catalog.Entry, at catalog.Constants) []Rule {
	finder, ok := Of(e).FS.(ruleFinder)
	if m := Build(e, at); ok && m != nil {
		return finder.EditedRules(m)
	}
	return nil
}

// EditedFunctions names the edited functions that the actions call at any size. It reports false if the sources are
// unknown. An edit without such functions, such as a new property, is not meant to change a step.
func EditedFunctions(e *catalog.Entry) (names []string, known bool) {
	if Of(e) == nil {
		return nil, false
	}
	for _, at := range append(Sizes(e), Defaults(e)) {
		for _, rule := range editedRules(e, at) {
			if !slices.Contains(names, rule.Name) {
				names = append(names, rule.Name)
			}
		}
	}
	_, known = Of(e).FS.(ruleFinder)
	return names, known
}

// Piece is a part of an edit that one search has not covered.
type Piece struct {
	// Function names the edited function. It is empty for a piece that only the samples have found.
	Function string
	// Sizes are those at which the piece takes effect or panics. If no sample shows that, they are those at which its
	// code runs, unless it has run in the search already.
	Sizes []catalog.Constants
	// Unseen reports that the piece has changed no step in any sample, although a sample could have shown that.
	Unseen bool
}

// Uncovered returns the pieces of an edit that a search may have missed. The effect here is that at the size of the
// search, and idle names the actions that have taken no step in it.
func Uncovered(ctx context.Context, e *catalog.Entry, here *Effect, idle []string) []Piece {
	s := piecemeal{entry: e, here: here, idle: idle}
	s.sizes = slices.DeleteFunc(Sizes(e), func(c catalog.Constants) bool { return forLiveness(e, c) })
	s.rules = make([][]Rule, len(s.sizes))
	s.brief = make([]*Effect, len(s.sizes))
	inParallel(ctx, len(s.sizes), func(k int) {
		s.rules[k] = editedRules(e, s.sizes[k])
		s.brief[k] = Compare(ctx, e, s.sizes[k], Brief)
	})

	all := slices.Concat(s.panics(), s.ofRules(ctx), s.ofAddedSteps())
	// A sample of a smaller size is denser, so it may show a step that the search has taken too.
	wasSearched := func(c catalog.Constants) bool {
		sameCluster := c.Values[Nodes(e)] == here.Constants.Values[Nodes(e)]
		return sameCluster && adequacy.Within(e, c, here.Constants)
	}
	return slices.DeleteFunc(all, func(p Piece) bool { return slices.ContainsFunc(p.Sizes, wasSearched) })
}

// piecemeal has what [Uncovered] knows of the search, and of each size that it may choose.
type piecemeal struct {
	entry *catalog.Entry
	here  *Effect
	idle  []string

	sizes []catalog.Constants
	rules [][]Rule  // by size
	brief []*Effect // by size
}

// where returns the sizes whose positions pass a test.
func (s *piecemeal) where(test func(k int) bool) (sizes []catalog.Constants) {
	for k, at := range s.sizes {
		if test(k) {
			sizes = append(sizes, at)
		}
	}
	return sizes
}

// panics returns a piece with the sizes at which a comparison has panicked. Only a search tells whose code has failed.
func (s *piecemeal) panics() []Piece {
	sizes := s.where(func(k int) bool { return s.brief[k].Panicked })
	if sizes == nil {
		return nil
	}
	return []Piece{{Sizes: sizes}}
}

// ofAddedSteps returns a piece for each action that has an added step at some size, but none at that of the search.
func (s *piecemeal) ofAddedSteps() (all []Piece) {
	done := map[string]bool{}
	for _, f := range s.brief {
		for _, x := range f.Examples {
			if x.Kind == Adds && !done[x.Action] && !s.here.adds(x.Action) {
				done[x.Action] = true
				all = append(all, Piece{Sizes: s.where(func(k int) bool { return s.brief[k].adds(x.Action) })})
			}
		}
	}
	return all
}

// ofRules returns a piece for each edited function that the search has not covered.
func (s *piecemeal) ofRules(ctx context.Context) (all []Piece) {
	searched, done := editedRules(s.entry, s.here.Constants), map[string]bool{}
	for _, rule := range slices.Concat(s.rules...) {
		if done[rule.Key] {
			continue
		}
		done[rule.Key] = true
		if piece, uncovered := s.ofRule(ctx, rule, callers(searched, rule)); uncovered {
			all = append(all, piece)
		}
	}
	return all
}

// ofRule returns the piece of an edited function, given the actions that call it in the form that was searched.
func (s *piecemeal) ofRule(ctx context.Context, rule Rule, searched []string) (_ Piece, uncovered bool) {
	if s.here.concernsAny(searched) {
		return Piece{}, false
	}
	isIdle := func(action string) bool { return slices.Contains(s.idle, action) }
	hasRun := searched != nil && !slices.ContainsFunc(searched, isIdle)
	if hasRun && (rule.Added || s.here.Kind == Incomparable) { // no sample could say more than that
		return Piece{}, false
	}

	piece := Piece{Function: rule.Name}
	efforts := []Effort{Brief, Careful}
	if hasRun && s.here.NewFields != nil { // it probably changes only those fields, which no longer sample would show
		efforts = efforts[:1]
	}
	for _, effort := range efforts {
		shows := make([]bool, len(s.sizes))
		inParallel(ctx, len(s.sizes), func(k int) {
			actions := callers(s.rules[k], rule)
			shows[k] = actions != nil && Compare(ctx, s.entry, s.sizes[k], effort).concernsAny(actions)
		})
		if piece.Sizes = s.where(func(k int) bool { return shows[k] }); piece.Sizes != nil {
			return piece, true
		}
	}

	// A comparison ignores the fields that only the copy has, so it cannot see a function that changes only those.
	isBlind := func(f *Effect) bool { return f.Kind == Incomparable || f.NewFields != nil }
	piece.Unseen = !rule.Added && !slices.ContainsFunc(s.brief, isBlind)
	if !hasRun {
		piece.Sizes = s.where(func(k int) bool {
			isNew := func(action string) bool {
				taken := s.brief[k].Kind == Incomparable || slices.Contains(s.brief[k].Taken, action)
				return taken && (isIdle(action) || !slices.Contains(searched, action))
			}
			return slices.ContainsFunc(callers(s.rules[k], rule), isNew) &&
				!adequacy.Within(s.entry, s.sizes[k], s.here.Constants)
		})
	}
	return piece, piece.Unseen || piece.Sizes != nil
}

// callers returns the actions that call a function in the form that has the given rules.
func callers(form []Rule, function Rule) []string {
	if k := slices.IndexFunc(form, func(r Rule) bool { return r.Key == function.Key }); k >= 0 {
		return form[k].Actions
	}
	return nil
}

// adds reports whether an action has a step that the original lacks.
func (f *Effect) adds(action string) bool { return slices.Contains(f.Adding(), action) }

// Adding names the actions that have a step which the original lacks.
func (f *Effect) Adding() (actions []string) {
	for _, x := range f.Examples {
		if x.Kind == Adds {
			actions = append(actions, x.Action)
		}
	}
	return actions
}

// concernsAny reports whether the edit changes one of the actions, even if only to a step that another action has.
func (f *Effect) concernsAny(actions []string) bool {
	return slices.ContainsFunc(actions, f.Concerns) || f.Alias != nil && slices.Contains(actions, f.Alias.Action)
}
