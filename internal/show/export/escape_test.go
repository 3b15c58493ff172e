package export_test

import (
	"go/parser"
	"go/token"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/show/export"
	"github.com/mcheck/mcheck/models/raft"
)

// TestTextStaysText checks that names and messages can add no line, directive or control character to any format.
func TestTextStaysText(t *testing.T) {
	const text = "\x1b[2J\r\nforged \" \\n %%{init}%% %getenv(x) /' \\"
	c := found(t, &raft.Protocol, "double-vote")
	entry := *c.Entry
	entry.Name += text
	c.Entry, c.Behaviour.Property, c.Behaviour.Message = &entry, "!include"+text, text
	c.Behaviour.Trace[1].Label += text
	c.Behaviour.Trace[1].Node += text
	forbidden := map[string][]string{
		"mermaid":  {"%%{"},
		"plantuml": {"%getenv", "/'", `\n`, "\\\n", "  !include", `forged "`},
		"tla":      {`(s1)\x1b`},
	}
	for _, format := range export.Formats() {
		got := written(t, format, c)
		if safe.Text(got) != got || !strings.Contains(got, "forged") {
			t.Errorf("%s: the text is lost, or has control characters:\n%q", format, got)
		}
		for _, bad := range append(forbidden[format], "\nforged") {
			if strings.Contains(got, bad) {
				t.Errorf("%s contains %q:\n%s", format, bad, got)
			}
		}
	}
	if _, err := parser.ParseFile(token.NewFileSet(), "trace_test.go", written(t, "go", c), 0); err != nil {
		t.Error(err)
	}
}

// Two tildes are markup in PlantUML, so doubling one does not escape it.
func TestPlantUMLKeepsNegations(t *testing.T) {
	c := found(t, &raft.Protocol, "double-vote")
	c.Behaviour.Message = "~a or ~b"
	if got := written(t, "plantuml", c); !strings.Contains(got, "<U+007E>a or <U+007E>b") {
		t.Errorf("the negations are lost:\n%s", got)
	}
}
