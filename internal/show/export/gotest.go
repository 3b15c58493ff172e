package export

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/model/entries"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/show/display"
)

// goTest writes a test in Go that takes the steps of the trace on the model, and
// demands what they change and that the last one violates the property, or shows it.
func goTest(c *Counterexample) (string, error) {
	switch {
	case tlafiles.Of(c.Entry) != nil:
		return "", fmt.Errorf("%s is a TLA+ module, and a Go test needs a Go model", c.Entry.Name)
	case c.Entry.Symbol == "":
		return "", fmt.Errorf("model %s does not set Entry.Symbol, which a Go test needs to import it", c.Entry.Name)
	case c.Blind && c.Constants.Bug != "":
		return "", fmt.Errorf("a Go test must name the bug, so it cannot be exported with --blind")
	case c.Behaviour.Lasso != nil:
		return "", fmt.Errorf("%s has an infinite counterexample, which a test cannot replay", c.Behaviour.Property)
	case len(c.Behaviour.Trace) == 1 && c.Behaviour.Kind == explorer.Reached:
		return "", fmt.Errorf("%s holds in an initial state, so there are no steps to replay", c.Behaviour.Property)
	}
	dot := strings.LastIndex(c.Entry.Symbol, ".")
	location, symbol := c.Entry.Symbol[:dot], path.Base(c.Entry.Symbol)
	imports := []string{"github.com/mcheck/mcheck/checktest", location}
	slices.Sort(imports)
	p := &printer{}
	p.linef("package trace_test\n")
	p.linef("import (\n\t\"testing\"\n\n\t%q\n\t%q\n)\n", imports[0], imports[1])
	p.linef("// TestTrace replays a trace that mcheck found in")
	for _, line := range comment(c.title()+".", c.shows()+".") {
		p.linef("// %s", line)
	}
	p.linef("func TestTrace(t *testing.T) {")
	p.linef("\tconstants, err := %s.Constants(map[string]int{%s}, %q)", symbol, c.values(), c.Constants.Bug)
	p.linef("\tif err != nil {\n\t\tt.Fatal(err)\n\t}")
	p.linef("\tmodel, err := %s.New(constants)", symbol)
	p.linef("\tif err != nil {\n\t\tt.Fatal(err)\n\t}")
	trace := c.Behaviour.Trace
	if len(trace) == 1 { // an initial state is wrong
		p.linef("\tchecktest.Refute(t, model, %q)\n}", c.Behaviour.Property)
		return p.String(), nil
	}
	p.linef("\tchecktest.Replay(t, model, []checktest.Step{")
	for k := 1; k < len(trace); k++ {
		p.linef("\t\t{")
		p.row(c, k, &trace[k-1], &trace[k])
		p.linef("\t\t},")
	}
	p.linef("\t})\n}")
	return p.String(), nil
}

// row writes the row of a step.
func (p *printer) row(c *Counterexample, k int, before, s *explorer.Step) {
	p.linef("\t\t\tLabel: %q,", s.Label)
	p.linef("\t\t\tChanges: []string{")
	for _, change := range display.Changes(before.State.Plain(), s.State.Plain()) {
		p.linef("\t\t\t\t%q,", change.String())
	}
	p.linef("\t\t\t},")
	switch last := k == len(c.Behaviour.Trace)-1; {
	case last && c.Behaviour.Hang != "": // some steps are still possible, so the test only replays the run
	case last && c.Behaviour.Kind == explorer.Deadlock:
		p.linef("\t\t\tDeadlock: true,")
	case last && c.Behaviour.Kind == explorer.Reached:
		p.linef("\t\t\tShows: %q,", c.Behaviour.Property)
	case last:
		p.linef("\t\t\tViolates: %q,", c.Behaviour.Property)
	}
}

// values writes the constants as the elements of a map.
func (c *Counterexample) values() string {
	var pairs []string
	for _, p := range entries.Stated(c.Entry, c.Constants) {
		pairs = append(pairs, fmt.Sprintf("%q: %d", p.Name, c.Constants.Int(p.Name)))
	}
	return strings.Join(pairs, ", ")
}

// comment breaks paragraphs into lines.
func comment(paragraphs ...string) (lines []string) {
	const width = 80
	for _, text := range paragraphs {
		line := ""
		for _, word := range strings.Fields(display.OneLine(text)) {
			if line != "" && len(line)+1+len(word) > width {
				lines = append(lines, line)
				line = ""
			}
			line = strings.TrimSpace(line + " " + word)
		}
		lines = append(lines, line)
	}
	return lines
}
