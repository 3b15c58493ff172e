package report

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/model/builtin"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/models/crdt"
	"github.com/mcheck/mcheck/models/multipaxos"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/pbft"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/tla"
)

// answering is a module whose solver has a fixed answer.
type answering struct {
	spec.Checkable
	result *allsizes.Result
}

func (a answering) ProveAllSizes(context.Context, allsizes.Request) (*allsizes.Result, error) {
	return a.result, nil
}

// asIfSolved returns a document for which a solver has proved every invariant that the write-up cites, except in the
// undecided modules.
func asIfSolved(t *testing.T, e *catalog.Entry, flags map[string]string, undecided ...string) *document {
	t.Helper()
	e = new(builtin.Mark(*e))
	given, err := e.Parse(flags)
	if err != nil {
		t.Fatal(err)
	}
	d := &document{subject: Subject{Entry: e, Proof: &Proved{}}}
	if d.subject.Constants, err = e.Constants(given, ""); err != nil {
		t.Fatal(err)
	}
	if d.writeUp, err = proof.Open(e); err != nil {
		t.Fatal(err)
	}
	load := func(file string, _ tla.Options) (*catalog.Entry, error) {
		module := strings.TrimSuffix(file, ".tla")
		if !strings.HasSuffix(module, allsizes.Suffix) {
			return nil, errors.New("lemmas are not compared")
		}
		r := &allsizes.Result{Module: module, Verdict: allsizes.Proved, Sizes: allsizes.AllSizes, Lemmas: []string{"TypeOK"}}
		config, _ := fs.ReadFile(e.Sources, module+".cfg") // without one, there is no scope
		if m := regexp.MustCompile(`Scope: (.*(?:\n\\\* [^@].*)*)`).FindSubmatch(config); m != nil {
			r.Scope = strings.ReplaceAll(string(m[1]), "\n\\*", "")
		}
		if slices.Contains(undecided, module) {
			r.Verdict = allsizes.Unknown
		}
		for _, s := range d.writeUp.AllSizes() {
			for _, cited := range s.AllSizes {
				if name, own := strings.CutPrefix(cited, module+"!"); own {
					r.Properties = append(r.Properties, name)
				}
			}
		}
		build := func(catalog.Constants) (spec.Checkable, error) { return answering{result: r}, nil }
		return &catalog.Entry{Sources: &tlafiles.Files{}, New: build}, nil
	}
	if err := d.subject.Proof.ProveAllSizes(t.Context(), e, load); err != nil {
		t.Fatal(err)
	}
	return d
}

func supportOf(d *document, theorem string) string {
	var words strings.Builder
	for _, claim := range d.writeUp.Claims {
		if claim.Name == theorem {
			text, _ := d.support(claim)
			for _, span := range text {
				words.WriteString(span.Text)
			}
		}
	}
	return words.String()
}

func TestTheoremsAreProvedOnlyAsAWhole(t *testing.T) {
	const (
		none  = "Argued only; its checks were not run"
		part  = none + ". A part is proved for all sizes"
		whole = "Proved for all sizes"
	)
	for _, c := range []struct {
		entry         *catalog.Entry
		flags         map[string]string
		theorem, want string
	}{
		{&crdt.Protocol, map[string]string{"type": "rga"}, "Theorem 9", none},
		{&crdt.Protocol, nil, "Theorem 9", part},
		{&pbft.Protocol, nil, "Theorem 9", "Proved for the voting rules, for all sizes"},
		{&raft.Protocol, nil, "Theorem 3", whole},
		{&raft.Protocol, map[string]string{"timers": "settling"}, "Theorem 3", none},
		{&raft.Protocol, nil, "Theorem 4", part},
		{&paxos.Protocol, nil, "Theorem 6", part},
		{&paxos.Protocol, nil, "Theorem 11", whole},
		{&multipaxos.Protocol, nil, "Theorem 6", whole},
		{&twopc.Protocol, map[string]string{"recovery": "true"}, "Theorem 8", part},
		{&twopc.Protocol, nil, "Theorem 8", none + ". A part is proved with Recovery = TRUE, for all sizes"},
	} {
		got := supportOf(asIfSolved(t, c.entry, c.flags), c.theorem)
		if label, _, _ := strings.Cut(got, ":"); label != c.want {
			t.Errorf("%s %v, %s: got %q, want %q", c.entry.Name, c.flags, c.theorem, got, c.want)
		}
	}
}

// With one sequence number, there is no gap for a null request to fill.
func TestVacuousTheoremIsNotChecked(t *testing.T) {
	opts := proof.Options{Quick: true, Obligations: []string{"NullFillsGap", "NullExecuted", "Agreement", "Adopted"}}
	result, err := proof.Check(t.Context(), &pbft.Protocol, opts)
	if err != nil {
		t.Fatal(err)
	}
	d := asIfSolved(t, &pbft.Protocol, nil)
	d.subject.Proof = &Proved{Result: result}
	for theorem, want := range map[string]string{"Theorem 9": "Checked", "Theorem 11": "Argued only; it may be vacuous"} {
		if got := supportOf(d, theorem); !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %q, want %q", theorem, got, want)
		}
	}
}

func TestReportSaysWhatASolverWouldAdd(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	d := asIfSolved(t, &twopc.Protocol, nil)
	if err := d.subject.Proof.ProveVariant(t.Context(), d.subject.Entry, d.subject.Constants, tla.Load); err != nil {
		t.Fatal(err)
	}
	module, err := tla.Load("TwoPhaseProof.tla", tla.Options{FS: twopc.Protocol.Module().Files})
	if err != nil {
		t.Fatal(err)
	}
	if s := Solve(t.Context(), module); s != nil {
		t.Errorf("Solve returns %q, want nil", s.Line())
	}
	for _, said := range []string{d.subject.Proof.Unsolved(), fmt.Sprint(d.solved()), NoSolver().Line()} {
		if !strings.Contains(said, "install z3") {
			t.Errorf("got %q, want the advice to install a solver", said)
		}
	}
}

func TestReportSaysThatTheSolverDidNotFinish(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	d := asIfSolved(t, &twopc.Protocol, nil)
	p := d.subject.Proof
	want := func(start string) {
		t.Helper()
		if said := fmt.Sprint(d.solved()); !strings.Contains(said, start) || !strings.Contains(said, "did not finish") {
			t.Errorf("got %q, want %q and the reason", said, start)
		}
	}
	if why := whyUnsolved(ctx, p.grant.Solved(), nil); why != "" {
		t.Errorf("got %q for finished proofs", why)
	}
	*p = *asIfSolved(t, &twopc.Protocol, nil, "TwoPhaseRecoveryProof").subject.Proof
	p.unsolved = whyUnsolved(ctx, p.grant.Solved(), nil)
	want("incomplete: in module TwoPhaseRecoveryProof")

	*p = Proved{}
	stopped := func(string, tla.Options) (*catalog.Entry, error) { return nil, ctx.Err() }
	if p.ProveVariant(ctx, d.subject.Entry, d.subject.Constants, stopped) == nil {
		t.Error("no error from a stopped proof")
	}
	want("Nothing is marked")
}
