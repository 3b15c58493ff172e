package pbft

import (
	"fmt"
	"strings"

	"github.com/mcheck/mcheck/picture"
	"github.com/mcheck/mcheck/spec"
)

// describe returns the sentence of a step. An action named Fair takes the same steps as its namesake.
func describe(old, new *State, step spec.Step) string {
	args := step.Args()
	r, ok := args[0].(Replica)
	if !ok {
		return fmt.Sprintf("a client signs and sends request %v", args[0])
	}
	l := new.Replica.At(r)
	view := l.View
	if old.Replica.At(r).Waiting && l.Waiting { // only with the bug vote-after-view-change
		view--
	}
	switch strings.TrimPrefix(step.Action, "Fair") {
	case "PrePrepare":
		return fmt.Sprintf("%v, primary of view %d, pre-prepares %v", r, view, args[1])
	case "Prepare":
		return fmt.Sprintf("%v accepts %v as number %v in view %d and sends a prepare", r, args[2], args[1], view)
	case "Commit":
		return fmt.Sprintf("%v sends a commit for %s as number %v in view %d", r, args[2].(Request).text(), args[1], view)
	case "Execute":
		return fmt.Sprintf("%v executes %s as number %d", r, args[1].(Request).text(), l.Executed.Len())
	case "ViewChange":
		return fmt.Sprintf("%v sends a view-change for view %d", r, l.View)
	case "NewView":
		return fmt.Sprintf("%v starts view %d as its primary, with %s", r, l.View, args[1].(Orders).text())
	case "AcceptNewView":
		return fmt.Sprintf("%v enters view %d, with %s", r, l.View, args[1].(Orders).text())
	}
	return ""
}

func (x Request) text() string {
	if spec.None(x) {
		return "null"
	}
	return x.String()
}

func (o Orders) text() string {
	var names []string
	for x := range o.Values() {
		names = append(names, x.text())
	}
	if names == nil {
		return "no request carried over"
	}
	return strings.Join(names, ", ") + " carried over"
}

// picture shows, for each replica and sequence number, the request that it accepted in its latest view, the one for
// which it last sent a commit, and the one that it executed. The messages of faulty replicas are not state.
func (c Config) picture(s *State) (p picture.State) {
	for n := 1; n <= c.Seqs; n++ {
		for _, phase := range []string{"accept", "commit", "exec"} {
			if c.Seqs > 1 {
				phase = fmt.Sprint(phase, " ", n)
			}
			p.Columns = append(p.Columns, phase)
		}
	}
	for r := range c.replicas().All() {
		l := s.Replica.At(r)
		row := picture.Row{Name: r.String(), Role: "backup", Faulty: s.Faulty.Has(r)}
		if l.View < c.Views && r == s.primary(l.View) {
			row.Role = "primary"
		}
		if row.Faulty {
			row.Role, row.Badges = "Byzantine", c.primaryOf(s, r)
			p.Rows = append(p.Rows, row)
			continue
		}
		row.Badges = []string{fmt.Sprint("view ", l.View)}
		if l.Waiting {
			row.Role = "changing view"
		}
		for n := 1; n <= c.Seqs; n++ {
			executed := c.cell(func(_ View, x Request) bool { return n <= l.Executed.Len() && l.Executed.Get(n) == x })
			executed.Marked = executed.Text != ""
			row.Cells = append(row.Cells,
				c.cell(func(v View, x Request) bool { return accepted(s, r, v, n, x) }),
				c.cell(func(v View, x Request) bool { return s.Commit.at(v, n).For(x).Has(r) }), executed)
		}
		p.Rows = append(p.Rows, row)
	}
	return p
}

// primaryOf returns a badge for each view whose primary is r.
func (c Config) primaryOf(s *State, r Replica) (badges []string) {
	for v := range c.Views {
		if s.primary(v) == r {
			badges = append(badges, fmt.Sprint("primary of view ", v))
		}
	}
	return badges
}

// cell shows the requests that satisfy has in the latest view in which any does, coloured by request.
func (c Config) cell(has func(View, Request) bool) (cell picture.Cell) {
	for v := range c.Views {
		var names []string
		color := 0
		for x := range c.orderable() {
			if color++; has(v, x) {
				names = append(names, x.text())
				cell = picture.Cell{Text: strings.Join(names, ","), Color: color}
			}
		}
	}
	return cell
}
