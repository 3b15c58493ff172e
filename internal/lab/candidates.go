package lab

import (
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
)

// quoteUnexplained quotes the code behind a violation without a faulty step: the writes that the variables show to be
// at fault, or else the candidates.
func (p *Program) quoteUnexplained(f *Failure) []Quote {
	v := f.Verdict.Violations[0]
	if len(f.Run) <= v.At {
		return nil
	}
	culprits := misplaced(f.Run, v)
	if !unexplained(&f.Report) { // stalls may hide a departure, so the leader's count need not be at fault
		culprits = unsafeWrites(f)
	}
	if quotes := p.quoteWrites(f.Run, culprits); len(quotes) > 0 {
		return quotes
	}
	var quotes []Quote
	for _, at := range append(slices.Clone(v.Because), v.At) {
		for _, q := range p.candidates(f.Run, at) {
			if !slices.ContainsFunc(quotes, func(known Quote) bool { return known.Place == q.Place }) {
				q.What = "possible cause: " + q.What
				quotes = append(quotes, q)
			}
		}
	}
	return quotes[:min(len(quotes), maxCandidates)]
}

// maxCandidates is how many places are quoted as possible causes.
const maxCandidates = 4

// candidates quotes the steps by which a server came to one of the two events of a violation. For a leader these are
// its election and its request, and for a command how the server stored it and how it committed it.
func (p *Program) candidates(run []simnet.Event, at int) []Quote {
	e := run[at]
	a, applies := e.Value.(figure2.Applied)
	if !applies {
		request := fmt.Sprintf("s%d sends %s as leader", e.Node, e.Name)
		return append(p.quoteWrites(run, last(writes(run, e.Node, at, isRole))), p.quote(request, e.Site)...)
	}
	stored := slices.DeleteFunc(writes(run, e.Node, at, isEntries), func(w write) bool {
		return holds(w.before.Items, a.Command) || !holds(w.after.Items, a.Command) || isRestore(run, w)
	})
	quotes := p.quoteWrites(run, slices.Concat(last(stored), last(writes(run, e.Node, at, named("commit")))))
	if len(quotes) > 0 {
		return quotes
	}
	for _, earlier := range slices.Backward(run[:at]) {
		switch earlier.Value.(type) {
		case figure2.AppendEntries, figure2.AppendEntriesReply, figure2.InstallSnapshot:
			if earlier.Node == e.Node && (earlier.Kind == simnet.Delivered || earlier.Kind == simnet.ReplyDelivered) {
				return p.quote(other(earlier), earlier.Site)
			}
		}
	}
	return nil
}
