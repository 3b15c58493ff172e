package proof_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/prove/proof"
)

// writeUp uses ' for the backquote.
var writeUp = strings.ReplaceAll(`# Counter

It *counts*.

- [Sketch](#proof-sketch)

## Proof sketch

Before.

![The caption](img/c.svg)

After.

## Bounds

### Theorem 1 (Bounded)

For all n:

- (a) x is
  small.

CHECKED: 'Three'

- **⟨1⟩1.** 'x' ≤ n.

  CHECKED: 'Strict'

  - **⟨2⟩1.** Step stops at n.

    PROOF: By its
    guard.

    Nothing else changes x.

  - **⟨2⟩2.** Q.E.D.

    PROOF: By ⟨2⟩1.

- **⟨1⟩2.** n < n + 2.

  PROOF: Arithmetic.

- **⟨1⟩3.** Q.E.D.

  PROOF: By ⟨1⟩1 and ⟨1⟩2.

  CHECKED: 'Below'

A remark.

<img src="x.svg" alt="a -> b">

To draw this run, use the tool.

### 'far'

FAILS AT: Theorem 1 ⟨1⟩1 ⟨2⟩1.

The guard is wrong.

CHECKED: 'Strict under far'

CHECKED: 'Below under far'
`, "'", "`")

func proved(text string) *catalog.Entry {
	two, three := catalog.Scope{Values: map[string]int{"n": 2}}, catalog.Scope{Values: map[string]int{"n": 3}}
	slow := catalog.Scope{Values: map[string]int{"n": 5}, Full: true}
	return entry(text, catalog.Holds("Three", three), catalog.Holds("Strict", two, three), catalog.Holds("Below", slow),
		catalog.Violated("Strict", catalog.Scope{Bug: "far"}), catalog.Violated("Below", catalog.Scope{Bug: "far"}))
}

func parse(t *testing.T, text string) *proof.Document {
	t.Helper()
	d, err := proof.Parse([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return d
}

func TestOutline(t *testing.T) {
	d := parse(t, writeUp+"\n## Appendix: machine checks\n\nGenerated.\n\n## Notes\n\nLast.\n")
	var titles []string
	for _, s := range d.Sections {
		titles = append(titles, s.Title)
	}
	claim := d.Claims[0]
	for _, c := range []struct{ got, want string }{
		{d.Title, "Counter"},
		{d.Intro, "It *counts*."},
		{d.Sketch.Text, "Before.\n\nAfter."},
		{d.Sketch.Figure, "img/c.svg"},
		{d.Sketch.Caption, "The caption"},
		{strings.Join(titles, ", "), "Bounds, Theorem 1 (Bounded), far, Notes"},
		{claim.Text, "For all n:\n\n- (a) x is\n  small."},
		{claim.Steps[0].Text, "`x` ≤ n."},
		{claim.Steps[0].Steps[0].Argument, "By its\nguard.\n\nNothing else changes x."},
		{d.Section(claim.Steps[1]).Text, "A remark."},
		{d.Bugs[0].Text, "The guard is wrong."},
		{d.Sections[3].Text, "Last."},
	} {
		if c.got != c.want {
			t.Errorf("got %q, want %q", c.got, c.want)
		}
	}
}

// TestMarks verifies that a mark claims only what the given run has checked.
func TestMarks(t *testing.T) {
	d := parse(t, writeUp)
	claim := d.Claims[0]
	full, quick := run(t, proved(writeUp), proof.Options{}), run(t, proved(writeUp), proof.Options{Quick: true})
	failed := &proof.Result{Rows: slices.Clone(full.Rows)}
	failed.Rows[1].Verdict = proof.Fails
	for _, c := range []struct {
		step   *proof.Step
		result *proof.Result
		want   string
	}{
		{claim, full, "example found on I1"},
		{claim.Steps[0], full, "machine-checked on I1, I2"},
		{claim.Steps[0], failed, "check failed on I2"},
		{claim.Steps[0], nil, "check not run"},
		{claim.Steps[0].Steps[0], full, "argued only"},
		{claim.Steps[2], full, "machine-checked on I3"},
		{claim.Steps[2], quick, "check not run"},
	} {
		if got := d.Mark(c.step, c.result).String(); got != c.want {
			t.Errorf("%s: got %q, want %q", c.step.Path(), got, c.want)
		}
	}
	want := []proof.Instance{{Label: "I1", Scope: "counter --n 3"}, {Label: "I2", Scope: "counter --n 2"}}
	if got := d.Instances(quick); !slices.Equal(got, want) {
		t.Errorf("got instances %v, want %v", got, want)
	}
	for _, r := range []*proof.Result{full, run(t, proved(writeUp), proof.Options{Obligations: []string{"Strict"}})} {
		if !slices.Equal(r.Unchecked, []string{"Theorem 1 ⟨1⟩2"}) {
			t.Errorf("got unchecked steps %v; the theorem's witness must not cover ⟨1⟩2", r.Unchecked)
		}
	}
}

func TestBroken(t *testing.T) {
	d, e := parse(t, writeUp), proved(writeUp)
	b := d.Broken(e, "far")
	if b.Step.Path() != "Theorem 1 ⟨1⟩1 ⟨2⟩1" || !slices.Equal(b.Consequences, d.Claims[0].Steps[2:]) {
		t.Errorf("got %+v", b)
	}
	if r := run(t, e, proof.Options{}); r.Verdict != proof.Holds {
		t.Errorf("got %s with defects %v", r.Verdict, r.Defects)
	}
	unnamed := parse(t, strings.Replace(writeUp, "AT: Theorem 1", "AT:", 1))
	if d.Broken(e, "near") != nil || unnamed.Broken(e, "far") != nil {
		t.Error("got a step for a bug that has none")
	}
}

// TestStoredResults verifies both formats: current results are accepted, and every edit of one is stale.
func TestStoredResults(t *testing.T) {
	found := run(t, proved(writeUp), proof.Options{}).Found
	inline := string(parse(t, writeUp).Compose(found))
	short := string(parse(t, inline+"\n## Appendix: machine checks\n\n## Notes\n").Compose(nil))
	for _, want := range []string{
		"CHECKED: `Strict` on I2, I1.\n", "CHECKED: `Below under far`.\n", "- I2: `counter --n 2`\n",
		"- `Strict`: true in all 3 states of I2; true in all 4 states of I1.\n", ".\n\n## Notes\n",
	} {
		if !strings.Contains(short, want) {
			t.Errorf("missing %q in\n%s", want, short)
		}
	}
	if !strings.Contains(inline, "CHECKED: `Strict`: true in all 3 states of `counter --n 2`; true in all 4") {
		t.Errorf("missing inline result in\n%s", inline)
	}
	if again := string(parse(t, short).Compose(found)); again != short {
		t.Errorf("composing changed a current write-up:\n%s", again)
	}
	for _, c := range []struct {
		text, old, new string
		stale          int
	}{
		{inline, "", "", 0},
		{inline, "all 3 states", "all 9 states", 1},
		{short, "", "", 0},
		{strings.ReplaceAll(short, "\n", "\r\n"), "", "", 0},
		{short, "all 3 states", "all 9 states", 1},
		{short, "on I2, I1.", "on I2, I3.", 1},
		{short, "- I1: `counter --n 3`", "- I1: `counter --n 9`", 2},
		{short, "- `Strict`:", "- `Other`:", 1},
	} {
		for _, quick := range []bool{false, true} {
			r := run(t, proved(strings.Replace(c.text, c.old, c.new, 1)), proof.Options{Quick: quick})
			if len(r.Stale) != c.stale || r.Verdict != proof.Holds {
				t.Errorf("%q -> %q: got %s with stale %+v, want %d", c.old, c.new, r.Verdict, r.Stale, c.stale)
			}
		}
	}
}
