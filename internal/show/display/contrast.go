package display

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Contrast says what the correct protocol does in place of a faulty step. If the step's sentence would be the same
// there, it also says what the step does. The result has no capital and no full stop.
func Contrast(trace []explorer.Step, d *behaviour.Divergence) string {
	switch {
	case d.Expected != "":
		return "in the correct protocol, " + d.Expected
	case d.At == 0:
		return "the correct protocol does not have this initial state"
	case d.Instead != nil && d.Instead.Sentence != "":
		return "in the correct protocol, " + d.Instead.Sentence
	case d.Instead != nil:
		return "the correct protocol takes " + d.Instead.Name() + " instead"
	case d.Right == nil:
		return "the correct protocol does not allow this step here"
	}
	before := trace[d.At-1].State
	did, should := Changes(before, d.Step.State), Changes(before, d.Right.State)
	did, should = onlyIn(did, should), onlyIn(should, did)
	if d.Right.Sentence != "" && d.Right.Sentence != d.Step.Sentence {
		if len(should) == 0 && len(did) == 1 && len(Changes(before, d.Right.State)) > 0 { // it may omit the point
			return "in the correct protocol, " + d.Right.Sentence + ", which " + did[0].undone()
		}
		saysNothingNew := strings.HasPrefix(d.Step.Sentence, d.Right.Sentence)
		if fields := otherFields(did, should); saysNothingNew && fields != nil {
			return "in the correct protocol, " + series(Convert(fields, fieldChange.expected), "and")
		}
		if saysNothingNew && len(should) > 0 {
			return "in the correct protocol, " + d.Right.Sentence + ", which " + clauses(Convert(should, Change.done))
		}
		return "in the correct protocol, " + d.Right.Sentence
	}
	narrow(did, should)
	var happened, expected []string
	for _, c := range should {
		expected = append(expected, c.done())
	}
	for _, c := range did {
		happened = append(happened, c.done())
		if !slices.ContainsFunc(should, func(o Change) bool { return o.Path == c.Path && o.Op == c.Op }) {
			expected = append(expected, c.undone())
		}
	}
	switch {
	case expected == nil:
		return "the correct protocol leads to a different state"
	case slices.Equal(happened, expected): // the values that differ are too large for a clause
		return "it " + clauses(happened) + ", with other values than in the correct protocol"
	case happened == nil:
		return "the correct protocol also " + clauses(expected)
	}
	return "it " + clauses(happened) + "; the correct protocol " + clauses(expected)
}

// Lacking says which steps the correct protocol could take where a behaviour stays, in the manner of [Contrast].
func Lacking(m *behaviour.Missing) string {
	if len(m.Sentences) > 0 {
		return fmt.Sprintf("in state %d, the correct protocol can continue: %s", m.At, m.Sentences[0])
	}
	return fmt.Sprintf("in state %d, the correct protocol can continue with %s", m.At, m.Steps[0])
}

// onlyIn returns the changes of a that b lacks.
func onlyIn(a, b []Change) []Change {
	return slices.DeleteFunc(slices.Clone(a), func(c Change) bool {
		return slices.ContainsFunc(b, func(o Change) bool {
			return o.Path == c.Path && o.Op == c.Op && o.To.Equal(c.To) && o.String() == c.String()
		})
	})
}

// fieldChange is a field in which a record, such as a message, differs from that of the correct protocol.
type fieldChange struct{ name, is, should string }

func (c fieldChange) instead() string  { return c.name + " " + c.is + " instead of " + c.should }
func (c fieldChange) expected() string { return c.name + " is " + c.should }

// otherFields returns the fields in which two lists of changes differ, if both only add records that are otherwise the
// same, and all pairs differ alike. That is so for the messages of one broadcast. Otherwise it returns nil.
func otherFields(did, should []Change) (fields []fieldChange) {
	if len(did) != len(should) {
		return nil
	}
	for k, c := range did {
		right := should[k]
		alike := c.Op == Added && right.Op == Added && c.Path == right.Path && isRecord(c.To) && sameShape(c.To, right.To)
		if !alike {
			return nil
		}
		var here []fieldChange
		for n, f := range c.To.Fields {
			if other := right.To.Fields[n].Value; !f.Value.Equal(other) {
				here = append(here, fieldChange{f.Name, nested(f.Value), nested(other)})
			}
		}
		if k > 0 && !slices.Equal(here, fields) || 2*len(here) > len(c.To.Fields) {
			return nil
		}
		fields = here
	}
	return fields
}

// narrow reduces records that the two lists add to the same collection to the fields in which they differ.
func narrow(did, should []Change) {
	for k, c := range did {
		j := slices.IndexFunc(should, func(o Change) bool { return o.Path == c.Path && o.Op == Added })
		if j < 0 || c.Op != Added || !isRecord(c.To) || c.To.Text != "" || !sameShape(c.To, should[j].To) {
			continue
		}
		var a, b []machine.Field
		for n, f := range c.To.Fields {
			if right := should[j].To.Fields[n]; !f.Value.Equal(right.Value) {
				a, b = append(a, f), append(b, right)
			}
		}
		did[k].To.Fields, should[j].To.Fields = a, b
		did[k].To.Text, should[j].To.Text = "an element with "+Plain(did[k].To), "one with "+Plain(should[j].To)
	}
}

// clauses joins the first few clauses.
func clauses(all []string) string {
	const most = 3
	if len(all) > most {
		all = append(slices.Clip(all[:most-1]), "differs in "+Count(uint64(len(all)-most+1), "more value"))
	}
	return series(all, "and")
}

// ofNode matches the path of a field of a node's record.
var ofNode = regexp.MustCompile(`^\w+\[([A-Za-z]\w*)\]\.(.+)`)

func (c Change) subject() string {
	return cmp.Or(ofNode.ReplaceAllString(c.Path, "$1's $2"), "the state")
}

func emptyCollection(v machine.Value) bool {
	return v.Kind >= machine.SetValue && len(v.Elems) == 0
}

// done is the change as a clause without a subject.
func (c Change) done() string {
	switch {
	case c.Op == Added:
		return "adds " + nested(c.To) + " to " + c.subject()
	case c.Op == Removed:
		return "removes " + nested(c.From) + " from " + c.subject()
	case emptyCollection(c.To):
		return "empties " + c.subject()
	}
	return "sets " + c.subject() + " to " + nested(c.To)
}

// undone says that the change does not happen.
func (c Change) undone() string {
	switch {
	case c.Op == Added:
		return "does not add " + nested(c.To) + " to " + c.subject()
	case c.Op == Removed:
		return "keeps " + nested(c.From) + " in " + c.subject()
	case emptyCollection(c.From):
		return "leaves " + c.subject() + " empty"
	}
	return "keeps " + c.subject() + " at " + nested(c.From)
}

// Plain formats a value for a picture, with words in place of most brackets. The entries of a function that are empty
// are left out. A value with a text of its own keeps it.
func Plain(v machine.Value) string {
	var parts []string
	switch v = v.AsSet(); {
	case v.Text != "":
		return v.Text
	case v.Kind == machine.AtomValue && v.Atom == nil:
		return "none"
	case v.Kind == machine.AtomValue:
		return v.String()
	case v.Kind == machine.RecordValue:
		for _, f := range v.Fields {
			parts = append(parts, f.Name+" "+nested(f.Value))
		}
	case v.Kind == machine.FunctionValue:
		for k, f := range v.Fields {
			if text := nested(f.Value); text != "empty" && text != "none" {
				parts = append(parts, v.FieldName(k)+": "+text)
			}
		}
	default:
		for _, e := range v.Elems {
			parts = append(parts, nested(e))
		}
	}
	text := strings.Join(parts, ", ")
	switch {
	case parts == nil:
		return "empty"
	case v.Kind == machine.SetValue:
		return "{" + text + "}"
	case v.Kind > machine.SetValue:
		return "[" + text + "]"
	}
	return text
}

// nested is Plain for a value inside other text.
func nested(v machine.Value) string {
	text := Plain(v)
	if v.Text == "" && len(v.AsSet().Fields) > 0 && text != "empty" {
		return "(" + text + ")"
	}
	return text
}

// Outcome says in one line what a step changes, apart from the network.
func Outcome(before, after *explorer.Step) string {
	from, to := withoutOperations(before, after)
	return withOperations(outcomeOf(LocalChanges(from, to), after.State), after)
}

func outcomeOf(all []Change, state machine.Value) string {
	for k, c := range all {
		all[k].From, all[k].To = machine.Value{Text: nested(c.From)}, machine.Value{Text: nested(c.To)}
	}
	return sideBySide(all, state, inProse)
}
