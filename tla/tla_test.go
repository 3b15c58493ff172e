package tla_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/tla"
)

const mutex = "../examples/tla/Mutex.tla"

func ExampleModel() {
	model, err := tla.Model("../examples/tla/Mutex.tla", tla.Options{})
	if err != nil {
		fmt.Println(err)
		return
	}
	result, err := explorer.Check(context.Background(), model, explorer.CheckOptions{})
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(result.Verdict, result.Distinct)
	// Output: holds 7
}

func TestChecktest(t *testing.T) {
	racy, err := tla.Model(mutex, tla.Options{Config: "../examples/tla/Racy.cfg"})
	if err != nil {
		t.Fatal(err)
	}
	if r := checktest.Refute(t, racy, "Exclusion"); len(r.Violation().Trace) != 5 { // two clients take two steps each
		t.Errorf("got a trace of %d states, expected 5", len(r.Violation().Trace))
	}
	entry, err := tla.Load(mutex, tla.Options{})
	if err != nil {
		t.Fatal(err)
	}
	checktest.Follow(t, *entry, `{"event": "Test", "node": "c3"}`+"\n"+`{"event": "Enter", "node": "c3"}`)
}

// A program can embed a module as one of its models. It then reads no files, and verifies its own reports.
func TestEmbeddedModule(t *testing.T) {
	slowtest.Skip(t)
	config := strings.Split("INIT Init NEXT Next INVARIANT TypeOK", "")
	files := fstest.MapFS{
		"specs/Bit.tla": {Data: []byte("\\* caf\xe9\n---- MODULE Bit ----\nVARIABLE x\nInit == x = TRUE\n" +
			"Next == x' = ~x\nTypeOK == x \\in BOOLEAN\n====\n")},
		"specs/Bit.cfg": {Data: []byte("\xff\xfe" + strings.Join(config, "\x00") + "\x00")}, // UTF-16
	}
	entry, err := tla.Load("specs/Bit.tla", tla.Options{FS: files})
	if err != nil {
		t.Fatal(err)
	}
	embedding, dir := &cli.Program{Models: []catalog.Entry{*entry}}, t.TempDir()
	for _, c := range []struct {
		program *cli.Program
		args    []string
		want    string
	}{
		{embedding, nil, "2 distinct states"},
		{embedding, []string{"report", "--short", "--out", dir}, "HOLDS"},
		{embedding, []string{"verify", dir}, "sources of the model: unchanged"},
		{&cli.Program{TLA: tla.Load}, []string{"verify", dir}, "taken from the report"}, // the file is not UTF-8
	} {
		var out strings.Builder
		status := c.program.Run(t.Context(), append([]string{"bit"}, c.args...), nil, &out, &out)
		if status != 0 || !strings.Contains(out.String(), c.want) {
			t.Errorf("%q: got status %d and\n%s\nexpected 0 and %q", c.args, status, &out, c.want)
		}
	}
}
