package gostate

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/prove/found"
	"github.com/mcheck/mcheck/internal/prove/infer"
	"github.com/mcheck/mcheck/internal/prove/infer/gostate/testdata/shapes"
	"github.com/mcheck/mcheck/tla"
)

// everyLemma returns the model of all shapes, with lemmas that have each predicate in both polarities and under each
// quantifier.
func everyLemma(t *testing.T) (*Model, []infer.Lemma) {
	t.Helper()
	g, err := prepare(t.Context(), shapes.Model().Untyped(), nil, Options{})
	if err != nil {
		t.Fatal(err)
	}
	var lemmas []infer.Lemma
	for k, p := range g.Problem.Predicates {
		n := len(p.Params)
		x := []infer.Literal{{Pred: k, Args: []int{0, 1, 2, 3}[:n]}}
		lemmas = append(lemmas, infer.Lemma{Vars: p.Params, Universal: n, If: x},
			infer.Lemma{Vars: p.Params, Universal: n, Then: x})
		kind := []infer.Kind{infer.Exists, infer.Forall, infer.Majority}[k%3]
		if n > 0 && (kind != infer.Majority || g.Problem.Sorts[p.Params[n-1]].Majorities) {
			bound := []infer.Literal{{Kind: kind, Not: k%2 == 0, Var: n - 1, Body: x}}
			lemmas = append(lemmas, infer.Lemma{Vars: p.Params, Universal: n - 1, Then: bound})
		}
		if n > 1 && p.Params[0] == p.Params[1] {
			compared := infer.Literal{Kind: infer.Equal, Not: k%2 == 0, Args: []int{0, 1}}
			lemmas = append(lemmas, infer.Lemma{Vars: p.Params, Universal: n, If: x, Then: []infer.Literal{compared}})
		}
	}
	return g, lemmas
}

func TestPredicates(t *testing.T) {
	g, _ := everyLemma(t)
	var phrases []string
	for k, p := range g.Problem.Predicates {
		phrases = append(phrases, g.Phrase(k, []string{"a", "b", "c", "d"}[:len(p.Params)], false))
	}
	for _, want := range []string{
		"flag is true", `nodes[a].color = "red"`, "nodes[a].peer = b", "nodes[a].peer is nil", "nodes[a].round >= b",
		"nodes[a].round >= nodes[b].round", "c is in nodes[a].heard[b]", "nodes[a].heard[b] is a majority",
		"Len(nodes[a].log) = b", "nodes[a].log[b] = c", "lists[a][b] is true", "queue[a] = b", "a is in bits",
		"set contains [n: a]", `sent contains [type: "ask", from: a, to: b, round: c]`, "Quiet(a, b) holds",
		`flight contains [type: "ask", from: a, to: b, round: c] more than once`,
		`a and the peers for which sent contains [type: "ask", from: peer, to: a, round: b] are a majority`,
	} {
		if !slices.Contains(phrases, want) {
			t.Errorf("no predicate says %q", want)
		}
	}
}

// The checker's form of a lemma and the search's must agree, also on mutated states, which must be well formed.
func TestCompiledLemmas(t *testing.T) {
	g, lemmas := everyLemma(t)
	r, states := rand.New(rand.NewPCG(1, 1)), slices.Clone(g.Problem.Initial[:10])
	for s := states[0]; len(states) < 30; states = append(states, s) {
		for range 10 {
			before, from := g.key(s), s
			if s = g.mutate(from, r); s == nil || g.key(from) != before {
				t.Fatalf("a mutation failed or changed its argument: %v", view(from))
			}
		}
	}
	for _, l := range lemmas {
		check := g.compile("L", l, false).Cases[0].Check
		for _, s := range states {
			if (check(s.(*state).at) == nil) != l.Holds(g.Problem, s) {
				t.Fatalf("they disagree on %q in %v", g.Sentence(l), view(s))
			}
		}
	}
}

func TestTLAResolves(t *testing.T) {
	g, lemmas := everyLemma(t)
	report := g.Report(&infer.Result{Outcome: infer.Found, Lemmas: lemmas})
	dir := t.TempDir()
	write(t, filepath.Join(dir, "M.cfg"), "INIT Fine NEXT Fine")
	write(t, filepath.Join(dir, "M.tla"), `---- MODULE M ----
EXTENDS Integers, Sequences, FiniteSets
VARIABLES nodes, flag, count, bits, lists, queue, set, sent, flight
Node == {"n"}  Round == 0..1  Number == 0..1  Nil == "nil"  Fine == TRUE  Quiet(n, r) == TRUE
`+report.Definitions()+"====\n")
	if _, err := tla.Load(filepath.Join(dir, "M.tla"), tla.Options{}); err != nil {
		t.Error(err)
	}
}

func write(t *testing.T, path, text string) {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

// run runs a package of this module as if it had the given files, and returns its output.
func run(t *testing.T, files map[string]string, args ...string) string {
	t.Helper()
	dir, replace := t.TempDir(), map[string]string{}
	for path, text := range files {
		path, err := filepath.Abs(path)
		if err != nil {
			t.Fatal(err)
		}
		replace[path] = filepath.Join(dir, fmt.Sprint(len(replace), ".go"))
		write(t, replace[path], text)
	}
	overlay, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(dir, "overlay.json"), string(overlay))
	args = append([]string{"run", "-overlay", filepath.Join(dir, "overlay.json")}, args...)
	var stderr strings.Builder
	cmd := exec.CommandContext(t.Context(), "go", args...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%v\n%.3000s\n%.3000s", err, &stderr, out)
	}
	return string(out)
}

// The generated Go must compile, and be false in the same states and for the same elements as the lemma.
func TestGoMeansTheSame(t *testing.T) {
	slowtest.Skip(t)
	g, lemmas := everyLemma(t)
	source, err := g.Go(lemmas, nil, "// Generated.")
	if err != nil {
		t.Fatal(err)
	}
	got := strings.Split(run(t, map[string]string{
		"testdata/shapes/lemmas.go": source.Text + "\nvar nodes, quiet = Nodes, Quiet\nvar Found = " + source.Call + "\n",
		"testdata/print/main.go": `package main
import ("os"; "github.com/mcheck/mcheck/internal/prove/infer/gostate/testdata/shapes")
func main() { shapes.Print(os.Stdout, shapes.Found) }`,
	}, "./testdata/print"), "\n")
	for k, name := range g.Names(lemmas) {
		l := lemmas[k]
		for i, s := range g.Problem.Initial {
			want := name + " <nil>"
			if witness := l.Witness(g.Problem, s); witness != nil {
				want = name + " " + name + " is false"
				for v, e := range witness {
					of := g.sorts[l.Vars[v]]
					var value any = of.low + int64(e)
					if !of.ordered {
						value = codec.IndexOf(of.typ, e+1).Interface()
					}
					want += fmt.Sprintf("%s %s = %v", []string{" for", ","}[min(v, 1)], found.Variables(g.Problem, l)[v], value)
				}
			}
			if line := got[k*len(g.Problem.Initial)+i]; line != want {
				t.Fatalf("%s: got %q; expected %q in %v", g.Sentence(l), line, want, view(s))
			}
		}
	}
}
