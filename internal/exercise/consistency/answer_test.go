package consistency

import (
	"context"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/base/worked"
)

const appended = `C1: |-A(k)p-|
C2:     |--------A(k)q--------|
C3:            |-R(k)?-|`

// exercises have a part of the headline or of the error.
var exercises = []struct{ text, model, want string }{
	{appended, "", "linearizable, C3:R(k)? can return p, pq or qp."},
	{appended, "sequential", "nil, p, pq, q or qp."},
	{"x = y = 0\nP1: W(x)3 R(y)?\nP2: W(y)4 R(x)?", "sequential", "(0, 3), (4, 0) or (4, 3)."},
	{"Initially: x = 0, y = 0\nP1: Wx7\nP2: Rx7 Wy8\nP3: Ry8 Rx0", "",
		"nor causally consistent, and so not linearizable. It is FIFO consistent."},
	{"P1: Wx7\nP2: Rx7 Wy8\nP3: Ry8 Rxnil\nP4: Wy8", "causal", "is causally consistent."},
	{"P1: W(x)a R(x)b\nP2: W(x)b R(x)a", "", "not sequentially consistent, and so not linearizable. It is causally"},
	{"P1: Wx1 Ry0\nP2: Wy1 Rx0", "", "This assumes that initially x = 0 and y = 0."},
	{"P1: Rx0 Wx0", "", "This assumes that initially x = nil."},
	{"P1: Rx5 Wx1", "", "This assumes that initially x = nil."},
	{"x = 1\nA: CAS(x,1,2)?\nB: CAS(x,1,3)?", "", "(false, true) or (true, false)."},
	{"|-Wx1-|\n      |-Rx?-|", "", "nil or 1."},
	{"|-Wx1-|\n       |-Rx?-|", "", "can return 1."},
	{"A: |-Wx1-...\nB:              |-Rx?-|-Rx?-|", "", "(nil, nil), (nil, 1) or (1, 1)."},
	{"r1(x) w2(x) r2(y) w3(y) r3(z) w1(z)", "serializable", "T1 -> T2 on x, T2 -> T3 on y, T3 -> T1 on z."},
	{"S = r1[x] → w2[x] → w1[x] → w3[x]", "", "It is view serializable."},
	{"S: R₁(A); W₂(A); W₁(A); A₂; C₁", "", "in the order T1. This ignores the aborted T2."},
	{"Example 2: r1(x) w2(x)\nw1(x) c1 c2", "", "not conflict serializable"},
	{"S1: r2 (X); w1 (X);", "", "in the order T2, T1."},
	{"r1 (X); w2 (X); c2;", "", "in the order T1, T2."},
	{"T1: W(A)      C\nT2:      R(A)   C", "", "in the order T1, T2."},
	{"Schedule:\nS = r10(x) r9(x)", "", "in the order T9, T10."},
	{"T1: R(A), R(B)\nT2:        W(A)\nT1: W(A)", "", "T1 -> T2 on A, T2 -> T1 on A."},
	{"T1: R(A)      W(A) commit\nT2:      W(A)", "", "T1 -> T2 on A, T2 -> T1 on A."},
	{"T2:R(X), T1:W(X), T1:Commit", "", "in the order T2, T1."},
	{"Anfangswerte: x=5\nP1: Rx?", "", "can return 5."},
	{"Final: x=5\nP1: Rx?", "", "line 1: it is ambiguous whether these are initial"},
	{"P1: Rx?\nResult: x=5", "", "line 2: it is ambiguous whether these are initial"},
	{"Alice: x=5\nBob: Rx?", "", "line 1: it is ambiguous whether these are initial"},
	{"Abbildung 1   p1: Wx1 Rx?", "", "can return 1."},
	{"Example 2: Take the schedule r1(x) w2(x) w1(x)", "", "not conflict serializable"},
	{"Is r1(x), w2(x), w1(x) serializable?", "", "not conflict serializable"},
	{"Is r1(x) w2(x) serializable if T2 aborts?", "", "line 1: cannot read"},
	{"Q2[10 points]. See Question 1(b).\n(S1) T1:R(X), T2:W(X)", "", "in the order T1, T2."},
	{"All variables are initially 5\nA: Rx?", "", "can return 5."},
	{"Assume that x is initially 5. What can be read?\nA: Rx? Ry?", "", "can return (5, nil)."},
	{"P1: Wx1 Wx2\nP2: Rx2 Rx1", "linearizable", "not sequentially consistent, and so not linearizable."},
	{"P1: W(x)=1 R(y)=0; P2: W(y)=1 R(x)=0", "sequential", "not sequentially consistent"},
	{"P1      P2\nW(x)1   W(y)1\nR(y)0   R(x)0", "sequential", "not sequentially consistent"},
	{"|-Wx1-|\nC1:       |-Rx?-| (it was lost)", "", "line 2: cannot read"},
	{"|-Wx1-|\nC1:       |-Rx?-| (a slow client)\n0  1  2  3", "", "can return 1."},
	{"A:\t|-Wx1-|\nB:\t        |-Rx?-|", "", "can return 1."},
	{"T1: r1(x) w1(x)\nT2: w2(x)\nS: r1(x) w2(x) w1(x)", "", "not conflict serializable"},
	{"R1(x) W2(x)\nC2 W1(x)", "", "not conflict serializable"},
	{"b1; r1(X); e1; c1; $w_{2}(X)$", "", "in the order T1, T2."},
	{"T1\tT2\nBEGIN\tBEGIN\n\tR(A)\n\tA := A - 5\n\tW(A)\nR(A)\nCOMMIT", "", "in the order T2, T1."},
	{"| time | t1 | t2 | t3 |\n|-|-|-|-|\n| T1 | R(A) | | W(A) |\n| T2 | | W(A) | |", "", "not conflict serializable"},
	{"T1\tT2\nu = read(K)\n\tv := read(L)\nu = u + 1\nwrite(L, u)\n\twrite(K, (v+1)*2)", "", "on K, T2 -> T1 on L."},
	{"T1: a = read(A)\nT2: write(A, 5); commit\nT1: write(A, a - 1)", "", "T1 -> T2 on A, T2 -> T1 on A."},
	{"T1: x = R(A)           W(A, x)\nT2:           W(A, 1)", "", "T1 -> T2 on A, T2 -> T1 on A."},

	{"T1: x = read(A)\nT2: write(A, read(B))", "", `line 2: cannot read "write(A,"; expected steps`},
	{"T1\tT2\nx = read(A)\n\ty = read(A)\nA = x + 1", "", "line 4: it is ambiguous whether"},
	{"T1: x = read(A); write(A, x)\nT2: y = read(A)", "", "share a column"},
	{"T1: R(A) W(A)\nT2: W(A)", "", "line 2: T1:R(A) and T2:W(A) share a column"},
	{"T1: R(A),W(A),,\nT2: ,,R(A),W(A)", "", "share a column"},
	{"T1: r1(x) w1(x)\nT2: w2(x)\nr1(x) w2(x)", "", "line 1: the row of T1 differs"},
	{"T1: R(A)      W(A)\nT2:      W(A)\n\nT1: commit\nT2:        commit", "", "line 1: it is ambiguous"},
	{"H: w1(x)1 r2(x)0", "", "row H seems to have several clients"},
	{"r1(x) c1 w1(x)", "", "w1(x) follows c1"},
	{"S1: r1(x) w2(x)\nS2: w2(x) r1(x)", "", "line 2: a second schedule"},
	{"r1(x) q2(x)", "", `cannot read "q2(x)"`},
	{"A: |-Wx1-|\nB:\t\t|-Rx1-|", "", "line 2: the order of the operations depends on the width of a tab"},
	{"A: |-Wx1-|\nB: Rx1", "", "bars around all"},
	{"A: |-Wx1--", "", "no closing bar"},
	{"A: W(x) R(x)1", "", `"W(x)" has too few`},
	{"A: W(x)?", "", "only a response"},
	{"A: |-W(a)-| |-W(b)-|\nB:            |-R() -> ?-|", "", "can return a or b."},
	{"A: W(a) -> ok W(b)\nB: R() -> b R() -> a", "sequential", "not sequentially consistent"},
	{"A: W(a) W(x)1 R() -> a", "", "expected a key in all"},
	{"A: |-insert(a)-| |-list() -> {a, b}-|", "", `line 1: unknown operation "insert"`},
	{"A: enq(1)", "", "unknown operation"},
	{"A: Wx1", "linearizable", "needs real time"},
	{"A: Wx1", "snapshot", "does not apply"},
	{"## All variables are initially 5\nA: Rx?", "", "line 1: the comment seems"},
	{"Initially x = 0, and then P2 sets y = 1\nA: Rx?", "", "line 1: cannot read"},
	{"Can P2 get x = 1?\nP2: Rx?", "", "line 1: cannot read"},
	{"P1: Wx1\nThen P2 reads 0.", "", "line 2: cannot read"},
	{"P1: Wx1\nAnswer: Wx1", "", "line 2: cannot read"},
	{"P1: |-Wx1-| (no response)", "", "line 1: cannot read"},
	{"example 1:\n|-Wx1-|\nexample 2:\n|-Rx1-|", "", `line 3: "example 2:" interrupts`},
	{"(a) r1(x) w2(x)\n(b) w2(x) r1(x)", "", "line 2: a second schedule"},
	{"Schedule 1: r1(x) w2(x)\nSchedule 2: w2(x) r1(x)", "", `line 2: "Schedule 2:" interrupts`},
	{"(a) C1: |-Wx1-|\nC2:         |-Rx0-|", "", "line 1: columns are time"},
	{"      w2(x)\nr1(x)", "", "ambiguous whether columns are time"},
	{"T1      T2\nR(A)    W(A)", "", "line 2: T1:R(A) and T2:W(A) share a line"},
	{"T1      T2\nR(A)\n        R(A)\n        A=A+1", "", "line 4: it is ambiguous whether"},
	{"w1[x=10] r2[x=50]", "", "does not return the value of w1[x=10]"},
	{"r1[x0=50] w2[x2=10] r1[x0=50]", "", "seems to name a version"},
	{"nothing but words", "", `line 1: no run found from here on: expected a line such as "P1: W(x)1`},
	{"A:" + strings.Repeat(" Wx1", 65), "", "too many operations"},
}

func brief(ctx context.Context, text, model string) string {
	a, err := Solve(ctx, worked.Input{Text: text, Options: map[string]string{OptionModel: model}})
	if err != nil {
		return err.Error()
	}
	return a.Headline
}

func TestExercises(t *testing.T) {
	for _, e := range exercises {
		if got := brief(t.Context(), e.text, e.model); !strings.Contains(got, e.want) || !Resembles(e.text) {
			t.Errorf("%s\ngot  %s\nwant %s", e.text, got, e.want)
		}
	}
}

func TestNotations(t *testing.T) {
	for _, row := range []string{
		"Wx1 Rx1 Rx?", "wx=1, rx=1, rx=?", "R(x)NIL W(x) 1 R(X) ?", "w(x=1) r(x)=1 r(x=?)", "W1(x)1 R_1(x)?",
		`Put("x", "1") -> ok; Get("x") → "1"; Get(“x”) returns ___`, "write(1) read(1) read():?", "W(x,1) -> R(x):?",
		"├──Wx1──┤ |– R(x)? –|", "[--W(x)1--] [ R(x)? ]", "w[x]1 r[x]?", "W(x) red W(x)-1 W(x←1) R(x)?", "--Wx1----Rx?-->",
		"r.write(1) r.read(1) r.read():?",
	} {
		text := "\uFEFFExercise 2\r\n\r\nP1: " + row + "\r\n"
		if got := brief(t.Context(), text, ""); !strings.HasSuffix(got, "can return 1.") || !Resembles(text) {
			t.Errorf("%s: %s", row, got)
		}
	}
}

func TestRecovery(t *testing.T) {
	for text, want := range map[string][3]verdict{
		"w1(x) r2(x) c2 c1":          {violated, violated, violated},
		"w1(x) r2(x) a1 c2":          {violated, violated, violated},
		"w1(x) r2(x) c1 c2":          {holds, violated, violated},
		"w1(x) w2(x) r2(x) c2 c1":    {holds, holds, violated},
		"w1(x) a1 r2(x) c2":          {holds, holds, holds},
		"w1(x) w2(x) a2 r3(x) c3 c1": {violated, violated, violated},
	} {
		a, err := Solve(t.Context(), worked.Input{Text: text})
		if err != nil {
			t.Fatal(err)
		}
		classes := a.Facts.(scheduleFacts).Classes
		if got := [3]verdict{classes["recoverable"], classes["cascadeless"], classes["strict"]}; got != want {
			t.Errorf("%s: got %v, want %v", text, got, want)
		}
	}
}

func TestRecoverableOnlySoFar(t *testing.T) {
	for text, want := range map[string]bool{"w1(x) r2(x) a1": true, "w1(x) r2(x) c1": false, "w1(x) r2(x) a2": false} {
		a, err := Solve(t.Context(), worked.Input{Text: text})
		if err != nil {
			t.Fatal(err)
		}
		if row := a.Sections[0].Table.Rows[2]; strings.HasPrefix(row[2], "only so far") != want {
			t.Errorf("%s: got %q", text, row)
		}
	}
}

func TestLimitsGiveNoVerdict(t *testing.T) {
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	const many = "A: Axa Axb Axc\nB: Axd Axe Axf\nC: Axg Axh\nD: Rx?"
	for ctx, want := range map[context.Context]string{ended: "undecided", t.Context(): "at least 256"} {
		a, err := Solve(ctx, worked.Input{Text: many, Options: map[string]string{OptionModel: "sequential"}})
		if err != nil || a.Class != outcome.Incomplete || !strings.Contains(a.Headline, want) {
			t.Errorf("got %.300v, %v; want %s", a, err, want)
		}
	}
}

func FuzzSolve(f *testing.F) {
	for _, e := range exercises {
		f.Add(e.text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if got := brief(t.Context(), text, ""); got == "" || strings.Contains(got, "\n") {
			t.Errorf("expected one line, got %q", got)
		}
	})
}

func BenchmarkSolve(b *testing.B) {
	const text = `x = 0, y = 0
P1: |-Wx1-| |-Wy1-| |-Rx2-| |-Ry?-|
P2:   |-Wx2-| |-Ry0-| |-Wy2-| |-Rx?-|
P3:  |-Rx1-| |-Rx2-| |-Wx3-| |-Ry2-|
P4:    |-Rx2-| |-Rx1-| |-Wy3-|`
	for b.Loop() {
		if _, err := Solve(b.Context(), worked.Input{Text: text}); err != nil {
			b.Fatal(err)
		}
	}
}

func TestOnlyTheStaleReadIsRed(t *testing.T) {
	a, err := Solve(t.Context(), worked.Input{Text: "A: |-Wx1-| |-Wx2-|\nB:                  |-Rx1-|"})
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range a.Pictures[0].Marks {
		if isRead := m.Lane == 1; isRead != (m.Tone == worked.Bad) {
			t.Errorf("%s has tone %d", m.Label, m.Tone)
		}
	}
}
