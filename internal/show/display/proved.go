package display

// This file words an answer that a solver has proved for all sizes.

import (
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/model/answer"
)

// ProofOf returns the proof of the answer to a run's question, or nil.
func ProofOf(run Run) *answer.Proof {
	if run.posed == nil {
		return nil
	}
	return run.posed.basis.Proof
}

// ProvedVerdict returns the verdict of the search, or the one that a proof gives a search that was left undecided.
func ProvedVerdict(run Run) explorer.Verdict {
	switch {
	case ProofOf(run) == nil:
		return run.Result.Verdict
	case run.posed.Question.Reach != nil:
		return explorer.NotShown
	}
	return explorer.Holds
}

// provedWords has the words for the results of ProvedVerdict with a proof.
var provedWords = map[explorer.Verdict]string{explorer.Holds: "HOLDS", explorer.NotShown: "NOT REACHABLE"}

var wordBoundary = regexp.MustCompile(`([a-z])([A-Z])`)

// Unqualified returns OwnVote for R!OwnVote.
func Unqualified(name string) string { return name[strings.LastIndex(name, "!")+1:] }

// TheoremName returns "Election Safety" for ElectionSafety.
func TheoremName(name string) string { return wordBoundary.ReplaceAllString(name, "$1 $2") }

// How many theorems and lemmas are named.
const (
	mostInHeadline = 3
	mostInSentence = 10
)

// grounds names what a proof rests on, or counts it if there is too much.
func grounds(proof *answer.Proof, most int) string {
	parts, lemmas := Convert(proof.Theorems, TheoremName), Convert(proof.Lemmas, Unqualified)
	if len(parts) > most {
		parts = []string{Count(uint64(len(parts)), "theorem")}
	}
	switch {
	case len(lemmas) > 0 && len(parts)+len(lemmas) > most:
		parts = append(parts, Count(uint64(len(lemmas)), "lemma"))
	case len(lemmas) == 1:
		parts = append(parts, "the lemma "+lemmas[0])
	case len(lemmas) > 1:
		parts = append(parts, "the lemmas "+series(lemmas, "and"))
	}
	if proof.OfSteps || proof.Inductive {
		parts = append(parts, "the actions of the model")
	}
	if len(parts) == 0 {
		return "the types of the variables"
	}
	return series(parts, "and")
}

// provedAnswer is Answer for a question with a proof.
func (p *Posed) provedAnswer() (short, why string) {
	proof := p.basis.Proof
	short, claim := p.provedClaim()
	return short, fmt.Sprintf("an SMT solver has proved that %s, %s, from %s",
		claim, p.provedSizes(), grounds(proof, mostInSentence))
}

// Proved returns the answer to a question with a proof, with its conditions but without its grounds, and what it means.
func (p *Posed) Proved() (scoped, claim string) {
	short, claim := p.provedClaim()
	return short + p.provedConditions(), claim
}

func (p *Posed) provedClaim() (short, claim string) {
	proof := p.basis.Proof
	short, claim = "yes", "it holds in every state"
	switch {
	case p.Question.Reach != nil && proof.OfSteps:
		short, claim = "no", "no run has such a step"
	case p.Question.Reach != nil:
		short, claim = "no", "no run gets there"
	case proof.OfSteps:
		claim = "every step satisfies it"
	}
	return short, claim
}

// nounsOf returns what the elements of the sets in an entry's TLA+ module are called, by the names of those sets.
func nounsOf(e *catalog.Entry) map[string]string {
	nouns := map[string]string{}
	if module := e.Module(); module != nil {
		for _, p := range e.Params {
			nouns[catalog.NameOf(module.Constants[p.Name])] = p.Counts
		}
	}
	return nouns
}

// provedSizes says for which sizes a claim is proved. One that names two nodes says nothing about a single node.
func (p *Posed) provedSizes() string {
	proof := p.basis.Proof
	var least []string
	for _, set := range slices.Sorted(maps.Keys(proof.Named)) {
		noun := set
		if p.nouns[set] != "" {
			noun = p.nouns[set]
		} else if isAcronym := set == strings.ToUpper(set); !isAcronym {
			noun = strings.ToLower(set)
		}
		if n := len(proof.Named[set]); n > 1 {
			least = append(least, fmt.Sprintf("%d or more %s", n, pluralNoun(noun)))
		}
	}
	text := "for all sizes"
	if least != nil {
		text += " with " + series(least, "and")
	}
	return text + withComma(proof.Scope)
}

func withComma(clause string) string {
	if clause == "" {
		return ""
	}
	return ", " + clause
}

// provedScope continues the short answer to a question with a proof.
func (p *Posed) provedScope() string {
	return p.provedConditions() + ", because of " + grounds(p.basis.Proof, mostInHeadline)
}

func (p *Posed) provedConditions() string {
	text := p.inModel() + ", " + p.provedSizes()
	if p.narrowed && p.inModel() == "" {
		text += ", in this simplified model"
	}
	return text
}

// provedQualifications says how to read a proof, and what it trusts.
func (p *Posed) provedQualifications() (all []Caveat) {
	proof := p.basis.Proof
	var names []string
	for _, set := range slices.Sorted(maps.Keys(proof.Named)) {
		one, many := "element of "+set, "elements of "+set
		if noun := p.nouns[set]; noun != "" {
			one, many = noun, pluralNoun(noun)
		}
		if named := proof.Named[set]; len(named) == 1 {
			names = append(names, named[0]+" stands for any "+one)
		} else {
			names = append(names, series(named, "and")+" stand for any distinct "+many)
		}
	}
	if names != nil {
		all = append(all, Caveat{"names", strings.Join(names, "; ")})
	}
	return append(all, Caveat{"trusted", "the solver, mcheck's translation for it, and that the TLA+ module " +
		proof.Module + " specifies the model, which is tested on small instances"})
}

// ProofText writes the result of a question as an attempt at a proof.
func ProofText(w io.Writer, run Run) error {
	p := NewPrinter(w)
	if ProofOf(run) != nil {
		p.Hanging("PROVED: ", ScopedAnswer(run), len("PROVED: "))
		p.question(run)
		if !run.Result.Stopped { // the count of a search that has not ended says nothing
			p.Entry("searched", run.Title()+": "+extent(run.Result))
		}
		p.Next(run.Next)
		return p.Err
	}
	why := run.posed.basis.Unproved
	posed := *run.posed
	posed.basis.Unproved = "" // the last line says it
	run.posed = &posed
	p.counterexamples(run)
	p.summary(run)
	switch {
	case why != "":
	case run.Result.Witness != nil:
		why = "the run above reaches the goal"
	case len(run.Result.Violations) > 0:
		why = "the run above is a counterexample"
	default:
		why = "no solver was asked, since the answer above does not depend on a bound"
	}
	p.Linef("")
	p.Hanging("NOT PROVED: ", why, len("NOT PROVED: "))
	return p.Err
}
