package cli

import (
	"cmp"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/spf13/cobra"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/check/census"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/show/display"
)

// listed is a model as list shows it.
type listed struct {
	Name       string           `json:"name"`
	Doc        string           `json:"doc"`
	Topic      string           `json:"topic,omitempty"`
	Constants  []listedConstant `json:"constants"`
	Properties []listedProperty `json:"properties"`
	Fairness   []string         `json:"fairness"` // what temporal properties rest on
	Bugs       []listedBug      `json:"bugs"`
	Error      string           `json:"error,omitempty"` // why the properties are not known
	listedQuestions
}

// listedConstant has a range if it is a number, and names if it is one of several
// choices; a switch has neither.
type listedConstant struct {
	Name    string   `json:"name"`
	Doc     string   `json:"doc"`
	Min     *int     `json:"min,omitempty"`
	Max     *int     `json:"max,omitempty"`
	Choices []string `json:"choices,omitempty"`
	Default any      `json:"default"`

	wanted  string
	surplus bool // it counts the nodes beyond a minimum
}

type listedProperty struct {
	Name    string `json:"name"`
	Kind    string `json:"kind"`
	Doc     string `json:"doc"`
	Needs   string `json:"needs,omitempty"`
	Formula string `json:"formula,omitempty"`
	// OnRequest: it is checked only where it is named.
	OnRequest bool `json:"on_request,omitempty"`
	// With has the flags of the constants that it needs, if the model lacks it at its defaults.
	With string `json:"with,omitempty"`
}

type listedBug struct {
	Name     string         `json:"name"`
	Doc      string         `json:"doc"`
	Rule     string         `json:"rule"`
	Violates string         `json:"violates"`
	Exposed  map[string]any `json:"exposed"`

	Why  string `json:"why,omitempty"`
	with string // the constants that the property needs, if the defaults lack it
}

func listCommand(a *app) *cobra.Command {
	asJSON, topic := boolean(), oneOf("topic", a.topics())
	cmd := &cobra.Command{
		Use: "list [MODEL]", Short: "list the models, or the constants, properties and bugs of one model",
		GroupID: groupVerbs,
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
			return a.names(""), cobra.ShellCompDirectiveNoFileComp
		},
		Args: func(c *cobra.Command, args []string) error {
			switch {
			case len(args) > 0 && a.entryNamed(args[0]) == nil:
				return a.notListed(c.Root(), args)
			case len(args) > 1:
				return usagef("unexpected argument %q: expected at most one model", args[1])
			case len(args) == 1 && topic.given:
				return usagef("a model and --topic cannot be used together")
			}
			return nil
		},
		RunE: func(_ *cobra.Command, args []string) error { return a.list(args, topic.value, asJSON.value) },
	}
	if topics := a.topics(); len(topics) > 0 {
		cmd.Flags().Var(topic, "topic", "list only the models of this topic: "+strings.Join(topics, ", "))
	}
	addSwitch(cmd.Flags(), asJSON, "json", "print the list as JSON")
	if a.module != nil {
		a.loadsModule(cmd, "list")
	}
	return cmd
}

// names returns the names of the models, or of those of a topic.
func (a *app) names(topic string) (names []string) {
	for _, e := range a.entries {
		if topic == "" || topic == e.Topic {
			names = append(names, e.Name)
		}
	}
	return names
}

// topics returns those of the models, in order.
func (a *app) topics() (topics []string) {
	for _, e := range a.entries {
		if e.Topic != "" {
			topics = append(topics, e.Topic)
		}
	}
	slices.Sort(topics)
	return slices.Compact(topics)
}

// list shows every model in a line, or those of a topic, or all about the named one. JSON has all about each. A
// model that cannot be made is shown as far as it goes.
func (a *app) list(only []string, topic string, asJSON bool) error {
	if len(only) == 0 && !asJSON {
		return a.listLines(topic)
	}
	var models []listed
	class := outcome.Success
	for k := range a.entries {
		if e := &a.entries[k]; (len(only) == 0 || slices.Contains(only, e.Name)) && (topic == "" || topic == e.Topic) {
			l := describe(e)
			if l.Error != "" {
				class = outcome.Failed
			}
			models = append(models, l)
		}
	}
	text := func(io.Writer) error {
		a.listText(&models[0])
		return nil
	}
	return a.deliver(assembled{outcome.Outcome{Class: class}, text, jsonOf(models)})
}

// source is what the documentation of a model has in parentheses: the paper.
var source = regexp.MustCompile(` \([^()]*\)`)

// listLines shows models by topic.
func (a *app) listLines(only string) error {
	topics := []string{only}
	if only == "" {
		topics = append(a.topics(), "") // the last has those without one
	}
	w := tabwriter.NewWriter(a.out, 0, 0, 2, ' ', 0)
	var topicWidth, nameWidth int
	for _, e := range a.entries {
		if only == "" || e.Topic == only {
			topicWidth, nameWidth = max(topicWidth, len(cmp.Or(e.Topic, "others"))), max(nameWidth, len(e.Name))
		}
	}
	const gaps, narrowest = 4, 30
	room := max(narrowest, a.width()-topicWidth-nameWidth-gaps)
	for _, topic := range topics {
		first := cmp.Or(topic, "others")
		for _, e := range a.entries {
			if e.Topic == topic {
				doc := strings.Join(display.Lines(source.ReplaceAllString(e.Doc, ""), room), "\n\t\t")
				_, _ = fmt.Fprintf(w, "%s\t%s\t%s\n", safe.Line(first), safe.Line(e.Name), doc)
				first = ""
			}
		}
	}
	_, _ = fmt.Fprintf(w, "\nFor the constants, properties and bugs of a model, run: %s list MODEL\n", a.program)
	return w.Flush()
}

func describe(e *catalog.Entry) listed {
	e = e.Current()
	l := listed{Name: e.Name, Doc: e.Doc, Topic: e.Topic, Constants: []listedConstant{}, Properties: []listedProperty{}, Fairness: []string{}, Bugs: []listedBug{}}
	for _, p := range e.Params {
		c := listedConstant{Name: p.Name, Doc: p.Doc, Choices: p.Choices, Default: p.Value(p.Default), wanted: p.Wanted()}
		c.surplus = census.IsSurplus(e, p) && paramNamed(e, nodesFlag) == nil
		if p.Choices == nil && !p.Switch {
			c.Min, c.Max = &p.Min, &p.Max
		}
		l.Constants = append(l.Constants, c)
	}
	for _, b := range e.Bugs {
		exposed := map[string]any{}
		for _, p := range e.Params {
			if v, ok := b.Exposed[p.Name]; ok {
				exposed[p.Name] = p.Value(v)
			}
		}
		l.Bugs = append(l.Bugs, listedBug{
			Name: b.Name, Doc: b.Doc, Rule: b.Rule, Why: b.Why, Violates: b.Violates, Exposed: exposed,
		})
	}
	s := newSubject(e)
	m, err := s.machine()
	if err != nil {
		l.Error = oneLine(err)
		return l
	}
	for _, p := range m.Properties {
		l.Properties = append(l.Properties, listedProperty{
			Name: p.Name, Kind: p.Kind.String(), Doc: p.Doc, Needs: p.Needs, Formula: m.FormulaOf(p), OnRequest: p.OnRequest,
		})
	}
	for k, b := range e.Bugs {
		if !slices.ContainsFunc(l.Properties, func(p listedProperty) bool { return p.Name == b.Violates }) {
			l.Bugs[k].with = search.Flags(e, b.Exposed)
		}
	}
	l.Properties = append(l.Properties, s.liveProperties()...)
	l.listedQuestions = describeQuestions(e)
	for _, f := range m.Fairness {
		l.Fairness = append(l.Fairness, f.Name)
	}
	for _, f := range m.Finite {
		l.Fairness = append(l.Fairness, f.Name)
	}
	return l
}

// liveProperties lists the temporal properties that --liveness checks at other constants than the defaults.
func (s *subject) liveProperties() (list []listedProperty) {
	live, moves := search.LiveSize(s.entry, variant.Defaults(s.entry))
	if !moves {
		return nil
	}
	model, err := search.Make(s.entry, live)
	if err != nil { // LiveSize has built it
		return nil
	}
	m, err := s.compile(model)
	if err != nil { // a check of liveness reports it
		return nil
	}
	with := search.Flags(s.entry, variant.Given(s.entry, live))
	for _, p := range m.Properties {
		if p.Kind.Temporal() {
			list = append(list, listedProperty{
				Name: p.Name, Kind: p.Kind.String(), Doc: p.Doc, Formula: m.FormulaOf(p), OnRequest: p.OnRequest, With: with,
			})
		}
	}
	return list
}

// mostMiddle is how wide the middle one of three columns may get.
const mostMiddle = 40

// columns writes rows of three columns. The last one is wrapped, and begins on a line of its own after a long text in the middle.
func (a *app) columns(rows [][3]string) {
	name, middle := 0, 0
	for _, r := range rows {
		if name = max(name, len(r[0])); len(r[1]) <= mostMiddle {
			middle = max(middle, len(r[1]))
		}
	}
	for _, r := range rows {
		second := display.Lines(r[1], a.width()-name-6)
		third := display.Lines(r[2], a.width()-name-middle-8)
		if len(r[1]) <= middle {
			second[0] = strings.TrimRight(fmt.Sprintf("%-*s  %s", middle, r[1], third[0]), " ")
			third = third[1:]
		} else if r[2] == "" {
			third = nil
		}
		for _, line := range third {
			second = append(second, strings.Repeat(" ", middle+2)+line)
		}
		_, _ = fmt.Fprintf(a.out, "    %-*s  %s\n", name, r[0], strings.Join(second, "\n"+strings.Repeat(" ", name+6)))
	}
}

// listText writes one model as text. Write errors are remembered by a.out.
func (a *app) listText(l *listed) {
	_, _ = fmt.Fprintln(a.out, strings.Join(display.Lines(l.Name+": "+l.Doc, a.width()-2), "\n  "))
	var rows [][3]string
	row := func(name, what, doc string) {
		rows = append(rows, [3]string{safe.Line(name), display.OneLine(what), doc})
	}
	section := func(title string, n int) {
		a.columns(rows) // each section has columns of its own
		rows = nil
		if n > 0 {
			_, _ = fmt.Fprintf(a.out, "  %s\n", title)
		}
	}
	section("constants", len(l.Constants))
	for _, c := range l.Constants {
		row("--"+c.Name, fmt.Sprintf("%s, default %v", c.wanted, c.Default), c.Doc)
		if c.surplus {
			row("--"+nodesFlag, "a number", surplusUsage(c.Name))
		}
	}
	section("properties", len(l.Properties))
	for _, p := range l.Properties {
		doc := p.Doc
		if p.Needs != "" {
			doc += " (requires " + p.Needs + ")"
		}
		if p.OnRequest {
			doc += " (checked only with --property)"
		} else if p.With != "" {
			doc += " (checked with --liveness)"
		}
		kind := p.Kind
		if kind == machine.KindTemporal.String() {
			kind += ", " + p.Formula
		}
		row(p.Name, kind, doc)
	}
	section("fairness", len(l.Fairness))
	for _, f := range l.Fairness {
		_, _ = fmt.Fprintf(a.out, "    %s\n", safe.Line(f))
	}
	a.listQuestions(l.Name, l.listedQuestions)
	section("bugs (inject one with --bug NAME)", len(l.Bugs))
	for _, b := range l.Bugs {
		_, _ = fmt.Fprintf(a.out, "    %s\n", strings.Join(display.Lines(b.Name+": "+b.Doc, a.width()-8), "\n        "))
		breaks := "violates a property or causes a deadlock"
		if b.Violates != "" {
			breaks = "violates " + b.Violates
			if b.with != "" {
				breaks += " (with " + b.with + ")"
			}
		}
		if b.Rule != "" {
			breaks += "; broken rule: " + b.Rule
		}
		_, _ = fmt.Fprintf(a.out, "      %s\n", strings.Join(display.Lines(breaks, a.width()-8), "\n        "))
		if b.Why != "" {
			_, _ = fmt.Fprintf(a.out, "      %s\n", strings.Join(display.Lines("why: "+b.Why, a.width()-8), "\n        "))
		}
	}
	if l.Error != "" {
		_, _ = fmt.Fprintf(a.out, "  error\n    %s\n", l.Error)
	}
}
