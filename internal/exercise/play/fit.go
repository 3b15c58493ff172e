package play

// This file chooses the constants that suit a story.

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/engine/steps"
	"github.com/mcheck/mcheck/internal/exercise/partition"
	"github.com/mcheck/mcheck/internal/exercise/rowtext"
)

// roomError means that a story needs larger constants.
type roomError struct {
	error
	nodes bool // and not a bound
	done  int  // the events before the one that needs them
	least int  // the number in an unknown argument such as e3, or 0

	constant string        // that adds a missing action at the value 1, or ""
	bounds   []steps.Bound // those of an action whose step is excluded
}

// Fit returns constants at which the story of a question can be replayed. It keeps the given ones. The function
// build makes a model of e, or rejects the constants.
func Fit(
	e *catalog.Entry, q asking.Question, given map[string]int, bug string,
	build func(catalog.Constants) (catalog.Checkable, error),
) (map[string]int, error) {
	if _, script, err := readRows(e, q, given); err != nil {
		return nil, err
	} else if script != nil {
		return script.Constants, nil
	}
	c, err := e.Constants(given, bug)
	if err != nil {
		return nil, err
	}
	free := filter(e.Params, func(p catalog.Param) bool {
		_, isGiven := given[p.Name]
		return !isGiven && (!p.Optional || slices.Contains(slices.Collect(maps.Values(declared(e).Needs)), p.Name))
	})
	// A question about the future is cheapest at small bounds. A story without steps says nothing about them.
	lowers := declared(e).Sends != nil && !isStepless(q)
	for _, p := range free {
		if lower := max(p.Min, 1); p.Bound && lower < c.Int(p.Name) && lowers {
			c = c.With(p.Name, lower)
		}
	}
	start, err := situation(e, q, given)
	if err != nil {
		return nil, err
	}
	if start != nil {
		for name, least := range start.Constants {
			c = c.With(name, least)
		}
	}
	f := fitter{params: e.Params, free: free, nodes: cmp.Or(e.Nodes.Param, "nodes"), build: build}
	f.replay = func(c catalog.Constants, model catalog.Checkable) error {
		a, err := Replay(e, c, model, q)
		if err == nil && a.Outcome.Impossible != "" { // a guard may depend on a bound too
			return &roomError{error: &impossibleError{why: a.Outcome.Impossible}, done: a.Outcome.Done}
		}
		return err
	}
	action := suspicionOf(declaredFor(e, c, q))
	if action != "" { // to rule a story out with too few wrong timeouts takes a long search
		c = c.With(declared(e).Needs[action], 0)
	}
	fitted, err := f.sized(e, q, f.withPreferred(e, q, c), start == nil)
	if action == "" || err != nil && !isSuspicious(err) {
		return fitted, err
	}
	c.Values = fitted
	return f.withSuspicions(e, q, c, given)
}

// sized returns the constants with the nodes and the bounds that a story needs.
func (f fitter) sized(
	e *catalog.Entry, q asking.Question, c catalog.Constants, mayShrink bool,
) (map[string]int, error) {
	model, err := f.build(c)
	if err != nil {
		return nil, err
	}
	if declared(e).NamesAll {
		if fitted, err := f.withNamedNodes(e, q, c); fitted != nil {
			return fitted, err
		}
	}
	fitted, err := f.fit(c, f.replay(c, model))
	if errors.Is(err, partition.ErrOmittedNode) && mayShrink { // a situation has named all nodes
		return f.withFewerNodes(c, err)
	}
	return fitted, err
}

// fitter raises one constant at a time, while that takes the story further.
type fitter struct {
	params []catalog.Param
	free   []catalog.Param // those that the user has not given
	nodes  string
	build  func(catalog.Constants) (catalog.Checkable, error)
	replay func(catalog.Constants, catalog.Checkable) error
}

// withPreferred turns on the switches that the phrases of a story prefer, as far as the given constants allow that.
func (f fitter) withPreferred(e *catalog.Entry, q asking.Question, c catalog.Constants) catalog.Constants {
	sheet, err := Sheet(e, q)
	if err != nil {
		return c // the replay reports it
	}
	promotePhrases(sheet, isTextbook(q))
	// Without a model, a step that has no arguments is taken for a remark.
	isWord := func(l rowtext.Line) bool { return !l.Comment && len(strings.Fields(l.Whole)) == 1 }
	lines := slices.Concat(sheet.Lines, filter(sheet.Remarks, isWord))
	for _, wanted := range declared(e).Phrases {
		isUse := func(l rowtext.Line) bool {
			subject, verb := phrase(l.Whole, isTextbook(q))
			action, _, _ := strings.Cut(wanted.Step, "(")
			isNamed := func(word string) bool { return strings.EqualFold(word, action) }
			return subject != "" && strings.HasSuffix(wanted.Text, " "+verb) ||
				slices.ContainsFunc(nameOrWord().FindAllString(l.Whole, -1), isNamed)
		}
		isFree := slices.ContainsFunc(f.free, func(p catalog.Param) bool { return p.Name == wanted.Prefers })
		if !isFree || !slices.ContainsFunc(lines, isUse) {
			continue
		}
		if _, err := f.build(c.With(wanted.Prefers, 1)); err == nil {
			c = c.With(wanted.Prefers, 1)
		}
	}
	return c
}

// withNamedNodes returns the constants with just the nodes that the story and its question name. It returns nil if
// their number is given, if they name only one, or if they speak of others.
func (f fitter) withNamedNodes(e *catalog.Entry, q asking.Question, c catalog.Constants) (map[string]int, error) {
	sheet, err := Sheet(e, q)
	isFree := slices.ContainsFunc(f.free, func(p catalog.Param) bool { return p.Name == f.nodes })
	if err != nil || !isFree || slices.ContainsFunc(partition.Changes(q), partition.Change.HasRest) {
		return nil, nil
	}
	asked := nameOrWord().FindAllString(strings.Join(slices.Concat(q.Reach, q.Invariants, q.Only, q.Never), " "), -1)
	replay := f.replay
	f.replay = func(c catalog.Constants, model catalog.Checkable) error {
		a, err := Replay(e, c, model, q)
		if err != nil {
			return err
		}
		nodes := a.Script.Nodes
		isFurther := func(word string) bool {
			return numberedName.MatchString(word) && rowtext.Alike(word, nodes[0]) && rowtext.Find(nodes, word) < 0
		}
		if slices.ContainsFunc(asked, isFurther) || sheet.Covers(nodes, c.Int(f.nodes), "") != nil {
			return &roomError{error: errors.New("a further node is named"), nodes: true}
		}
		return replay(c, model)
	}
	c = c.With(f.nodes, 1)
	model, err := f.build(c)
	if err != nil {
		return nil, nil
	}
	if fitted, err := f.fit(c, f.replay(c, model)); fitted[f.nodes] > 1 { // more nodes would not remove an error
		return fitted, err
	}
	return nil, nil
}

// withFewerNodes takes the sides of a partition for the whole cluster. It returns the error about an omitted node if
// their number is given, or if the story needs that node.
func (f fitter) withFewerNodes(c catalog.Constants, omitted error) (map[string]int, error) {
	k := slices.IndexFunc(f.free, func(p catalog.Param) bool { return p.Name == f.nodes })
	if k < 0 {
		return nil, omitted
	}
	fewest := f.free[k].Min
	f.free = slices.Delete(slices.Clone(f.free), k, k+1)
	for n := c.Int(f.nodes) - 1; n >= fewest; n-- {
		smaller := c.With(f.nodes, n)
		model, err := f.build(smaller)
		if err != nil {
			continue
		}
		fitted, err := f.fit(smaller, f.replay(smaller, model))
		lack, lacks := errors.AsType[*roomError](err)
		if tooFew := lacks && lack.nodes; !tooFew && !errors.Is(err, partition.ErrOmittedNode) {
			return fitted, err
		}
	}
	return nil, omitted
}

// withAction sets the constant that adds an action, unless the user has given it.
func (f fitter) withAction(c catalog.Constants, lack *roomError) (map[string]int, error) {
	isFree := slices.ContainsFunc(f.free, func(p catalog.Param) bool { return p.Name == lack.constant })
	if !isFree || c.Int(lack.constant) > 0 {
		return nil, lack
	}
	c = c.With(lack.constant, 1)
	model, err := f.build(c)
	if err != nil {
		return nil, fmt.Errorf("%w; %w", lack, err)
	}
	return f.fit(c, f.replay(c, model))
}

// fit is given the result of a replay at c.
func (f fitter) fit(c catalog.Constants, result error) (map[string]int, error) {
	lack, ok := errors.AsType[*roomError](result)
	if !ok {
		return c.Values, result
	}
	if lack.constant != "" {
		return f.withAction(c, lack)
	}
	for _, p := range f.free {
		helps := lack.nodes && p.Name == f.nodes || !lack.nodes && p.Bound
		if !helps || c.Int(p.Name) >= p.Max {
			continue
		}
		larger := c.With(p.Name, max(c.Int(p.Name)+1, min(lack.least, p.Max)))
		model, err := f.build(larger)
		if err != nil {
			continue
		}
		err = f.replay(larger, model)
		still, ok := errors.AsType[*roomError](err)
		isKnownNow := ok && lack.least > 0 && still.least == 0 && still.done == lack.done
		if !ok || lack.nodes || still.done > lack.done || isKnownNow {
			if ok && still.least > p.Max && still.done > lack.done {
				return nil, fmt.Errorf("%w; the model allows at most %s", err, rowtext.Count(p.Max, cmp.Or(p.Counts, "value")))
			}
			return f.fit(larger, err)
		}
	}
	if errors.As(lack.error, new(*impossibleError)) {
		return c.Values, nil
	}
	if limit := f.limit(c, lack.bounds); limit != "" {
		return nil, fmt.Errorf("%w; %s", result, limit)
	}
	return nil, result
}

// limit says that the constant of a bound cannot be raised, or returns "". Models do not declare which constant that
// is, but a bound has its value in its name, and so has another name if the constant is lower.
func (f fitter) limit(c catalog.Constants, bounds []steps.Bound) string {
	for _, p := range f.params {
		v := c.Int(p.Name)
		if len(bounds) == 0 || !p.Bound || v <= p.Min {
			continue
		}
		if lower, err := f.build(c.With(p.Name, v-1)); err != nil || hasBounds(lower, bounds) {
			continue
		}
		most := "the model allows at most " + p.Flag(v)
		if v >= p.Max {
			return most
		}
		if _, err := f.build(c.With(p.Name, v+1)); err != nil {
			return most + " at these constants"
		}
	}
	return ""
}

func hasBounds(model catalog.Checkable, bounds []steps.Bound) bool {
	names := map[string]bool{}
	for _, a := range model.Untyped().Actions {
		for _, b := range a.Bounds {
			names[b.Name] = true
		}
	}
	return !slices.ContainsFunc(bounds, func(b steps.Bound) bool { return !names[b.Name] })
}
