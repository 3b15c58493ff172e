package examrows_test

import (
	"fmt"
	"maps"
	"math/bits"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/exercise/play"
	"github.com/mcheck/mcheck/internal/exercise/story"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/paxos/examrows"
)

func replay(text string, given map[string]int, goals ...string) (*play.Account, error) {
	e, q := &paxos.Protocol, asking.Question{Story: text, Reach: goals}
	fitted, err := play.Fit(e, q, given, "", e.New)
	if err != nil {
		return nil, err
	}
	c, err := e.Constants(fitted, "")
	if err != nil {
		return nil, err
	}
	model, err := e.New(c)
	if err != nil {
		return nil, err
	}
	return play.Replay(e, c, model, q)
}

func TestKnownAnswers(t *testing.T) {
	for _, c := range [][2]string{
		{"A: p10 a10(red) p25 a25(?)|B: p10 p25 a10(red) a25(?)|C:",
			"B refuses accept 10, having promised 25|accept 25 must carry red|red is chosen in proposal 25, by A and B"},
		{"A: p3 a3(tea) p8 a8(milk)|B: p3|C: p8 a8(milk)", "line 1: accept 8 cannot carry milk: A reported tea"},
		{"A: p5 a5(up) p9|B: p5 p7 a7(down) p9 a9(?)|C: p7 p9",
			"up, by the promises of {A, C}; or down, by the promises of {A, B} or {B, C}|nothing is chosen"},
		{"A: p1 a1(tea) p2 a2(?)|B: p1 p2 a2(?)|C:", "adopts tea, because A reported it from proposal 1"},
		{"A: p1 a1(?) p2 a2(x)|B: p1 p2", "accept 1 must carry x"},
		{"A: p1 a1(?) p2 a2(?)|B: p1 p2", "accept 2 must carry the value of accept 1"},
		{"S1: P1, A1v3, reboot, p2|S2: p1 p2|S3: p2", "any value, by the promises of {S2, S3}"},
		{"A: p1(x) a1|B: p1", "accept 1 must carry x"},
		{"A: p1(x) a1 p2(y) a2|B: p1 p2", "accept 2 must carry x"},
		{"A: p1(x) a1(y)|B: p1", "cannot carry y (its proposer wants x)"},
		{"A: p1(x)|B: p1(y)", "two values of its own"},
		{"A: p3.10 p3.2", "A refuses prepare 3.2"},
		{"A: p1 a1(x)|B: p1 a1(y)", "cannot carry both x and y"},
		{"A: p1 a1(x)|B: a1(x) p1", "only A can have promised 1"},
		{"A: p1 p2 p3 p4 p5", "the model has at most 4"},
		{"Alice P1, P2|Bob: p1 a1(x)", "line 1: cannot read"},
		{"Alice p1|Bob: p1 a1(x)", "line 1: cannot read"},
		{"S1 p1 a1A|S2 p1 a1A p2 a2?|S3 p2", "accept 2 must carry A"},
		{"S1: P 3.1 A 3.1 A P 4.5 A 4.5|S2: P3.1 A3.1 A P4.5", "accept 4.5 must carry A"},
		{"A: p1 a1 X", `line 1: unknown event "X"`},
		{"A: p1 (crash) p2 crash reboot a2x|B: p2 a2x crash", "x is chosen in proposal 2"},
		{"A, B, C|A: p1 a1X dX|B: p1 a1X|C: dead...", "X is chosen"},
		{"Warmup:|Ann: p1|Bob: p1", `line 1: "Warmup" may be a heading`},
		{"Acceptors: A1, A2|A1: p1|A2: p1", `line 1: "Acceptors" may be a heading`},
		{"There are five acceptors.|A: p1 a1x|B: p1 a1x", "speaks of more than the 3 nodes"},
		{"S1: p1 a1x|S2: p1 a1x|S3:|S4 is down", "line 4: \"S4 is down\" speaks of more"},
		{"A: p1|B: p1|Then B gets a1X.", "line 3: cannot read"},
		{"Homework A2|A: p1 a1(x)|B: p1 a1(x)", "x is chosen"},
		{"A: p1 a1v1|B: p1 a1(v1)", "the values 1 and v1 are ambiguous"},
		{"A: p1 (forgets it, oops) p2", `line 1: unknown event "p1 (forgets it, oops)"`},
		{"partition A / B C|A: p1|B: p1", "cannot reach B"},
		{"partition A / B C|A: p1|heal|A: a1(x)|B: p1 a1(x)", "x is chosen"},
		{"partition A / B C|A: p1|A: p2", "line 3"},
		{"partition S1 S2 / S3 S4 S5|S3: p1.1", "1.1 cannot reach S3"},
		{"partition S1 S2 / S3 S4 S5|S3: p1.3 a1.3(x)|S4: p1.3 a1.3(x)|S5: p1.3 a1.3(x)", "x is chosen"},
		{"partition S1 / S2 S3 proposer 1.1|S2: p1.1 a1.1(x)|S3: p1.1 a1.1(x)", "x is chosen"},
		{"partition A1 / A2 A3|A2: p1.1 a1.1(x)|A3: p1.1 a1.1(x)", "x is chosen"},
		{"partition A / B C|A: p2.1|B: p3.1", "3.1 cannot reach B"},
		{"partition A / B C|A: p2.1|B: p3.2", "nothing is chosen"},
		{"partition A..B / C", "nothing is chosen"},
		{"A: p1 b1", `line 1: unknown event "b1"`},
	} {
		a, err := replay(strings.ReplaceAll(c[0], "|", "\n"), nil)
		got := fmt.Sprint(err)
		if err == nil {
			got = a.Outcome.Impossible + strings.Join(a.Outcome.Findings, "|")
		}
		if !strings.Contains(got, c[1]) {
			t.Errorf("%s: got %q, want %q", c[0], got, c[1])
		}
	}
}

func TestNamesInQuestions(t *testing.T) {
	for goal, want := range map[string]string{
		`Accepted(B, 7.1, A) /\ maxVal[A] = B`:                 `Accepted(a2, 1, v1) /\ maxVal[a1] = v2`,
		`Proposed(5, A) /\ maxBal[B] > 7.1`:                    `Proposed(1, v1) /\ maxBal[a2] > 2`,
		`Cardinality({a \in Acceptor : maxVBal[a] = -1}) >= 2`: `Cardinality({a \in Acceptor : maxVBal[a] = -1}) >= 2`,
		`\A v \in Value : Chosen(v) => maxVal[A] = maxVal[B]`:  `\A v \in Value : Chosen(v) => maxVal[a1] = maxVal[a2]`,
	} {
		a, err := replay("A: p2 a2(A)\nB: p2 p7.1", nil, goal)
		if err != nil {
			t.Fatal(err)
		}
		if got := a.Script.ToModel(goal); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

// message has a number from 1 to 3. The value of an accept is from 1, or 0 for "?".
type message struct {
	accept        bool
	number, value int
}

// world is a state of Paxos, written without the model.
type world struct {
	done, promised, voted [3]int
	reports               [4][3]int // by number and acceptor: 1 more than the number of its vote, or 0
	values                [4]int
}

// allows reports whether the promises of any majority allow a proposal.
func (w world) allows(number, value int) bool {
	for set := range uint(8) {
		complete, latest := bits.OnesCount(set) >= 2, 0
		for a, report := range w.reports[number] {
			if set>>a&1 == 1 {
				complete, latest = complete && report > 0, max(latest, report-1)
			}
		}
		if complete && (latest == 0 || w.values[latest] == value) {
			return true
		}
	}
	return false
}

// explore tries every interleaving and every value, and collects the values of the proposals at the ends.
func explore(rows [3][]message, w world, seen map[world]bool, ends map[[4]int]bool) {
	if seen[w] {
		return
	}
	seen[w] = true
	if w.done == [3]int{len(rows[0]), len(rows[1]), len(rows[2])} {
		ends[w.values] = true
	}
	for a, row := range rows {
		for value := 1; value <= 4 && w.done[a] < len(row); value++ {
			m, next := row[w.done[a]], w
			next.done[a]++
			next.promised[a] = max(m.number, w.promised[a])
			sent := w.values[m.number] == value || w.values[m.number] == 0 && w.allows(m.number, value)
			switch {
			case !m.accept && m.number > w.promised[a]:
				next.reports[m.number][a] = w.voted[a] + 1
			case m.accept && (!sent || m.value != 0 && m.value != value):
				continue
			case m.accept:
				next.values[m.number] = value
				if m.number >= w.promised[a] {
					next.voted[a] = m.number
				}
			}
			explore(rows, next, seen, ends)
		}
	}
}

// randomStory numbers its values in the order in which it writes them.
func randomStory(random *rand.Rand) (rows [3][]message, text string) {
	values := [4]int{0, random.IntN(3), random.IntN(3), random.IntN(3)}
	order := map[int]int{0: 0}
	for a := range rows {
		var row []message
		for k := range 6 {
			if m := (message{k%2 == 1, k/2 + 1, values[k/2+1]}); random.IntN(8) >= 1+3*(k%2) {
				row = append(row, m)
			}
		}
		if k := random.IntN(8); k+1 < len(row) {
			row[k], row[k+1] = row[k+1], row[k]
		}
		text += fmt.Sprintf("\n%c:", 'A'+a)
		for k, m := range row {
			if !m.accept {
				text += fmt.Sprint(" p", m.number)
				continue
			}
			if _, known := order[m.value]; !known {
				order[m.value] = len(order)
			}
			row[k].value = order[m.value]
			text += fmt.Sprintf(" a%d(%c)", m.number, "?xy"[m.value])
		}
		rows[a] = row
	}
	return rows, text
}

func TestAgainstBruteForce(t *testing.T) {
	const stories = 100
	random, possible := rand.New(rand.NewPCG(1, 2)), 0
	for range stories {
		rows, text := randomStory(random)
		want, got := map[[4]int]bool{}, map[[4]int]bool{}
		explore(rows, world{}, map[world]bool{}, want)
		a, err := replay(text, map[string]int{"values": 4}, "msgs[1] = msgs[2]") // so that number n has rank n-1
		if err != nil {
			t.Fatal(text, err)
		}
		for _, end := range a.Ends {
			var values [4]int
			for b, sent := range (*paxos.State)(end).Msgs[:3] {
				for v := range sent.Phase2a.All() {
					values[b+1] = int(v.String()[1] - '0')
				}
			}
			got[values] = true
		}
		if a.Outcome.Impossible != "" {
			clear(got)
		}
		if !maps.Equal(got, want) {
			t.Fatalf("%s\ngot %v, want %v", text, got, want)
		}
		possible += min(1, len(want))
	}
	if possible < stories/5 || possible > stories*4/5 {
		t.Errorf("%d of %d stories can happen; the test needs both kinds", possible, stories)
	}
}

func FuzzRead(f *testing.F) {
	f.Add("Scenario 1:\nS1: p1 a1X crash p2\nS2 P 1.1 A 1.1 Y (reboot)\nS3:")
	f.Fuzz(func(t *testing.T, text string) {
		reader := examrows.Stories.Rows.(*story.Reader)
		var script *story.Script
		sheet, err := play.Sheet(&paxos.Protocol, asking.Question{Story: text})
		if err == nil {
			script, err = reader.Read(sheet, nil, nil, nil)
		}
		switch {
		case err != nil && strings.Contains(err.Error(), "\n"):
			t.Errorf("the error has several lines: %v", err)
		case err == nil && script.Constants["acceptors"] != max(3, len(sheet.Lines)):
			t.Errorf("%d rows became %d acceptors", len(sheet.Lines), script.Constants["acceptors"])
		}
	})
}
