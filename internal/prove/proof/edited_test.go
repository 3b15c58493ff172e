package proof_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/spec"
)

type relayModel = spec.Model[relayState]

func replaced(t *testing.T, text, old, now string) string {
	t.Helper()
	if !strings.Contains(text, old) {
		t.Fatalf("no %q in:\n%s", old, text)
	}
	return strings.Replace(text, old, now, 1)
}

// A remark at the end of any line, or on a line of its own, is kept, or else the update is refused.
func TestUpdateLosesNoRemark(t *testing.T) {
	slowtest.Skip(t)
	lines := strings.Split(relayProof(t), "\n")
	for k := range lines {
		for _, remark := range []string{" (mine)", ": mine.", "\n- `X`: mine.", "\n  mine", "\n- I2: mine"} {
			edited := slices.Clone(lines)
			edited[k] += remark
			text := strings.Join(edited, "\n")
			e, err := proof.Adopt(relay(nil), "own.md", []byte(text))
			if err != nil {
				continue
			}
			r, err := proof.Check(t.Context(), e, proof.Options{Workers: 1})
			if err != nil {
				t.Fatal(err)
			}
			if got, err := r.Updated(); err == nil && !strings.Contains(string(got), "mine") {
				t.Errorf("the update lost %q after %q", remark, lines[k])
			}
		}
	}
}

func TestUpdateFollowsTheLemmas(t *testing.T) {
	text := relayProof(t)
	renamed := relay(func(m *relayModel) {
		m.Induction.Lemmas[1] = spec.NewLemma("Renamed", func(s *relayState) error {
			if s.B && !s.A {
				return errors.New("out of order")
			}
			return nil
		})
		m.Induction.Lemmas = append(m.Induction.Lemmas, spec.NewLemma("Added", func(*relayState) error { return nil }).
			Doc("as in Lemma 7"))
	})
	changed, err := checkOwn(t, renamed, text).Updated()
	if got := string(changed); err != nil || strings.Contains(got, "BAfterA") ||
		!strings.Contains(got, "- `Renamed`\n- `Added`: as in Lemma 7\n") ||
		!strings.Contains(got, "NEEDS: `Renamed` to preserve") {
		t.Fatalf("%v\n%s", err, got)
	}
	if r := checkOwn(t, renamed, string(changed)); r.Verdict != proof.Holds || len(r.Stale) > 0 {
		t.Errorf("after the update: %s, stale %q, defects %q", r.Verdict, r.Stale, r.Defects)
	}
	byHand := strings.ReplaceAll(string(changed), "Renamed", "Mine")
	if _, err := checkOwn(t, renamed, byHand).Updated(); err == nil {
		t.Error("an edited list of lemmas was replaced")
	}
	if back, err := checkOwn(t, relay(nil), string(changed)).Updated(); err != nil || string(back) != text {
		t.Errorf("after the model was changed back: %v\n%s", err, back)
	}
}

// Idle preserves each lemma given only that lemma, although an equivalent one would do as well.
func TestNeedsAssumesTheLemmaItself(t *testing.T) {
	e := relay(func(m *relayModel) {
		again := spec.NewLemma("Again", func(s *relayState) error {
			if s.B && !s.A {
				return errors.New("out of order")
			}
			return nil
		})
		m.Induction.Lemmas = append(m.Induction.Lemmas, again)
		m.Actions = append(m.Actions, spec.Do("Idle", func(*relayState) bool { return true }))
	})
	text, err := proof.Skeleton(t.Context(), e, nil, proof.Options{Workers: 1})
	const want = "`Idle`.\n\n    NEEDS: no lemma but the one being preserved.\n"
	if err != nil || !strings.Contains(string(text), want) {
		t.Errorf("%v\n%s", err, text)
	}
}

func TestOtherLayoutsAreAccepted(t *testing.T) {
	text := relayProof(t)
	for name, edited := range map[string]string{
		"numbers without periods": strings.ReplaceAll(text, ".** ", "** "),
		"plain numbers":           strings.NewReplacer("**<", "<", ".** ", " ").Replace(text),
		"a list of references":    replaced(t, text, "By Lemma 1 and <1>1.", "By Lemma 1:\n\n  - <1>1 does the rest."),
		"marks in a code block":   replaced(t, text, "By Lemma 1 and <1>1.", "See:\n\n  ```\n  CHECKED: `X`\n  ```"),
	} {
		r := checkOwn(t, relay(nil), edited)
		got, err := r.Updated()
		if r.Verdict != proof.Holds || len(r.Rows) != 5 || err != nil || string(got) != edited {
			t.Errorf("%s: %s, %d checks, defects %q; %v\n%s", name, r.Verdict, len(r.Rows), r.Defects, err, got)
		}
		if d, err := proof.Parse(got); err != nil || d.Claims[0].Steps[0].Text != "Inv is true in every initial state." {
			t.Errorf("%s: the number is part of the statement, or %v", name, err)
		}
	}
}

func TestFirstDefectNamesTheCause(t *testing.T) {
	text := relayProof(t)
	for _, test := range []struct{ old, now, want string }{
		{"- **<1>1.** Inv implies", "<1>1. Inv implies", "is not a list item"},
		{"<!-- end of generated text -->", "", "the list of lemmas does not end with"},
		{"## The invariant", "INSTANCE: `relay --size 3` too\n\n## The invariant", "in a paragraph without other text"},
	} {
		if r := checkOwn(t, relay(nil), replaced(t, text, test.old, test.now)); len(r.Defects) == 0 ||
			!strings.Contains(r.Defects[0], test.want) {
			t.Errorf("with %q: defects %q; want %q first", test.now, r.Defects, test.want)
		}
	}
}

func TestProofFollowsTheModel(t *testing.T) {
	text := relayProof(t)
	always := func(*relayState) error { return nil }
	disabled := relay(func(m *relayModel) {
		m.Actions = append(m.Actions, spec.Do("Never", func(*relayState) bool { return false }))
	})
	if r := checkOwn(t, disabled, text); len(r.Defects) != 1 || !strings.Contains(r.Defects[0], "the case Never") {
		t.Errorf("with an action that is never enabled: defects %q", r.Defects)
	}
	withInv := func(m *relayModel) { m.Properties = append(m.Properties, spec.Invariant("Inv", always)) }
	warnings := []string{"no step of own.md has a check of Inv"}
	if r := checkOwn(t, relay(withInv), text); !slices.Equal(r.Warnings, warnings) {
		t.Errorf("with a new invariant: warnings %q", r.Warnings)
	}

	skeleton, err := proof.Skeleton(t.Context(), relay(withInv), nil, proof.Options{Workers: 1})
	if err != nil || !strings.Contains(string(skeleton), "IndInv implies `Inv`.\n\n  NEEDS: no lemma.") {
		t.Fatalf("with an invariant named Inv: %v\n%s", err, skeleton)
	}
	grown := relay(func(m *relayModel) {
		withInv(m)
		m.Actions = append(m.Actions, spec.Do("Idle", func(*relayState) bool { return true }))
	})
	if r := checkOwn(t, grown, string(skeleton)); len(r.Defects) != 1 || !strings.Contains(r.Defects[0], "case Idle") {
		t.Errorf("with an invariant named Inv and a new action: defects %q", r.Defects)
	}
}
