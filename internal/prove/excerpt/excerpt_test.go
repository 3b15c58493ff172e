package excerpt

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/prove/proof"
)

func TestExcerptHasWhatTheTheoremNeeds(t *testing.T) {
	const sketch = "All (Theorem 5).\n\nVotes (Lemma 1).\n\nTerms (Lemma 2, Theorem 4).\n\nNothing."
	d := &proof.Document{Sketch: &proof.Sketch{Text: sketch}}
	heading := func(title, text string) {
		d.Sections = append(d.Sections, &proof.Section{Level: 2, Title: title, Text: text})
	}
	claim := func(name, argument, property string) {
		s := &proof.Step{Name: name, Argument: argument, Checks: []proof.Citation{{Obligation: property}}}
		d.Claims = append(d.Claims, s)
		d.Sections = append(d.Sections, &proof.Section{Level: 3, Title: name, Claim: s})
	}
	heading("Rules", "Nodes vote. See Theorem 5.")
	heading("Votes", "")
	claim("Lemma 1", "", "A")
	heading("Logs", "")
	claim("Lemma 2", "", "B")
	heading("Leaders", "")
	claim("Lemma 3", "By Lemma\n1.", "C")
	claim("Theorem 4", "By Lemma 3 ⟨1⟩2.", "Safe by induction")
	claim("Theorem 5", "By Lemma 2.", "Live")

	own := proof.Sketch{Text: "**Claim: it is\nlive.** (Theorem 5)\n\nAs for Lemma 1."}
	sketches := Sketches{"Live": own, "Implied": {Text: "**Claim: so.** (Lemma 3)"}}
	for _, c := range []struct{ property, sections, sketch string }{
		// The paragraph on terms leads to the theorem, so it stays, and its lemma is added.
		{
			"Safe", "Rules Nodes vote., Votes, Lemma 1, Logs, Lemma 2, Leaders, Lemma 3, Theorem 4",
			"**Theorem 4.** \n\nVotes (Lemma 1).\n\nTerms (Lemma 2, Theorem 4).",
		},
		{"A", "Rules Nodes vote., Votes, Lemma 1", "**Lemma 1.** \n\nVotes (Lemma 1)."},
		{"Live", "Rules Nodes vote. See Theorem 5., Votes, Lemma 1, Logs, Lemma 2, Leaders, Theorem 5", own.Text},
		{"Implied", "Rules Nodes vote., Votes, Lemma 1, Leaders, Lemma 3", "**Claim: so.** (Lemma 3)\n\nVotes (Lemma 1)."},
	} {
		e := For(d, sketches, []string{c.property})
		var got []string
		for _, s := range e.Sections {
			got = append(got, strings.TrimSpace(s.Title+" "+s.Text))
		}
		if strings.Join(got, ", ") != c.sections || e.Sketch.Text != c.sketch {
			t.Errorf("%s: got %q with the sketch %q; want %q with %q", c.property, got, e.Sketch.Text, c.sections, c.sketch)
		}
	}
	if For(d, nil, nil) != nil || For(d, sketches, []string{"Safe", "Other"}) != nil {
		t.Error("got an excerpt without a claim for each property")
	}
	if got := Headline(&own); got != "it is live" {
		t.Errorf("got the headline %q", got)
	}
}

func TestOpening(t *testing.T) {
	if got := Opening("It skips rule 5.2. So ⟨2⟩3 fails. That is bad."); got != "It skips rule 5.2." {
		t.Errorf("got %q", got)
	}
}

func TestAVariantWithAnArgumentHasASketchOfItsOwn(t *testing.T) {
	whole := proof.Sketch{Text: "Claim.\n\nArgument."}
	sketches := Sketches{"k = 1": {Text: "Other claim."}, "k = 2": {Text: "Own claim.\n\nOwn argument."}}
	for k, want := range []string{whole.Text, "Other claim.\n\nArgument.", "Own claim.\n\nOwn argument."} {
		c := catalog.Constants{Values: map[string]int{"k": k}}
		if got := sketches.Fit(whole, []catalog.Param{{Name: "k"}}, c).Text; got != want {
			t.Errorf("k = %d: got %q, want %q", k, got, want)
		}
	}
}
