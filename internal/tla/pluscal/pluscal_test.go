package pluscal

import (
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/base/source"
)

// The checksums in testdata are the translator's: that of Calls from its development version, that of Fair from 1.7.4.
func TestStale(t *testing.T) {
	for _, tc := range []struct {
		module, old, edited string
		stale               bool
	}{
		{"Calls", "", "", false},
		{"Calls", "\n", "\r\n", false},
		{"Calls", "never", "another comment (* *)", false},
		{"Calls", "    top: while (left > 0) {", "\n\ttop:\n while(left>0) (* loop *) {", false},
		{"Calls", "n > 0", "n > 1", true},
		{"Calls", "more:+", "more:", true},
		{"Calls", "fair process", "fair+ process", true},
		{"Calls", `  /\ total >= 0`, `/\ total >= 0`, true},
		{"Calls", "goto top", "goto back", true},
		{"Calls", `"b"`, `"c"`, true},
		{"Calls", "(total = 2)", "(total = 2", true},
		{"Calls", "--algorithm", "--fair algorithm", false}, // which leaves the tree as it is
		{"Fair", "", "", false},
		{"Fair", "total + 1", "total + 2", true},
		{"Fair", "chksum(pcal) =", `chksum(pcal) \in STRING /\ x =`, false},
	} {
		text := strings.ReplaceAll(module(t, tc.module), tc.old, tc.edited)
		if status := Check(text); (status == Stale) != tc.stale {
			t.Errorf("%s with %q for %q: status %d", tc.module, tc.edited, tc.old, status)
		}
		for n := 0; tc.old == "" && n < len(text); n += 3 {
			Check(text[:n] + text[min(n+4, len(text)):]) // must not panic
		}
	}
}

func withLabels(text string) (string, error) {
	_, o, tokens := read(text)
	o.label = true
	t, err := translate(&source.File{Text: text}, tokens, o)
	if err != nil {
		return "", err
	}
	return t.text, nil
}

func module(t *testing.T, name string) string {
	raw, err := os.ReadFile("testdata/" + name + ".tla")
	if err != nil {
		t.Fatal(err)
	}
	return strings.ReplaceAll(string(raw), "\r", "")
}

// The translations in Steps, Loop and Added are the translator's. Only the checksum of Added covers its algorithm.
func TestCheck(t *testing.T) {
	for _, tc := range []struct {
		module, old, edited string
		want                Status
	}{
		{"Steps", "", "", Current},
		{"Steps", "(* --fair", "\n\n(* moved\n --fair", Current},
		{"Steps", "(total + 1) * 2", "((total+1)*2) (* doubled *)", Current},
		{"Steps", "(total + 1) * 2", "total + 1 * 2", Stale},
		{"Steps", "total = 0, last", "total = 1, last", Stale},
		{"Steps", "total < 9", "total > 9", Stale},
		{"Steps", "assert n > 0;", "", Stale},
		{"Steps", "await Small;", "await Small; print 1;", Stale},
		{"Steps", "await Small;", "await Small; here:", Stale},
		{"Steps", `Worker \in {1, 2}`, `Worker \in {1, 3}`, Stale},
		{"Steps", `left \in {0, 1}`, `left = {0, 1}`, Stale},
		{"Steps", `/\ Small) {`, `     /\ Small) {`, Stale},
		{"Steps", "; last := left + j }", "}; last := left + j", Stale},
		{"Steps", "call Count(1)", "call Count(1", Stale},
		{"Steps", "call Count(1)", "call Count(1 +)", Stale},
		{"Steps", "more:+", "more:", Stale},
		{"Steps", "top:-", "top:", Stale},
		{"Steps", "fair+ process", "fair process", Stale},
		{"Steps", "--fair algorithm", "--algorithm", Stale},
		{"Steps", "fair process", "process", StaleFairness},
		{"Steps", "====", "\\* PlusCal options (nof)\n====", StaleFairness},
		{"Steps", "Small == total < 9\n", "Small == total < 8\n", Different},
		{"Steps", "Init ==", "\\* a remark\nInit ==", Current},
		{"Loop", "", "", Current},
		{"Steps", "(* --fair", "\\* see the --algorithm below\n(* --fair", Current},
		{"Loop", "% 3", "% 4", Stale},
		{"Loop", "while TRUE", "while day", Stale},
		{"Added", "", "", OtherFairness},
		{"Added", "====", "\\* PlusCal options (-wf)\n====", Current},
		{"Added", "x := 2", "x := 3", Stale},
		{"Added", "x' = 2", "x' = 3", Edited},
		{"Added", "--algorithm", "--fair algorithm", Stale},
	} {
		original := module(t, tc.module)
		if !strings.Contains(original, tc.old) {
			t.Fatalf("%s has no %q", tc.module, tc.old)
		}
		text := strings.Replace(original, tc.old, tc.edited, 1)
		for _, saved := range []string{text, strings.ReplaceAll(text, "\n", "\r\n"), strings.ReplaceAll(text, " \n", "\n")} {
			if got := Check(saved); got != tc.want {
				t.Errorf("%s with %q for %q: status %d, want %d", tc.module, tc.edited, tc.old, got, tc.want)
			}
		}
		// Without checksums, nothing shows which part was edited.
		got := Check(regexp.MustCompile(`\(chksum.*`).ReplaceAllString(text, ""))
		if got == Stale || got == StaleFairness || got == Current && tc.want != Current {
			t.Errorf("%s with %q for %q, without checksums: status %d", tc.module, tc.edited, tc.old, got)
		}
	}
}

// The translator writes x' = a ∧ b, which is not the assignment. The file is unedited all the same.
func TestMissingParentheses(t *testing.T) {
	const translation = "VARIABLE x\nInit == x = TRUE\nNext == x' = x ∧ FALSE\n" +
		"Spec == Init /\\ [][Next]_vars /\\ WF_vars(Next)\n"
	for value, want := range map[string]Status{"x ∧ FALSE": Different, "x\n /\\ FALSE": Different, `x \/ FALSE`: Stale} {
		got := Check("--fair algorithm M { variable x = TRUE; { while (TRUE) x := " + value + " } }\n" +
			"---- MODULE M ----\n" + `\* BEGIN TRANSLATION (chksum(pcal) \in STRING /\ chksum(tla) = "` +
			checksum(strings.ReplaceAll(translation, "\n", "")) + "\")\n" + translation + "\\* END TRANSLATION\n====\n")
		if got != want {
			t.Errorf("%q: status %d, want %d", value, got, want)
		}
	}
}

func TestTranslate(t *testing.T) {
	for _, name := range []string{"Steps", "Loop"} {
		text := module(t, name)
		ours, err := withLabels(text)
		if err != nil {
			t.Fatal(err)
		}
		theirs := markers.FindStringSubmatch(text)[2]
		if got, want := outlineOf(ours), outlineOf(theirs); want.spec == "" || !reflect.DeepEqual(got, want) {
			t.Errorf("%s is translated as\n%s", name, ours)
		}
		ignored := regexp.MustCompile(`CONSTANT \w+|Terminat\w+ ==|"Failure.*"`) // by an outline
		if got, want := ignored.FindAllString(ours, -1), ignored.FindAllString(theirs, -1); !slices.Equal(got, want) {
			t.Errorf("%s has %q, want %q", name, got, want)
		}
		for n := 0; n < strings.Index(text, "BEGIN"); n += 3 {
			Check(text[:n] + text[n+4:]) // must not panic
		}
	}
	if _, err := withLabels("---- MODULE M ----\n===="); err == nil {
		t.Error("a module without an algorithm is translated")
	}
}
