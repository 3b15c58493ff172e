package display

// This file shows the steps of TLA+ modules, which have a source position and chosen values.

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// originObject is the source of a step of a TLA+ module.
type originObject struct {
	Definition string         `json:"definition"`
	File       string         `json:"file"`
	Line       int            `json:"line"`
	Column     int            `json:"column"`
	Chosen     []chosenObject `json:"chosen"`
}

type chosenObject struct {
	Name string `json:"name"`
	// Value is TLA+ text, because verify rejects the names of a record's fields outside a state.
	Value string `json:"value"`
}

func originOf(o *machine.Origin) *originObject {
	if o == nil {
		return nil
	}
	chosen := Convert(o.Chosen, func(f machine.Field) chosenObject { return chosenObject{f.Name, f.Value.Text} })
	return &originObject{o.Definition, o.File, o.Line, o.Column, chosen}
}

// Position returns the file and the line of a step in parentheses, or "".
func Position(o *machine.Origin) string {
	if o.File == "" {
		return ""
	}
	return fmt.Sprintf("(%s:%d)", o.File, o.Line)
}

// Called returns the label of a step with an origin, followed by the operator that describes it better, if any.
func Called(s *explorer.Step) string {
	if s.Origin.Via == "" {
		return s.Label
	}
	return s.Label + " via " + s.Origin.Via
}

// ChosenLines returns one line for each value that a step chose and that Called does not show.
func ChosenLines(o *machine.Origin) (lines []string) {
	for _, with := range o.With {
		if !strings.HasPrefix(with, "and ") {
			with = "with " + with
		}
		lines = append(lines, with)
	}
	return lines
}

// sourced writes the title of a step with an origin. Its first line has only the label and the position, so that the
// output can be replayed after the module is edited.
func (p *Printer) sourced(head string, s *explorer.Step) {
	const indent = "       "
	var below []string
	if s.Origin.Via != "" {
		below = []string{"via " + s.Origin.Via}
	}
	title, at := s.Label, Position(s.Origin)
	if beside := title + "  " + at; at != "" && len([]rune(head+OneLine(beside))) <= p.width() {
		title = beside
	} else if at != "" {
		below = append(below, at)
	}
	p.Hanging(head, title, hangingIndent)
	if below != nil {
		p.Hanging(indent, strings.Join(below, "  "), hangingIndent)
	}
	for _, line := range ChosenLines(s.Origin) {
		p.Hanging(indent, line, hangingIndent)
	}
}

// byMessage splits changes into lines: each record that is added or removed has its own, after the other changes.
func byMessage(changes []Change) (lines [][]Change) {
	isMessage := func(c Change) bool { // the text of a record begins with a bracket, also as the key of a bag
		return c.Op == Added && strings.HasPrefix(c.To.Text, "[") ||
			c.Op == Removed && strings.HasPrefix(c.From.Text, "[") || strings.Contains(c.Path, "[[")
	}
	if rest := slices.DeleteFunc(slices.Clone(changes), isMessage); len(rest) > 0 {
		lines = append(lines, rest)
	}
	for _, c := range changes {
		if isMessage(c) {
			lines = append(lines, []Change{c})
		}
	}
	return lines
}

// Outcomes is Outcome with one line for each message.
func Outcomes(before, after *explorer.Step) (lines []string) {
	for _, changes := range byMessage(LocalChanges(before, after)) {
		lines = append(lines, outcomeOf(changes, after.State))
	}
	return lines
}
