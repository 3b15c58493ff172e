package consistency

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/base/worked"
)

// The subject and the options of an input.
const (
	Subject       = "history"
	OptionModel   = "consistency" // all models that apply if empty
	OptionInitial = "initial"
)

// Solve answers a history or a schedule. An error is about the input. What is unfinished when ctx ends is undecided.
func Solve(ctx context.Context, in worked.Input) (*worked.Answer, error) {
	x, err := read(in.Text, in.Options[OptionInitial])
	if err != nil {
		return nil, err
	}
	var a *worked.Answer
	if x.schedule != nil {
		a, err = x.schedule.answer(x.sheet.Title, in.Options[OptionModel])
	} else {
		a, err = x.history.answer(ctx, x.sheet.Title, in.Options[OptionModel])
	}
	if err != nil {
		return nil, err
	}
	a.Reading, a.Revised = x.reading(), x.revised()
	return a.Ignoring(x.sheet.Ignored()), nil
}

// verdict has the words of the JSON of recorded histories.
type verdict string

const (
	holds    verdict = "holds"
	violated verdict = "violated"
	unknown  verdict = "unknown"
)

func (v verdict) word() string {
	return map[verdict]string{holds: "yes", violated: "no", unknown: "undecided"}[v]
}

func (f *finding) verdict() verdict {
	switch {
	case len(f.solutions) > 0:
		return holds
	case f.conflict != 0:
		return violated
	}
	return unknown
}

type historyFacts struct {
	Initial map[string]string `json:"initial"`
	Blanks  []string          `json:"blanks,omitempty"`
	Models  []modelFacts      `json:"models"`
	// Implied has the verdicts that follow from a weaker model, for those that cannot be checked themselves.
	Implied map[string]verdict `json:"implied,omitempty"`
}

type modelFacts struct {
	Consistency string          `json:"consistency"`
	Verdict     verdict         `json:"verdict"`
	Solutions   []solutionFacts `json:"solutions,omitempty"`
	Partial     bool            `json:"partial,omitempty"`
	Conflict    []string        `json:"conflict,omitempty"`
}

type solutionFacts struct {
	Values []string            `json:"values,omitempty"`
	Order  []string            `json:"order,omitempty"`
	Views  map[string][]string `json:"views,omitempty"`
}

func (h *history) namesOf(s set) []string { return h.names(slices.Collect(s.each())) }

func (h *history) facts(findings []finding) historyFacts {
	facts := historyFacts{Initial: map[string]string{}, Blanks: h.namesOf(h.blanks())}
	for key, name := range h.keys {
		facts.Initial[name] = h.initial[key]
	}
	for _, f := range findings {
		if f.implied {
			facts.Implied = map[string]verdict{f.model.name: violated}
			continue
		}
		m := modelFacts{Consistency: f.model.name, Verdict: f.verdict(), Partial: f.partial, Conflict: h.namesOf(f.conflict)}
		for _, s := range f.solutions {
			one := solutionFacts{Values: s.responses, Views: map[string][]string{}}
			for _, v := range s.views {
				if v.client == everybody {
					one.Order = h.names(v.order)
				} else {
					one.Views[h.clients[v.client]] = h.names(v.order)
				}
			}
			m.Solutions = append(m.Solutions, one)
		}
		facts.Models = append(facts.Models, m)
	}
	return facts
}

// findings decides the model with the given name, or all that apply.
func (h *history) findings(ctx context.Context, asked string) (all []finding, err error) {
	if asked == linearizable.name && !h.timed {
		if f := decide(ctx, h, sequential); f.verdict() == violated {
			return []finding{f.strengthened(), f}, nil
		}
	}
	for _, m := range models {
		obstacle := m.obstacle(h)
		last := len(all) - 1
		switch {
		case asked == m.name && obstacle != "":
			return nil, fmt.Errorf("cannot check whether the history is %s: %s", m.adjective, obstacle)
		case obstacle != "" || cmp.Or(asked, m.name) != m.name:
		case last >= 0 && all[last].verdict() == holds && h.blanks() == 0:
			all = append(all, finding{model: m, solutions: all[last].solutions}) // the same orders serve
		default:
			all = append(all, decide(ctx, h, m))
		}
	}
	if all == nil {
		const text = "%s does not apply to rows of operations; expected linearizable, sequential, causal or fifo"
		return nil, fmt.Errorf(text, asked)
	}
	shareConflicts(all)
	if asked == "" && all[0].model == sequential && all[0].verdict() == violated {
		all = slices.Insert(all, 0, all[0].strengthened())
	}
	return all, nil
}

// strengthened returns what a violation of sequential consistency implies, whenever the operations took place.
func (f *finding) strengthened() finding {
	return finding{model: linearizable, conflict: f.conflict, implied: true}
}

// shareConflicts gives a model the conflict of the next weaker one, unless it has a smaller one.
func shareConflicts(findings []finding) {
	for k := len(findings) - 2; k >= 0; k-- {
		own, weaker := findings[k], findings[k+1]
		better := own.verdict() == unknown || weaker.conflict.size() <= own.conflict.size()
		if weaker.verdict() == violated && better {
			findings[k] = finding{model: own.model, conflict: weaker.conflict}
		}
	}
}

func (h *history) answer(ctx context.Context, title, asked string) (*worked.Answer, error) {
	findings, err := h.findings(ctx, asked)
	if err != nil {
		return nil, err
	}
	a := &worked.Answer{
		Title: "Consistency of a history", Exercise: title, Class: classOf(findings),
		Headline: h.headline(findings) + h.caveat(ctx, findings) + h.rowCaveat(), Facts: h.facts(findings),
	}
	if asked == "" {
		a.Sections = append(a.Sections, h.summary(findings))
	}
	for k, f := range findings {
		// The orders of a stronger model, and the conflict of a weaker one, are not repeated.
		impliedYes := k > 0 && f.verdict() == holds && !f.partial && len(findings[k-1].solutions) == len(f.solutions)
		impliedNo := f.conflict != 0 && k+1 < len(findings) && findings[k+1].conflict == f.conflict
		if !impliedYes && !impliedNo {
			a.Sections = append(a.Sections, h.section(&f))
			a.Pictures = append(a.Pictures, h.picture(&f))
		}
	}
	a.Sections = append(a.Sections, h.conventions(findings))
	return a, nil
}

func classOf(findings []finding) outcome.Class {
	class := outcome.Success
	for _, f := range findings {
		if f.verdict() == violated {
			return outcome.Safety
		}
		if f.partial {
			class = outcome.Incomplete
		}
	}
	return class
}

// maxInline is the number of solutions that fit in a sentence.
const maxInline = 8

func (f *finding) briefValues() string {
	switch {
	case len(f.solutions) <= maxInline:
		return f.values()
	case f.partial:
		return fmt.Sprintf("at least %d different results", len(f.solutions))
	}
	return fmt.Sprintf("%d different results", len(f.solutions))
}

func (h *history) headline(findings []finding) string {
	are := map[verdict][]string{}
	end := "."
	if findings[0].implied {
		end = ", and so not " + findings[0].model.adjective + "."
		findings = findings[1:]
	}
	for _, f := range findings {
		are[f.verdict()] = append(are[f.verdict()], f.model.adjective)
	}
	yes, no := text.Series(are[holds], "and"), text.Series(are[violated], "or")
	denial := "The history is not " + no + end
	if len(are[violated]) > 1 {
		denial = "The history is neither " + strings.Join(are[violated], " nor ") + end
	}
	var sentences []string
	switch blanks := tuple(h.namesOf(h.blanks())); {
	case h.blanks() != 0:
		if no != "" {
			sentences = append(sentences, fmt.Sprintf("No result of %s makes the history %s.", blanks, no))
		}
		if k := slices.IndexFunc(findings, func(f finding) bool { return f.verdict() == holds }); k >= 0 {
			const text = "If the history is %s, %s can return %s."
			sentences = append(sentences, fmt.Sprintf(text, findings[k].model.adjective, blanks, findings[k].briefValues()))
		}
	case yes != "" && no != "":
		sentences = append(sentences, denial, "It is "+yes+".")
	case yes != "":
		sentences = append(sentences, "The history is "+yes+".")
	case no != "":
		sentences = append(sentences, denial)
	}
	if open := text.Series(are[unknown], "or"); open != "" {
		sentences = append(sentences, "It is undecided whether the history is "+open+".")
	}
	return strings.Join(sentences, " ")
}

// caveat returns a sentence for the headline if the answer depends on an initial value that the text does not give.
func (h *history) caveat(ctx context.Context, findings []finding) string {
	zeroed := *h
	zeroed.initial = slices.Clone(h.initial)
	matters := false
	for _, key := range h.assumed {
		matters = matters || h.initial[key] != ""
		zeroed.initial[key] = "0"
	}
	for _, f := range findings {
		if len(h.assumed) > 0 && !matters && f.verdict() == violated && !f.implied {
			unwritten := false
			c := newChecker(ctx, h, f.model)
			for read := range (f.conflict & h.ofKind(reads) & h.observed()).each() {
				unwritten = unwritten || c.origins(h.all(), read) == nil
			}
			matters = unwritten || newChecker(ctx, &zeroed, f.model).explain(h.all(), h.observed()) != nil
		}
	}
	if !matters {
		return ""
	}
	return " This assumes that initially " + h.initialValues(h.assumed) + "."
}

// rowCaveat returns a sentence for the headline if the rows are named like transactions.
func (h *history) rowCaveat() string {
	if !slices.ContainsFunc(h.clients, transactionName().MatchString) {
		return ""
	}
	return " The rows were read as clients, not as transactions; for serializability, write a schedule such as " +
		"r1(x) w2(x)."
}

func (h *history) initialValues(keys []int) string {
	var parts []string
	for _, key := range keys {
		parts = append(parts, h.keys[key]+" = "+shown(h.initial[key]))
	}
	return text.Series(parts, "and")
}

func (h *history) summary(findings []finding) worked.Section {
	t := worked.Table{Head: []string{"model", "holds", "evidence"}}
	if h.blanks() != 0 {
		t.Head = []string{"model", "can hold", tuple(h.namesOf(h.blanks()))}
	}
	strongest := ""
	for _, m := range models {
		k := slices.IndexFunc(findings, func(f finding) bool { return f.model == m })
		if k < 0 {
			t.Rows = append(t.Rows, []string{m.name, "no verdict", m.obstacle(h)})
			continue
		}
		f := &findings[k]
		var detail string
		switch {
		case f.verdict() == unknown:
			detail = "the search reached its limit"
		case f.implied:
			detail = "because it is not " + sequential.adjective
		case f.verdict() == violated:
			detail = "conflict: " + strings.Join(h.namesOf(f.conflict), ", ")
			if f.culprit != 0 {
				detail = h.blame(f)
			}
		case h.blanks() != 0:
			detail = f.briefValues()
		case strongest == "":
			strongest = m.adjective
			detail = "see below"
		default:
			detail = "because it is " + strongest
		}
		t.Rows = append(t.Rows, []string{m.name, f.verdict().word(), detail})
	}
	return worked.Section{Title: "Models", Table: t}
}

// blame names the culprit of a finding that has one.
func (h *history) blame(f *finding) string {
	return h.namesOf(f.culprit)[0] + " cannot be explained, given the other responses"
}

func capital(name string) string {
	if name == FIFO {
		return "FIFO"
	}
	return strings.ToUpper(name[:1]) + name[1:]
}

// maxOrdered is the number of solutions up to which the text has the orders of each.
const maxOrdered = 16

func (h *history) section(f *finding) worked.Section {
	s := worked.Section{Title: capital(f.model.name) + ": " + f.verdict().word()}
	if h.blanks() != 0 && f.verdict() == holds {
		s.Title = capital(f.model.name) + ": possible results"
	}
	switch {
	case f.verdict() == unknown:
		s.Paragraphs = []string{"The search reached its limit before it found an order or a conflict."}
	case f.verdict() == violated:
		s.Paragraphs = []string{"No order explains " + text.Series(h.namesOf(f.conflict), "and") + "."}
		if f.culprit != 0 {
			s.Paragraphs = slices.Insert(s.Paragraphs, 0, h.blame(f)+". Without it, the history is "+f.model.adjective+".")
		}
		s.Paragraphs = append(s.Paragraphs, f.reasons...)
	case len(f.solutions) > maxOrdered || f.partial:
		s.Paragraphs = []string{f.values() + ".", "The JSON output has an order for each."}
	default:
		s.Table = h.orders(f)
	}
	return s
}

func (h *history) orders(f *finding) (t worked.Table) {
	row := func(result, viewer, order string) (cells []string) {
		if h.blanks() != 0 {
			cells = append(cells, result)
		}
		return append(cells, viewer, order)
	}
	t.Head = row("result", "seen by", "order")
	for _, s := range f.solutions {
		for _, v := range s.views {
			viewer := "all"
			if v.client != everybody {
				viewer = h.clients[v.client]
			}
			t.Rows = append(t.Rows, row(s.String(), viewer, strings.Join(h.names(v.order), ", ")))
		}
	}
	return t
}

func (h *history) conventions(findings []finding) worked.Section {
	var keys []int
	for key := range h.keys {
		keys = append(keys, key)
	}
	initial := "Initially, " + h.initialValues(keys) + "."
	if slices.Contains(h.initial, "") {
		initial += " The value nil is the empty string."
	}
	s := worked.Section{Title: "Conventions", Paragraphs: []string{initial}}
	for _, name := range h.namesOf(h.where(func(o *operation) bool { return o.to == never })) {
		s.Paragraphs = append(s.Paragraphs, name+" has no response: it may take effect at any later time, or never.")
	}
	for _, f := range findings {
		s.Paragraphs = append(s.Paragraphs, capital(f.model.name)+": "+f.model.definition)
	}
	return s
}
