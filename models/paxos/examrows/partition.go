package examrows

// This file divides the rows into periods, between which the network is cut or healed. An acceptor may have a row in
// each period.

import (
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/exercise/partition"
	"github.com/mcheck/mcheck/internal/exercise/rowtext"
	"github.com/mcheck/mcheck/internal/exercise/story"
	"github.com/mcheck/mcheck/spec"
)

// timeline has the changes of the network, and where each event is written. Period k follows k changes.
type timeline struct {
	changes []partition.Change
	cuts    []partition.Partition // by period, in the model's names
	origins [][]rowtext.Line      // by row and event
}

func (t *timeline) period(line rowtext.Line) (k int) {
	for k < len(t.changes) && t.changes[k].Precedes(line) {
		k++
	}
	return k
}

// checkRows rejects two rows of one acceptor in one period.
func (t *timeline) checkRows(sheet *rowtext.Sheet) error {
	for k := range len(t.changes) + 1 {
		part := *sheet
		part.Lines = slices.DeleteFunc(slices.Clone(sheet.Lines), func(l rowtext.Line) bool { return t.period(l) != k })
		if _, err := part.Rows(); err != nil {
			return err
		}
	}
	return nil
}

// extendRow appends the events of a line to the row of its acceptor.
func (x *exercise) extendRow(line rowtext.Line, events []event) {
	row := rowtext.Find(x.names.acceptors, line.Name)
	if row < 0 {
		row = len(x.rows)
		x.names.acceptors = append(x.names.acceptors, line.Name)
		x.rows = append(x.rows, nil)
		x.origins = append(x.origins, nil)
	}
	x.rows[row] = append(x.rows[row], events...)
	x.origins[row] = append(x.origins[row], slices.Repeat([]rowtext.Line{line}, len(events))...)
}

// learnSides adds the acceptors and the proposals that only a partition names.
func (x *exercise) learnSides() {
	for _, c := range x.changes {
		for _, name := range c.Names() {
			if number, ok := strings.CutPrefix(name, partition.Proposer); ok {
				x.names.addNumber(number)
			} else if len(x.rows) == 0 || rowtext.Alike(name, x.names.acceptors[0]) {
				x.extendRow(rowtext.Line{Name: name}, nil)
			}
		}
	}
}

// readSides reads the partitions, once the names are complete. It returns notes on where proposers were placed.
func (x *exercise) readSides(constants map[string]int) (notes []string, err error) {
	x.cuts = []partition.Partition{{}}
	acceptors, inModel := x.names.acceptors[:constants["acceptors"]], map[string]string{}
	for k, name := range acceptors {
		inModel[name] = acceptorName(k)
	}
	var proposers []string
	for ballot, number := range x.names.numbers[:min(constants["ballots"], len(x.names.numbers))] {
		proposers = append(proposers, partition.Proposer+number)
		inModel[proposers[ballot]] = proposerName(ballot)
	}
	for _, c := range x.changes {
		cut, err := c.Read(acceptors, proposers)
		if err == nil {
			err = c.Locate(cut.NeedsTwoWays())
		}
		if err != nil {
			return nil, err
		}
		x.cuts = append(x.cuts, cut.Renamed(func(name string) string { return inModel[name] }))
	}
	return x.placeProposers(len(proposers)), nil
}

// placeProposers gives a side to each proposer that a partition does not name. Proposal 3.1 is made by server 1, so it
// is beside the other proposals of that server, and beside the acceptor with that number. Any other proposer is on the
// side of the first row that it reaches.
func (x *exercise) placeProposers(ballots int) (notes []string) {
	for ballot, number := range x.names.numbers[:ballots] {
		row := x.names.host(number)
		for _, cut := range x.cuts {
			x.pinBesideSiblings(cut, ballot)
			if row < 0 || cut.Sides == nil || cut.Side(proposerName(ballot)) > 0 {
				continue
			}
			cut.Pin(proposerName(ballot), acceptorName(row))
			notes = append(notes, "proposal "+number+" is made by "+x.names.acceptors[row]+", and is on its side")
		}
	}
	for row, events := range x.rows {
		for k, e := range events {
			if m := x.link(row, k); e.kind != reboot {
				cut := x.cuts[x.period(x.origins[row][k])]
				cut.Pin(m.From, m.To)
				for ballot := range ballots {
					x.pinBesideSiblings(cut, ballot)
				}
			}
		}
	}
	return slices.Compact(notes)
}

// pinBesideSiblings puts a proposal on the side of another one of its server, if that has a side.
func (x *exercise) pinBesideSiblings(cut partition.Partition, ballot int) {
	own, named := serverOf(x.names.numbers[ballot])
	for other, number := range x.names.numbers {
		if server, ok := serverOf(number); named && ok && server == own {
			cut.Pin(proposerName(ballot), proposerName(other))
		}
	}
}

// serverOf returns the 1 of proposal 3.1. It reports false for a number without a server.
func serverOf(number string) (server int, ok bool) {
	_, server = parts(number)
	return server, strings.Contains(number, ".")
}

// numberedAcceptor matches a name such as S1. Its first group is set for A1 and "Acceptor 1", which only accept.
var numberedAcceptor = rowtext.Pattern(`(?i)^(?:(a|acceptor)|\D*?)[ _]?(\d+)$`)

// host returns the acceptor that is also the server of a proposal, or -1.
func (n *names) host(number string) int {
	server, ok := serverOf(number)
	return slices.IndexFunc(n.acceptors, func(name string) bool {
		m := numberedAcceptor().FindStringSubmatch(name)
		return ok && m != nil && m[1] == "" && m[2] == strconv.Itoa(server)
	})
}

func proposerName(ballot int) string { return partition.Proposer + strconv.Itoa(ballot) }

// link returns the sender and the receiver of an event. A reboot has neither.
func (x *exercise) link(row, k int) spec.Envelope {
	e := x.rows[row][k]
	if e.kind == reboot {
		return spec.Envelope{}
	}
	return spec.Envelope{From: proposerName(x.names.ballot(e.number)), To: acceptorName(row)}
}

// due returns the events that a row still has in the current period.
func (s *search) due(p *progress, row int) []event {
	end := p.done[row]
	for end < len(s.x.rows[row]) && s.x.period(s.x.origins[row][end]) == p.period {
		end++
	}
	return s.x.rows[row][p.done[row]:end]
}

// severed says why the partition keeps the next event from a row, or returns "".
func (s *search) severed(p *progress, row int) string {
	if cut, m := s.x.cuts[p.period], s.x.link(row, p.done[row]); cut.Blocks(m) {
		return cut.Obstacle(m) + ", since it is on another side"
	}
	return ""
}

// change returns the progress at the start of the next period.
func (s *search) change(p progress) progress {
	p.way = p.way.With(story.Event{After: p.way.End(), Cut: &s.x.cuts[p.period+1], Line: s.x.changes[p.period].Line})
	p.period++
	return p
}
