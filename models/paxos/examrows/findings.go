package examrows

// This file says what all ways of a story have in common, or why there is none.

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/exercise/story"
	"github.com/mcheck/mcheck/models/voting"
)

// anyValue stands for every value in the facts.
const anyValue = "?"

func (s *search) outcome() story.Outcome {
	o := story.Outcome{Facts: map[string][]string{}}
	if s.complete == nil {
		o.Ways = []story.Way{s.furthest.way}
		o.States = s.states(o.Ways)
		why := s.severed(&s.furthest, s.blocked)
		if why == "" {
			why = s.obstacle()
		}
		o.Impossible = s.x.origins[s.blocked][s.furthest.done[s.blocked]].Errorf("%s", s.x.names.toUser(why)).Error()
		o.Reasons = s.refusals(s.furthest.way)
		return o
	}
	for _, p := range s.complete {
		o.Ways = append(o.Ways, p.way)
	}
	o.States = s.states(o.Ways)
	var findings []string
	for _, e := range o.Ways[0] {
		lacks := func(w story.Way) bool {
			return !slices.ContainsFunc(w, func(other story.Event) bool { return other.Sentence == e.Sentence })
		}
		if e.Refused != nil && !slices.ContainsFunc(o.Ways, lacks) {
			findings = added(findings, e.Sentence)
		}
	}
	refusals := len(findings)
	var reasons []string
	for ballot, number := range s.x.names.numbers {
		if s.complete[0].prepared[ballot] && s.x.valuesOf(number) == nil {
			finding, values := s.carries(ballot)
			findings = append(findings, finding)
			if reports := s.reports(ballot); len(values) == 1 && values[0] != anyValue && reports != nil {
				reasons = append(reasons, fmt.Sprintf("proposal %d adopts %s, because %s with its promise",
					ballot, values[0], text.Series(reports, "or")))
			}
			o.Facts["values of "+number] = s.inUserNames(values)
		}
	}
	finding, values := s.chosen()
	o.Facts["chosen"] = s.inUserNames(values)
	o.Findings = s.inUserNames(append(findings, finding))
	o.Summary = slices.Clone(o.Findings[refusals:])
	o.Findings = append(o.Findings, s.inUserNames(reasons)...) // too long for the headline
	o.Reasons = s.reasons()
	return o
}

func (s *search) inUserNames(texts []string) []string {
	all := []string{}
	for _, finding := range texts {
		all = append(all, s.x.names.toUser(finding))
	}
	return all
}

func added(list []string, finding string) []string {
	if slices.Contains(list, finding) {
		return list
	}
	return append(list, finding)
}

// carries says which values a proposal can have, if the rows give it none.
func (s *search) carries(ballot int) (finding string, values []string) {
	_, sent := s.complete[0].carried(ballot, unknown)
	var grounds []string
	quorums := map[string][]string{}
	for _, p := range s.complete {
		offers := p.proposed
		if !sent {
			offers = s.x.offersAt(p.way.End(), ballot)
		}
		for _, o := range offers {
			if o.ballot == ballot {
				ground := s.ground(&p, o)
				grounds = added(grounds, ground)
				quorums[ground] = added(quorums[ground], o.quorum)
				values = added(values, s.fact(o.value))
			}
		}
	}
	if grounds == nil {
		return fmt.Sprintf("proposal %d has too few promises to send accepts", ballot), nil
	}
	finding = fmt.Sprintf("accept %d", ballot)
	if !sent {
		finding = "with the promises so far, an " + finding
	}
	if slices.Contains(values, anyValue) {
		values = []string{anyValue}
	} else if len(values) == 1 {
		return finding + " must carry " + values[0], values
	}
	verb := " can carry "
	if len(grounds) == 1 && grounds[0] != "any value" {
		verb = " must carry "
	}
	for k, ground := range grounds {
		grounds[k] = ground + ", by the promises of " + text.Series(quorums[ground], "or")
	}
	return finding + verb + strings.Join(grounds, "; or "), values
}

// reports returns the reports that decide the value of a proposal, or nil if its proposer can have been free to choose.
func (s *search) reports(ballot int) (texts []string) {
	_, sent := s.complete[0].carried(ballot, unknown)
	for _, p := range s.complete {
		offers := p.proposed
		if !sent {
			offers = s.x.offersAt(p.way.End(), ballot)
		}
		for _, o := range offers {
			if o.ballot != ballot {
				continue
			}
			if o.voter == "" {
				return nil
			}
			texts = added(texts, fmt.Sprintf("%s reported it from proposal %d", o.voter, p.reported(o)))
		}
	}
	return texts
}

func (s *search) fact(value int) string {
	if value >= s.x.written {
		return anyValue
	}
	return valueName(value)
}

// isOpen reports whether a ballot can have carried a value that the rows do not name.
func (s *search) isOpen(ballot int) bool {
	return slices.ContainsFunc(s.complete, func(p progress) bool {
		value, _ := p.carried(ballot, unknown)
		return value >= s.x.written
	})
}

// ground describes the value of an offer, so that the description holds however the open values are filled in.
func (s *search) ground(p *progress, o offer) string {
	if o.voter != "" {
		if earlier := p.reported(o); s.isOpen(earlier) {
			return fmt.Sprintf("the value of accept %d", earlier)
		}
		return valueName(o.value)
	}
	if _, ok := s.x.ownValue(o.ballot); ok {
		return valueName(o.value)
	}
	if _, sent := p.carried(o.ballot, unknown); sent && !s.isOpen(o.ballot) { // a later accept reveals it
		return valueName(o.value)
	}
	return "any value"
}

// reported returns the ballot of the vote that decides an offer.
func (p *progress) reported(o offer) (ballot int) {
	for _, e := range p.way {
		if e.After.Label() == fmt.Sprintf("Phase1b(%s, %d)", o.voter, o.ballot) {
			ballot, _ = strconv.Atoi(e.After.Value("maxVBal", o.voter)) // the model prints a number
		}
	}
	return ballot
}

// chosen says what is chosen at the end. The model's picture marks that, by its own rule.
func (s *search) chosen() (finding string, values []string) {
	var ends []string
	for _, p := range s.complete {
		var clauses []string
		for ballot := range voting.MaxBallots {
			voters := p.choosers(ballot)
			if voters == nil {
				continue
			}
			value, _ := p.carried(ballot, unknown)
			name, fact := valueName(value), valueName(value)
			differs := func(o offer) bool { return o.ballot == ballot && o.value != value }
			if s.isOpen(ballot) || slices.ContainsFunc(p.proposed, differs) {
				name, fact = "a value", anyValue
			}
			values = added(values, fact)
			clauses = append(clauses, fmt.Sprintf("%s is chosen in proposal %d, by %s",
				name, ballot, text.Series(voters, "and")))
		}
		if clauses == nil {
			clauses = []string{"nothing is chosen"}
		}
		ends = added(ends, strings.Join(clauses, ", and "))
	}
	if len(ends) > 1 {
		return "either " + strings.Join(ends, "; or "), values
	}
	return ends[0], values
}

// choosers returns the acceptors whose votes choose a value in a ballot.
func (p *progress) choosers(ballot int) (names []string) {
	for _, row := range p.way.End().Picture().Rows {
		if ballot < len(row.Cells) && row.Cells[ballot].Marked {
			names = append(names, row.Name)
		}
	}
	return names
}

// obstacle says why the accept that stops the longest run cannot be sent.
func (s *search) obstacle() string {
	p := &s.furthest
	e, ballot := s.next(p, s.blocked)
	if other, ok := p.carried(ballot, unknown); ok {
		return fmt.Sprintf("accept %d cannot carry both %s and %s: a proposal has one value",
			ballot, valueName(other), valueName(e.value))
	}
	offers := s.x.offersAt(p.way.End(), ballot)
	if offers == nil {
		who := "no acceptor"
		if p.promised[ballot] != nil {
			who = "only " + text.Series(p.promised[ballot], "and")
		}
		return fmt.Sprintf("accept %d needs the promises of a quorum, but %s can have promised %[1]d by then", ballot, who)
	}
	var reports []string
	for _, o := range offers {
		if o.voter != "" {
			report := fmt.Sprintf("%s reported %s from proposal %d", o.voter, valueName(o.value), p.reported(o))
			reports = added(reports, report)
		}
	}
	finding := fmt.Sprintf("accept %d cannot carry %s", ballot, valueName(s.wanted(e)[0]))
	if own, ok := s.x.ownValue(ballot); ok {
		finding += " (its proposer wants " + valueName(own) + ")"
	}
	if reports == nil {
		return finding
	}
	return fmt.Sprintf("%s: %s. The proposer has at most the promises of %s, and must adopt a quorum's latest report",
		finding, text.Series(reports, "and"), text.Series(p.promised[ballot], "and"))
}

// states describes each acceptor at the ends of some ways.
func (s *search) states(ways []story.Way) (lines []string) {
	for row := range s.x.rows {
		a := acceptorName(row)
		var promises, votes []string
		for _, way := range ways {
			end := way.End()
			promises = added(promises, strings.Replace(end.Value("maxBal", a), "-1", "nothing", 1))
			switch ballot, _ := strconv.Atoi(end.Value("maxVBal", a)); { // the model prints a number
			case ballot < 0:
				votes = added(votes, "nothing")
			case s.isOpen(ballot):
				votes = added(votes, fmt.Sprintf("the value of proposal %d", ballot))
			default:
				votes = added(votes, fmt.Sprintf("%s in proposal %d", end.Value("maxVal", a), ballot))
			}
		}
		lines = append(lines, fmt.Sprintf("%s: promised %s, accepted %s",
			a, text.Series(promises, "or"), text.Series(votes, "or")))
	}
	return s.inUserNames(lines)
}
