package paxos

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/picture"
	"github.com/mcheck/mcheck/spec"
)

func sentences() spec.Sentences {
	return spec.Sentences{
		"Phase1a": "the proposer of ballot {0} sends prepare requests",
		"Phase1b": "{0} promises ballot {1} and reports nothing accepted",
		"Phase2a": "the proposer of ballot {0} sends accept requests for {1}, with promises from {2.Quorum}",
		"Phase2b": "{0} accepts {2} in ballot {1}",
		"Restart": "{0} crashes and restarts",
	}
}

// liveSentences name no ballots, because the model for liveness stores them as ranks.
func liveSentences() spec.Sentences {
	return spec.Sentences{
		"Phase1a": "{0} starts a higher ballot and sends prepare requests",
		"Phase1b": "{0} promises {1}'s ballot",
		"Phase2a": "{0} sends accept requests, with promises from a quorum",
		"Phase2b": "{0} accepts {1}'s proposal",
		"Elect":   "{0} is elected as the only proposer",
	}
}

// describe returns the sentences that depend on the states.
func (c Config) describe(old, new *State, step spec.Step) string {
	args := step.Args()
	if step.Action == "Phase2a" {
		return describeProposal(old, args)
	}
	a, ok := args[0].(Acceptor)
	if !ok {
		return ""
	}
	promised, voted, value := old.MaxBal.Get(a), old.MaxVBal.Get(a), old.MaxVal.Get(a)
	switch action := step.Action; {
	case action == "Phase1b" && voted != NoBallot && !new.Msgs[args[1].(Ballot)].Phase1b.At(a).Votes[voted].Has(value):
		for other := range c.ballots() {
			if new.Msgs[args[1].(Ballot)].Phase1b.At(a).Votes[other].Has(value) {
				return fmt.Sprintf("%v promises ballot %v and reports %v with ballot %v, although it accepted it in ballot %v",
					a, args[1], value, other, voted)
			}
		}
		return fmt.Sprintf("%v promises ballot %v, but does not report that it accepted %v in ballot %v",
			a, args[1], value, voted)
	case action == "Phase1b" && args[1].(Ballot) < promised:
		return fmt.Sprintf("%v promises ballot %v, after promising ballot %v", a, args[1], promised)
	case action == "Phase1b" && new.MaxBal.Get(a) < args[1].(Ballot):
		return fmt.Sprintf("%v promises ballot %v without recording the promise", a, args[1])
	case action == "Phase1b" && voted != NoBallot:
		return fmt.Sprintf("%v promises ballot %v and reports that it accepted %v in ballot %v", a, args[1], value, voted)
	case action == "Phase2b" && new.MaxVal.Get(a) != args[2]:
		return fmt.Sprintf("%v accepts %v in ballot %v, where %v was proposed", a, new.MaxVal.Get(a), args[1], args[2])
	case action == "Phase2b" && args[1].(Ballot) < promised:
		return fmt.Sprintf("%v accepts %v in ballot %v, after promising ballot %v", a, args[2], args[1], promised)
	case action == "Phase2b" && new.MaxVBal.Get(a) != args[1]:
		return fmt.Sprintf("%v accepts %v in ballot %v, but records ballot %v", a, args[2], args[1], new.MaxVBal.Get(a))
	case action == "Phase2b" && new.MaxBal.Get(a) < args[1].(Ballot):
		return fmt.Sprintf("%v accepts %v in ballot %v without raising its promise", a, args[2], args[1])
	case action == "Phase2b" && args[1].(Ballot) < voted:
		return fmt.Sprintf("%v accepts %v in ballot %v, which replaces %v of ballot %v", a, args[2], args[1], value, voted)
	case action == "Phase2b":
		return c.describeChoice(new, a, args[1].(Ballot), args[2].(Value))
	case action == "Restart":
		return describeRestart(old, new, a)
	}
	return ""
}

// describeChoice returns the sentence for a vote after which v counts as chosen without a majority, or "".
func (c Config) describeChoice(s *State, a Acceptor, b Ballot, v Value) string {
	votes, acceptors := votersFor(c.Acceptors, &s.Msgs[b], v).Len(), c.Acceptors.Len()
	if 2*votes > acceptors || !c.chosenAt(s, b, v) {
		return ""
	}
	// An edited learner may also count the votes of other ballots.
	alone := *s
	var others []string
	for k := range c.ballots() {
		if voters := votersFor(c.Acceptors, &s.Msgs[k], v); k != b && !voters.Empty() {
			alone.Msgs[k] = Sent{}
			others = append(others, fmt.Sprintf("%v in ballot %v", voters, k))
		}
	}
	if !c.chosenAt(&alone, b, v) {
		return fmt.Sprintf("%v accepts %v in ballot %v, which counts as chosen together with the votes of %s",
			a, v, b, strings.Join(others, " and "))
	}
	return fmt.Sprintf("%v accepts %v in ballot %v, which counts as chosen with only %d of %d acceptors",
		a, v, b, votes, acceptors)
}

// describeProposal names the proposals that the promises report, and an earlier proposal in the same ballot. It
// returns "" if there are none.
func describeProposal(s *State, args []any) string {
	evidence, ok := args[len(args)-1].(Evidence)
	if !ok {
		return ""
	}
	sent := &s.Msgs[args[0].(Ballot)]
	var reports []string
	var promised spec.Subset[Acceptor]
	for a := range evidence.Quorum.All() {
		if sent.Phase1b.At(a).sent() {
			promised.Add(a)
		}
		for b, values := range sent.Phase1b.At(a).Votes {
			for v := range values.All() {
				reports = append(reports, fmt.Sprintf("%v reported %v of ballot %d", a, v, b))
			}
		}
	}
	grounds := fmt.Sprintf("with promises from %v", promised)
	if promised.Empty() {
		grounds = "without relying on any promise"
	}
	text := fmt.Sprintf("proposer of ballot %v sends accept requests for %v, %s", args[0], args[1], grounds)
	switch {
	case sent.Phase2a.Len() > 0 && !sent.Phase2a.Has(args[1].(Value)):
		return "another " + text
	case reports != nil:
		return "the " + text + "; " + strings.Join(reports, " and ")
	case promised != evidence.Quorum:
		return "the " + text
	}
	return ""
}

// describeRestart lists what a restart changes, which in an edited copy can be anything.
func describeRestart(before, after *State, a Acceptor) string {
	var changes []string
	say := func(format string, args ...any) { changes = append(changes, fmt.Sprintf(format, args...)) }
	if was, is := before.MaxBal.Get(a), after.MaxBal.Get(a); is < was {
		say("forgets its promise of ballot %v", was)
	} else if is > was {
		say("raises its promise to ballot %v", is)
	}
	was, is := before.MaxVBal.Get(a), after.MaxVBal.Get(a)
	switch value, now := before.MaxVal.Get(a), after.MaxVal.Get(a); {
	case was == is && value == now:
	case !spec.None(value) && spec.None(now):
		say("forgets that it accepted %v", value)
	case !spec.None(value) && value == now:
		say("changes the ballot in which it accepted %v from %v to %v", value, was, is)
	default:
		say("records %v in ballot %v as accepted", now, is)
	}
	if changes == nil {
		return ""
	}
	return fmt.Sprintf("%v restarts and %s", a, strings.Join(changes, " and "))
}

// picture shows acceptors by ballots. A cell is a promise (P) or a vote, coloured by value and marked if the value is
// chosen in that ballot.
func (c Config) picture(s *State) (p picture.State) {
	for b := range c.ballots() {
		p.Columns = append(p.Columns, fmt.Sprint("b", b))
	}
	for a := range c.Acceptors.All() {
		row := picture.Row{Name: a.String(), Role: "acceptor"}
		if b := s.MaxBal.Get(a); b != NoBallot {
			row.Badges = []string{fmt.Sprint("promised ", b)}
		}
		if b := s.MaxVBal.Get(a); b != NoBallot {
			row.Badges = append(row.Badges, fmt.Sprintf("has %v of b%v", s.MaxVal.Get(a), b))
		}
		for b := range c.ballots() {
			cell := c.cell(s, b, a)
			unproposed := s.Msgs[b].Phase2b.Get(a).Union(s.Msgs[b].Phase2a) != s.Msgs[b].Phase2a
			cell.Wrong = unproposed || cell.Marked && c.agreement(s) != nil
			row.Cells = append(row.Cells, cell)
		}
		p.Rows = append(p.Rows, row)
	}
	p.Key = []string{"Rows are acceptors and columns are ballots. A box shows a recorded promise (P) or the value " +
		"accepted in that ballot. The notes show what the acceptor remembers."}
	return p
}

// cell shows what an acceptor has sent in one ballot.
func (c Config) cell(s *State, b Ballot, a Acceptor) (cell picture.Cell) {
	sent, color := &s.Msgs[b], 0
	for v := range c.Values.All() {
		color++
		if !sent.Phase2b.Get(a).Has(v) {
			continue
		}
		if cell.Text != "" { // two proposers share the ballot
			cell.Text += ","
		}
		cell = picture.Cell{Text: cell.Text + v.String(), Color: color, Marked: cell.Marked || c.chosenAt(s, b, v)}
	}
	remembered := s.MaxBal.Get(a) != NoBallot && s.MaxBal.Get(a) >= b
	if cell.Text == "" && sent.Phase1b.At(a).sent() && remembered {
		cell.Text = "P"
	}
	return cell
}

// livePicture shows the proposers' current ballots, and each acceptor's promise and latest vote.
func (c LiveConfig) livePicture(s *LiveState) picture.State {
	p := picture.State{Columns: []string{"ballot", "value"}}
	add := func(name fmt.Stringer, role string, b Ballot, value Choice) {
		row := picture.Row{Name: name.String(), Role: role, Cells: make([]picture.Cell, 2)}
		if b != NoBallot {
			row.Cells[0].Text = fmt.Sprint(b)
		}
		color := 0
		for owner := range c.Proposers.All() {
			if color++; value.Has(owner) {
				row.Cells[1] = picture.Cell{Text: owner.String(), Color: color}
			}
		}
		p.Rows = append(p.Rows, row)
	}
	for proposer := range c.Proposers.All() {
		attempt := s.Proposer.At(proposer)
		add(proposer, "proposer", attempt.Bal, attempt.Value)
	}
	for a := range c.Acceptors.All() {
		add(a, "acceptor", s.MaxBal.Get(a), s.MaxVal.Get(a))
	}
	if n := c.Proposers.Len(); n > 1 { // the acceptors stand between the rivals
		p.Rows = slices.Concat(p.Rows[:1], p.Rows[n:], p.Rows[1:n])
	}
	p.Key = []string{"A proposer's row has its current ballot and proposal; an acceptor's has its promise and what it " +
		"has accepted. A value is named after its proposer."}
	return p
}
