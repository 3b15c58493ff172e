package catalog

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"unicode"

	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/base/safe"
)

// Asked describes an entry whose models have been changed to answer a question.
type Asked struct {
	Question asking.Question
	Base     *Entry // without the question
	// Situation reads Question.Situation at some constants. It returns nil if there is none.
	Situation func(Constants) (*Situation, error)
	// Build is the entry's New with a context, which can end the search for a given state. New then has its result.
	Build func(context.Context, Constants) (Checkable, error)
}

// AskedOf returns the question of an entry. It is nil if there is none, or no entry.
func AskedOf(e *Entry) *Asked {
	if e == nil {
		return nil
	}
	return e.asked
}

// SetAsked marks e as an entry that answers a question.
func SetAsked(e *Entry, a *Asked) { e.asked = a }

// Flags returns the question as it is written in a shell, without After, or nothing if a is nil.
func (a *Asked) Flags() (words []string) {
	for _, arg := range a.Args() {
		words = append(words, safe.ShellWord(arg))
	}
	return words
}

// Args is Flags without quotes.
func (a *Asked) Args() (words []string) {
	if a == nil {
		return nil
	}
	add := func(flag string, values ...string) {
		for _, v := range values {
			words = append(words, "--"+flag, v)
		}
	}
	q := a.Question
	if q.Situation != "" {
		add(a.Base.Questions.Notation.Flag, q.Situation)
	}
	if q.Story != "" {
		add("story", cmp.Or(q.StoryFile, "story.txt"))
	}
	add("given", q.Given...)
	if q.Partition != "" {
		add("partition", q.Partition)
	}
	add("only", q.Only...)
	add("never", q.Never...)
	add("invariant", q.Invariants...)
	add("reach", q.Reach...)
	return words
}

// Mentioned returns those of the model's definitions that the question uses.
func (a *Asked) Mentioned(c Constants) (all []Definition) {
	q := a.Question
	words := wordsOf(slices.Concat(q.Reach, q.Invariants, q.Given)...)
	for _, d := range Definitions(a.Base, c, q.Method) {
		if slices.Contains(words, d.name()) {
			all = append(all, d)
		}
	}
	return all
}

// Touches reports whether the question, with its operators expanded, mentions a name that a simplification concerns.
func (a *Asked) Touches(s Simplification, c Constants) bool {
	q := a.Question
	words := wordsOf(slices.Concat(q.Reach, q.Invariants, q.Given, q.Only, q.Never)...)
	for _, d := range slices.Backward(Definitions(a.Base, c, q.Method)) { // an operator uses only earlier ones
		corrects := slices.Contains(s.Except, d.name()) && (d.Formerly == "" || q.Method >= asking.Faithful)
		if slices.Contains(words, d.name()) && !corrects {
			words = append(words, wordsOf(d.Body)...)
		}
	}
	switchedOn := s.With != "" && c.Values[s.With] != 0
	return switchedOn || slices.ContainsFunc(s.Concerns, func(name string) bool { return slices.Contains(words, name) })
}

func (d Definition) name() string {
	name, _, _ := strings.Cut(d.Head, "(")
	return name
}

func wordsOf(texts ...string) []string {
	separates := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	return strings.FieldsFunc(strings.Join(texts, " "), separates)
}

// Definitions returns the definitions that questions about e may use at the constants.
func Definitions(e *Entry, c Constants, m asking.Method) []Definition {
	if e.Questions == nil {
		return nil
	}
	listed := slices.Clone(e.Questions.Definitions)
	for k, d := range listed {
		if m < asking.Faithful && d.Formerly != "" {
			listed[k].Body = d.Formerly
		}
	}
	if e.Questions.Computed == nil || m == asking.Assigned {
		return listed
	}
	computed := e.Questions.Computed(c)
	replaced := func(d Definition) bool {
		return slices.ContainsFunc(computed, func(other Definition) bool { return other.Head == d.Head })
	}
	return append(slices.DeleteFunc(listed, replaced), computed...)
}
