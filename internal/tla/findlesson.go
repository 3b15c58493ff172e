package tla

import (
	"context"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/prove/infer"
	"github.com/mcheck/mcheck/internal/tla/atoms"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// learn implements found.Subject.Learn. The solver has ignored the bounds of the configuration, so these are widened
// to admit the numbers in its state.
func (o *otherSizes) learn(ctx context.Context, model []string) (lesson infer.Lesson, described string) {
	texts := map[string]string{}
	var constants []string
	largest := int64(0)
	for _, line := range model {
		name, text, _ := strings.Cut(line, " = ")
		texts[name] = text
		if slices.ContainsFunc(o.own.Spec.Constants, func(d *ir.Def) bool { return d.Name == name }) {
			constants = append(constants, line)
		}
		for _, token := range modelTokens.FindAllString(text, -1) {
			if n, err := strconv.ParseInt(token, 10, 64); err == nil {
				largest = max(largest, n)
			}
		}
	}
	described = strings.Join(constants, ", ")
	for _, b := range o.own.intervals() {
		if texts[b.name] == "" && largest-b.low < maxWidened {
			constants = append(constants, b.upTo(max(b.high, largest)))
		}
	}
	if constants == nil {
		return lesson, described
	}
	at := slices.Index(o.constants, strings.Join(constants, ", "))
	if at < 0 {
		m, _ := o.own.with(constants) // it is nil if the solver could not show a value, or a bound rules it out
		at = len(o.finders)
		if o.further(ctx, m, constants...); at == len(o.finders) {
			return lesson, described
		}
	}
	g := o.finders[at]
	lesson.Size = o.problems[at]
	state := &atoms.State{Owner: g}
	for _, v := range g.Spec.Variables {
		r := modelReader{names: g.Names, tokens: modelTokens.FindAllString(texts[v.Name], -1)}
		if value.Try(func() { state.Values = append(state.Values, r.value()) }) != nil {
			return lesson, described
		}
	}
	lesson.From = []infer.State{state}
	return lesson, described
}

// maxWidened limits the number of elements of a bound that is widened for a solver's counterexample.
const maxWidened = 8

var modelTokens = regexp.MustCompile(`"(\\.|[^"\\])*"|-?\w+|<<|>>|\|->|:>|@@|\S`)

// A modelReader reads a value of a solver's counterexample. It calls value.Fail if the value is incomplete.
type modelReader struct {
	names  *value.Names
	tokens []string
}

func (r *modelReader) next() string {
	if len(r.tokens) == 0 {
		value.Fail("the value ends early")
	}
	token := r.tokens[0]
	r.tokens = r.tokens[1:]
	return token
}

// list calls item for each part of a list, and skips the separators and the end.
func (r *modelReader) list(end string, item func()) {
	if len(r.tokens) > 0 && r.tokens[0] == end {
		r.next()
		return
	}
	for separator := ","; separator != end; separator = r.next() {
		if separator != "," && separator != "@@" {
			value.Fail("unexpected %s", separator)
		}
		item()
	}
}

func (r *modelReader) value() value.Value {
	var keys, parts []value.Value
	part := func() { parts = append(parts, r.value()) }
	entry := func(key value.Value) {
		keys = append(keys, key)
		r.next()
		part()
	}
	token := r.next()
	switch token {
	case "TRUE", "FALSE":
		return value.Bool(token == "TRUE")
	case "{":
		r.list("}", part)
		return value.Set(parts...)
	case "<<":
		r.list(">>", part)
		return value.Tuple(parts...)
	case "[":
		r.list("]", func() { entry(r.names.String(r.next())) })
		return value.FromPairs(keys, parts)
	case "(":
		r.list(")", func() { entry(r.value()) })
		return value.FromPairs(keys, parts)
	case ".", "?":
		value.Fail("the value is not known")
	}
	if n, err := strconv.ParseInt(token, 10, 64); err == nil {
		return value.Int(n)
	}
	if text, err := strconv.Unquote(token); err == nil {
		return r.names.String(text)
	}
	return r.names.Model(token)
}
