package export

import (
	"fmt"
	"io"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/show/display"
)

// Counterexample is what is written: a violation, or the way to a witness.
type Counterexample struct {
	// Name is a word for it: of the TLA+ module.
	Name      string
	Entry     *catalog.Entry
	Constants catalog.Constants
	Machine   *machine.Machine // without reductions
	Behaviour *explorer.Behaviour
	// Blind says not to tell which bug is built in.
	Blind bool
}

// writer is one way of writing a counterexample.
type writer struct {
	name  string
	write func(*Counterexample) (string, error)
}

var writers = []writer{
	{"itf", itf},
	{"tla", tla},
	{"mermaid", mermaid},
	{"plantuml", plantUML},
	{"shiviz", shiViz},
	{"go", goTest},
	{"schedule", schedule},
}

// Formats lists the names of the formats.
func Formats() (names []string) {
	for _, f := range writers {
		names = append(names, f.name)
	}
	return names
}

// Write writes a counterexample in the format with the given name.
func Write(w io.Writer, name string, c *Counterexample) error {
	for _, f := range writers {
		if f.name != name {
			continue
		}
		text, err := f.write(c)
		if err != nil {
			return fmt.Errorf("format %s: %w", name, err)
		}
		_, err = io.WriteString(w, text)
		return err
	}
	return fmt.Errorf("unknown format %q; expected one of %s", name, strings.Join(Formats(), ", "))
}

// title says in a line of what this is a counterexample.
func (c *Counterexample) title() string {
	run := display.Run{Result: &explorer.Result{Model: c.Entry.Name}, Constants: display.Constants(c.Entry, c.Constants)}
	if !c.Blind {
		run.Bug = c.Constants.Bug
	}
	return display.FullTitle(run)
}

// shows says in a line what is wrong, or what was to be shown.
func (c *Counterexample) shows() string {
	return display.Headline(c.Behaviour) + ": " + c.Behaviour.Message
}

// loop returns the position of the state that the behaviour returns to for ever, -1 if
// it does not.
func (c *Counterexample) loop() int {
	if c.Behaviour.Lasso == nil {
		return -1
	}
	return c.Behaviour.Lasso.Loop
}

// back names the step that closes the loop.
func (c *Counterexample) back() string {
	if b := c.Behaviour.Lasso.Back; b != nil {
		return b.Name()
	}
	return explorer.Stutters
}

// variables returns the state's variables; a state that is no record is one variable.
func variables(state machine.Value) []machine.Field {
	if state.Kind == machine.RecordValue {
		return state.Fields
	}
	return []machine.Field{{Name: "state", Value: state}}
}

// printer puts lines together.
type printer struct{ strings.Builder }

func (p *printer) linef(format string, args ...any) { fmt.Fprintf(p, format+"\n", args...) }
