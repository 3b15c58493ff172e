package gostate

import (
	"encoding/hex"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/prove/found"
	"github.com/mcheck/mcheck/internal/prove/infer"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/voting"
	"github.com/mcheck/mcheck/spec"
)

// The lemmas of the built-in models are found and confirmed. Their Go compiles in the model's package, has the value
// of each lemma in reachable and mutated states, and passes a sampled check with its declared reads.
func TestBuiltInModels(t *testing.T) {
	slowtest.Skip(t)
	for _, tt := range []struct {
		name  string
		full  bool
		model spec.Checkable
		// setUp is code that defines c and the arguments of the generated function.
		setUp string
	}{
		{"voting", false, voting.Config{
			Acceptors: spec.NewDomain[voting.Acceptor](3), Values: spec.NewDomain[voting.Value](2), Ballots: 2,
		}.Model(), `
			c := Config{Acceptors: spec.NewDomain[Acceptor](3), Values: spec.NewDomain[Value](2), Ballots: 2}
			acceptors, values, safeAt := c.Acceptors, c.Values, c.safeAt`},
		{"paxos", true, paxos.Config{
			Acceptors: spec.NewDomain[paxos.Acceptor](3), Values: spec.NewDomain[paxos.Value](2), Ballots: 2,
		}.Model(), `
			c := Config{Acceptors: spec.NewDomain[Acceptor](3), Values: spec.NewDomain[Value](2), Ballots: 2}
			acceptors, values, safeAt := c.Acceptors, c.Values, c.safe; _ = safeAt`},
		{"raft", true, raft.Config{Servers: spec.NewDomain[raft.Server](3), MaxTerm: 2}.Model(), `
			c := Config{Servers: spec.NewDomain[Server](3), MaxTerm: 2}
			servers := c.Servers`},
	} {
		t.Run(tt.name, func(t *testing.T) {
			if tt.full && os.Getenv("MCHECK_FULL") != "1" {
				t.Skip("set MCHECK_FULL=1")
			}
			g, err := New(t.Context(), tt.model.Untyped(), Options{})
			if err != nil {
				t.Fatal(err)
			}
			if tt.name == "raft" { // as on the command line; without it, the search chooses lemmas about more messages
				larger := raft.Config{Servers: spec.NewDomain[raft.Server](4), MaxTerm: 2}.Model()
				if err := g.SetLarger(t.Context(), larger.Untyped(), "--nodes 4"); err != nil {
					t.Fatal(err)
				}
			}
			result, err := g.Find(t.Context(), infer.Options{})
			if err != nil {
				t.Fatal(err)
			}
			if r := g.Report(result); r.Verdict != found.Proved {
				t.Fatalf("%s\n%s", r.Reason, r.Definitions())
			}
			source, err := g.Go(result.Lemmas, g.Properties, "// Generated.")
			if err != nil {
				t.Fatal(err)
			}
			for _, name := range g.Properties {
				tt.setUp += fmt.Sprintf("\n%s := invariant(c.Model(), %q)", functionParameter(name), name)
			}
			states, want := truthTable(t, g, result)
			path, dir := filepath.Join(t.TempDir(), "states"), "../../../../models/"+tt.name
			write(t, path, states)
			got := run(t, map[string]string{
				dir + "/zfound.go":       source.Text,
				dir + "/zwith.go":        fmt.Sprintf(withFound, tt.name, tt.setUp, source.Call),
				"testdata/print/main.go": fmt.Sprintf(printTruth, tt.name, len(g.Properties)),
			}, "./testdata/print", path)
			if got != want+"0 counterexamples\n" {
				t.Errorf("the generated code gives\n%s\nexpected\n%s", got, want)
			}
		})
	}
}

// truthTable returns encoded states and the values of the lemmas in them, one line for each state. Every lemma is
// false in some of them.
func truthTable(t *testing.T, g *Model, result *infer.Result) (states, values string) {
	t.Helper()
	r, all := rand.New(rand.NewPCG(1, 1)), g.starts
	for k, x := range result.Removes {
		if x == nil || result.Lemmas[k].Holds(g.Problem, x.From) {
			t.Fatalf("%q does not exclude its counterexample", g.Sentence(result.Lemmas[k]))
		}
		all = append(all, x.From)
	}
	for len(all) < 3000 {
		if s := g.mutate(all[len(all)-1-r.IntN(len(all))], r); s != nil {
			all = append(all, s)
		}
	}
	var encoded, table strings.Builder
	for _, s := range all {
		encoded.WriteString(hex.EncodeToString(g.in.Encode(nil, s.(*state).at)) + "\n")
		for _, l := range result.Lemmas {
			fmt.Fprint(&table, l.Holds(g.Problem, s), " ")
		}
		table.WriteString("\n")
	}
	return encoded.String(), table.String()
}

const withFound = `package %s

import (
	"unsafe"

	"github.com/mcheck/mcheck/spec"
)

func invariant(m spec.Model[State], name string) func(*State) error {
	for _, p := range m.Untyped().Properties {
		if p.Name == name {
			return func(s *State) error { return p.State(unsafe.Pointer(s)) }
		}
	}
	panic(name)
}

func WithFound() spec.Model[State] {
	%s
	m, found := c.Model(), %s
	m.Induction.Lemmas, m.Induction.Implies = found.Lemmas, found.Implies
	return m
}
`

const printTruth = `package main

import (
	"context"
	"encoding/hex"
	"fmt"
	"os"
	"strings"

	"github.com/mcheck/mcheck/internal/prove/induct"
	model "github.com/mcheck/mcheck/models/%s"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func main() {
	m := model.WithFound().Untyped()
	proof := must(m.CompileInduction())
	in := proof.Machine.NewInterpreter()
	for _, line := range strings.Fields(string(must(os.ReadFile(os.Args[1])))) {
		s := in.Decode(must(hex.DecodeString(line)))
		for _, l := range m.Induction.Lemmas[%d:] {
			holds := true
			for _, c := range l.Cases {
				holds = holds && c.Check(s) == nil
			}
			fmt.Print(holds, " ")
		}
		fmt.Println()
	}
	result := must(induct.Check(context.Background(), proof, induct.Options{Samples: 100}))
	fmt.Println(len(result.Counterexamples), "counterexamples")
}
`
