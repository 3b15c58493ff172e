package proof_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/spec"
)

type relayState struct{ A, B, C bool }

// relay sets A, then B, then C. Setting C preserves CAfterA only because of BAfterA.
func relay(change func(*spec.Model[relayState])) *catalog.Entry {
	implies := func(p, q bool) error {
		if p && !q {
			return errors.New("out of order")
		}
		return nil
	}
	cAfterA := func(s *relayState) error { return implies(s.C, s.A) }
	return &catalog.Entry{
		Name: "relay", Doc: "three flags", Params: []catalog.Param{{Name: "size", Min: 1, Max: 3, Default: 1}},
		Bugs: []catalog.Bug{{Name: "unused", Violates: "Ordered"}},
		New: func(catalog.Constants) (spec.Checkable, error) {
			flags := spec.Only(false, true)
			m := spec.Model[relayState]{
				Name: "relay", Init: spec.Only(relayState{}),
				Actions: []spec.Action[relayState]{
					spec.Do("SetA", func(s *relayState) bool { s.A = true; return true }),
					spec.Do("SetB", func(s *relayState) bool { s.B = s.B || s.A; return s.A }),
					spec.Do("SetC", func(s *relayState) bool { s.C = s.C || s.B; return s.B }),
				},
				Properties: []spec.Property[relayState]{spec.Invariant("Ordered", cAfterA)},
				Induction: &spec.Induction[relayState]{
					States: []spec.Variable[relayState]{
						spec.Choose("a", flags, func(s *relayState, v bool) { s.A = v }),
						spec.Choose("b", flags, func(s *relayState, v bool) { s.B = v }),
						spec.Choose("c", flags, func(s *relayState, v bool) { s.C = v }),
					},
					Lemmas: []spec.Lemma[relayState]{
						spec.NewLemma("CAfterA", cAfterA).Doc("C implies A"),
						spec.NewLemma("BAfterA", func(s *relayState) error { return implies(s.B, s.A) }),
					},
				},
			}
			if change != nil {
				change(&m)
			}
			return m, nil
		},
	}
}

func relaySkeleton(t *testing.T) string {
	t.Helper()
	text, err := proof.Skeleton(t.Context(), relay(nil), map[string]int{"size": 2}, proof.Options{Workers: 1})
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func relayProof(t *testing.T) string {
	return strings.ReplaceAll(relaySkeleton(t), "PROOF:\n", "PROOF: By  inspection.\n")
}

func checkOwn(t *testing.T, e *catalog.Entry, text string) *proof.Result {
	t.Helper()
	e, err := proof.Adopt(e, "own.md", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	r, err := proof.Check(t.Context(), e, proof.Options{Workers: 1})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestSkeleton(t *testing.T) {
	text := relaySkeleton(t)
	for _, want := range []string{
		"INSTANCE: `relay --size 2`", "- `CAfterA`: C implies A\n- `BAfterA`\n",
		"The step is `SetC`.\n\n    NEEDS: `BAfterA` to preserve `CAfterA`.\n\n    PROOF:\n",
		"Inv implies `Ordered`.\n\n  NEEDS: `CAfterA`.\n",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("the skeleton lacks %q:\n%s", want, text)
		}
	}
	r := checkOwn(t, relay(nil), text)
	open := []string{"Lemma 1 ⟨1⟩1", "Lemma 1 ⟨1⟩2 ⟨2⟩1", "Lemma 1 ⟨1⟩2 ⟨2⟩2", "Lemma 1 ⟨1⟩2 ⟨2⟩3", "Theorem 2 ⟨1⟩1"}
	if r.Verdict != proof.Incomplete || !slices.Equal(r.Unproved, open) || len(r.Defects)+len(r.Stale) > 0 {
		t.Errorf("%s; unproved %q, defects %q, stale %q", r.Verdict, r.Unproved, r.Defects, r.Stale)
	}
	weak := relay(func(m *spec.Model[relayState]) { m.Induction.Lemmas = m.Induction.Lemmas[:1] })
	if _, err := proof.Skeleton(t.Context(), weak, nil, proof.Options{}); !errors.Is(err, proof.ErrNotInductive) {
		t.Errorf("with lemmas that are too weak: %v", err)
	}
	if _, err := checkOwn(t, weak, text).Updated(); !errors.Is(err, proof.ErrNotHeld) {
		t.Errorf("update after a failed check: %v", err)
	}
}

func TestPlaceholdersAreUnproved(t *testing.T) {
	skeleton := relaySkeleton(t)
	for argument, want := range map[string]proof.Verdict{
		" TODO: later": proof.Incomplete, " ...": proof.Incomplete, " <!-- why? -->": proof.Incomplete,
		" *Omitted.*": proof.Incomplete, "\u00a0": proof.Incomplete,
		" Obvious.": proof.Holds, "\n    On the next line.": proof.Holds, " Omitted flags stay false.": proof.Holds,
	} {
		r := checkOwn(t, relay(nil), strings.ReplaceAll(skeleton, "PROOF:\n", "PROOF:"+argument+"\n"))
		if r.Verdict != want {
			t.Errorf("PROOF:%s is %s, want %s", argument, r.Verdict, want)
		}
	}
}

func TestUpdateChangesOnlyGeneratedText(t *testing.T) {
	current := relayProof(t) + "\n## Notes\n\nMine,   with <b>spaces</b>.  \n"
	stale := strings.NewReplacer(
		"all 8 ", "all 9 ", "NEEDS: `CAfterA`.", "NEEDS:", "- `BAfterA`\n", "", "SetB` on I1.", "SetB`").Replace(current)
	for name, saved := range map[string]func(string) string{
		"LF":   func(s string) string { return s },
		"CRLF": func(s string) string { return strings.ReplaceAll(s, "\n", "\r\n") },
	} {
		r := checkOwn(t, relay(nil), saved(stale))
		got, err := r.Updated()
		if diff := cmp.Diff(saved(current), string(got)); err != nil || diff != "" || len(r.Stale) != 7 {
			t.Errorf("%s: %v, %d stale (-want +got)\n%s", name, err, len(r.Stale), diff)
		}
		if r = checkOwn(t, relay(nil), string(got)); r.Verdict != proof.Holds || len(r.Stale) > 0 {
			t.Errorf("%s: after the update: %s, stale %q, defects %q", name, r.Verdict, r.Stale, r.Defects)
		}
	}
}

func TestUpdateRefusesToReplaceTheAuthorsText(t *testing.T) {
	text := relayProof(t)
	for _, after := range []string{"SetB` on I1.\n", "NEEDS: `CAfterA`.\n", "- `BAfterA`\n", "**Results**\n\n"} {
		edited := strings.Replace(text, after, after+"My own remark.\n\n", 1)
		if _, err := checkOwn(t, relay(nil), edited).Updated(); err == nil || errors.Is(err, proof.ErrNotHeld) {
			t.Errorf("a remark after %q: %v", after, err)
		}
	}
}

func TestDefectsOfOwnProof(t *testing.T) {
	text := relayProof(t)
	for _, test := range []struct{ old, now, want string }{
		{"By <1>1 and <1>2,", "By <1>4,", "refers to ⟨1⟩4"},
		{"\n\n  CHECKED: `Ordered", "\n  CHECKED: `Ordered", "expected an empty line before CHECKED:"},
		{"induction, SetB` on", "induction, SetA` on", "no step covers the case SetB"},
		{"  PROOF: By Lemma 1 and <1>1.", "PROOF: By Lemma 1.", "belongs to no step"},
		{"- **<1>1.** Inv implies", "**<1>1.** Inv implies", "is not a list item"},
	} {
		r := checkOwn(t, relay(nil), strings.Replace(text, test.old, test.now, 1))
		if r.Verdict != proof.Fails || !strings.Contains(strings.Join(r.Defects, "\n"), test.want) {
			t.Errorf("with %q: %s, defects %q; want %q", test.now, r.Verdict, r.Defects, test.want)
		}
	}
}

func TestAdoptRefuses(t *testing.T) {
	for text, want := range map[string]string{
		"# Nothing\n":                    "expected a paragraph such as INSTANCE: `relay`",
		"INSTANCE: `other`\n":            "expected the model relay",
		"INSTANCE: `relay --size 9`\n":   "invalid value",
		"INSTANCE: `relay --colour 1`\n": "colour",
		"INSTANCE: `relay` caf\xe9\n":    "not UTF-8",
		"\xff\xfe#\x00":                  "not UTF-8",
	} {
		if _, err := proof.Adopt(relay(nil), "own.md", []byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", text, err, want)
		}
	}
}
