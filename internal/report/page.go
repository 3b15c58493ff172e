package report

import (
	_ "embed"
	"fmt"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/doc"
	"github.com/mcheck/mcheck/internal/show/look"
)

//go:embed page.html
var frame string

// traceSection is the section in which the page shows the trace to step through, in place of its text.
const traceSection = "trace"

// shownStep is a step as the page shows it.
type shownStep struct {
	Title, Rule, Node string
	Sentence          string
	Changes           []string
	Nodes             []string // heads of the columns
	Rows              []row
	// Abstract says what the step is to the abstract model of a refinement.
	Abstract        string
	AbstractChanges []string
	Note, Wrong     string
}

// row is a variable of the nodes, with the value that each has; or one of the whole
// system, with one value.
type row struct {
	Name  string
	Cells []cell
	Wide  bool
}

type cell struct {
	Value   string
	Changed bool
}

// page writes the document as one page that needs no network.
func (d *document) page() []byte {
	h, title := &htmlWriter{}, doc.Plain(d.Title).HTML()
	h.WriteString("<h1>" + title + "</h1>\n")
	for _, line := range d.Byline() {
		h.WriteString(`<p class="byline">` + line.HTML() + "</p>\n")
	}
	for _, s := range d.Sections {
		d.section(h, s)
	}
	return []byte(strings.NewReplacer("{{look}}", look.CSS, "{{title}}", title, "{{main}}", h.String()).Replace(frame))
}

func (d *document) section(h *htmlWriter, s doc.Section) {
	h.addf("<section id=\"%s\">\n", s.ID)
	if s.Detail {
		h.addf("<details><summary><h2>%s</h2></summary>\n", s.Title)
	} else {
		h.addf("<h2>%s</h2>\n", s.Title)
	}
	if s.ID == traceSection {
		h.WriteString(doc.HTML(s.Blocks[:len(s.Blocks)-1]))
		h.steps(d.steps())
	} else {
		h.WriteString(doc.HTML(s.Blocks))
	}
	if s.Detail {
		h.addf("</details>\n")
	}
	h.addf("</section>\n")
}

func (d *document) steps() (out []shownStep) {
	if d.stepped.Behaviour == nil { // as in the report of a lab, which has only one run
		d.stepped.Behaviour = d.violation
	}
	v := d.stepped.Behaviour
	if v == nil {
		return nil
	}
	trace := v.Trace
	for k := range trace {
		s := shownStep{Title: trace[k].Name(), Rule: trace[k].Rule, Node: trace[k].Node, Note: trace[k].Note}
		if s.Sentence = trace[k].Sentence; k == 0 {
			s.Title = "initial state"
		} else {
			s.Changes = changes(trace[k-1].State, trace[k].State)
		}
		s.Nodes, s.Rows = columns(trace, k)
		title, changes := display.Abstract(v, k)
		s.Abstract, s.AbstractChanges = title, inWords(changes)
		if k > 0 && k == d.stepped.options.Faulty {
			s.Wrong = "This is the faulty step."
		}
		out = append(out, s)
	}
	if !hasVerdict(v) {
		return out
	}
	return d.closed(out)
}

// closed says in the last step what is wrong. A lasso ends with a step back.
func (d *document) closed(steps []shownStep) []shownStep {
	v := d.stepped.Behaviour
	last := &steps[len(steps)-1]
	if l := v.Lasso; l != nil && l.Back != nil {
		steps[l.Loop].Note = strings.TrimSpace("The loop starts here: " + display.Repeats(v) + ". " + steps[l.Loop].Note)
		back := shownStep{
			Title: fmt.Sprintf("%s: back to state %d", l.Back.Name(), l.Loop),
			Rule:  l.Back.Rule, Node: l.Back.Node, Note: l.Back.Note,
		}
		if l.Raised > 0 {
			back.Note = strings.TrimPrefix(back.Note+"; "+display.Growth(l), "; ")
		}
		before := v.Trace[len(v.Trace)-1]
		back.Changes = changes(before.State, l.Back.State)
		back.Nodes, back.Rows = columns([]explorer.Step{before, *l.Back}, 1)
		steps = append(steps, back)
		last = &steps[len(steps)-1]
	} else if l != nil {
		last.Note = "The system stays in this state forever."
	}
	last.Wrong = strings.TrimSpace(last.Wrong + " " + display.Headline(v) + ": " + d.plain(v).Message)
	return steps
}

// columns lays the state after step k out with a column for each node: the domain of
// the first function. A value that the step has changed is marked.
func columns(trace []explorer.Step, k int) (nodes []string, rows []row) {
	state, before := trace[k].State, trace[max(0, k-1)].State
	for _, f := range state.Fields {
		if f.Value.Kind == machine.FunctionValue && len(f.Value.Fields) > 0 {
			for _, e := range f.Value.Fields {
				nodes = append(nodes, e.Name)
			}
			break
		}
	}
	for i, f := range state.Fields {
		old := f.Value
		if i < len(before.Fields) {
			old = before.Fields[i].Value
		}
		rows = append(rows, rowsOf(f.Name, f.Value, old, nodes)...)
	}
	return nodes, rows
}

func rowsOf(name string, value, old machine.Value, nodes []string) []row {
	if value.Kind != machine.FunctionValue || !over(value, nodes) || !over(old, nodes) {
		return []row{{Name: name, Cells: []cell{cellOf(value, old)}, Wide: true}}
	}
	if value.Fields[0].Value.Kind != machine.RecordValue {
		r := row{Name: name}
		for k, e := range value.Fields {
			r.Cells = append(r.Cells, cellOf(e.Value, old.Fields[k].Value))
		}
		return []row{r}
	}
	var rows []row
	for i, f := range value.Fields[0].Value.Fields {
		r := row{Name: f.Name}
		for k, e := range value.Fields {
			r.Cells = append(r.Cells, cellOf(e.Value.Fields[i].Value, old.Fields[k].Value.Fields[i].Value))
		}
		rows = append(rows, r)
	}
	return rows
}

// over reports whether a value is a function over the nodes.
func over(value machine.Value, nodes []string) bool {
	if len(value.Fields) != len(nodes) || len(nodes) == 0 {
		return false
	}
	for k, f := range value.Fields {
		if f.Name != nodes[k] {
			return false
		}
	}
	return true
}

func cellOf(value, old machine.Value) cell {
	return cell{Value: value.String(), Changed: !value.Equal(old)}
}

func changes(from, to machine.Value) []string {
	if out := inWords(display.Changes(from, to)); out != nil {
		return out
	}
	return []string{"nothing"}
}

func inWords(changes []display.Change) (out []string) {
	for _, c := range changes {
		out = append(out, c.String())
	}
	return out
}
