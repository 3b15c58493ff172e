package nakamoto_test

import (
	"fmt"
	"math"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/nakamoto"
	"github.com/mcheck/mcheck/spec/spectest"
)

var small = nakamoto.Config{Confirmations: 2, Honest: 3, Adversary: 2}

func TestTable(t *testing.T) { modeltest.Table(t, small.Model(), "LongestChain.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &nakamoto.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, small.Model()) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &nakamoto.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &nakamoto.Protocol, "LongestChain.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &nakamoto.Protocol) }

// TestOneBlockMore: as many blocks as confirmations are not enough for the adversary, and one more is.
func TestOneBlockMore(t *testing.T) {
	for n := 1; n <= 3; n++ {
		for adversary, want := range map[int]explorer.Verdict{n: explorer.Holds, n + 1: explorer.Violated} {
			c := modeltest.Constants(t, &nakamoto.Protocol, map[string]int{"confirmations": n, "honest": n + 1, "adversary": adversary}, "")
			if r := modeltest.Check(t, &nakamoto.Protocol, c, explorer.CheckOptions{Properties: []string{"ConfirmedStays"}}); r.Verdict != want {
				t.Errorf("%d confirmations, %d blocks of the adversary: %s, want %s", n, adversary, r.Verdict, want)
			}
		}
	}
}

// TestOdds computes the table in doc.go.
func TestOdds(t *testing.T) {
	text, err := os.ReadFile("doc.go")
	if err != nil {
		t.Fatal(err)
	}
	_, table, found := strings.Cut(string(text), "//	share | 1 confirmation")
	if !found {
		t.Fatal("doc.go has no table")
	}
	for k, row := range strings.Split(table, "\n")[1:6] {
		share := float64(k+1) / 10
		cells := strings.Split(strings.TrimPrefix(row, "//	"), "|")
		if want := fmt.Sprintf("%.0f %%", 100*share); strings.TrimSpace(cells[0]) != want {
			t.Fatalf("row %q, want %s", row, want)
		}
		for i, n := range []int{1, 2, 3, 6, 10} {
			cell := strings.TrimSuffix(strings.TrimSpace(cells[i+1]), " %")
			digits := len(strings.TrimLeft(strings.ReplaceAll(cell, ".", ""), "0"))
			got, err := strconv.ParseFloat(cell, 64)
			if err != nil {
				t.Fatal(err)
			}
			want, _ := strconv.ParseFloat(strconv.FormatFloat(100*nakamoto.Undone(share, n), 'g', digits, 64), 64)
			if math.Abs(got-want) > 1e-9 {
				t.Errorf("a share of %v, %d confirmations: %v %%, want %v %%", share, n, got, want)
			}
		}
	}
}

// TestRace: the probabilities are those of the race itself, followed block by block.
func TestRace(t *testing.T) {
	for _, share := range []float64{0.1, 0.3} {
		for _, n := range []int{1, 2, 6} {
			if got, want := nakamoto.Undone(share, n), race(share, n); math.Abs(got-want) > 1e-9 {
				t.Errorf("a share of %v, %d confirmations: %v, want %v", share, n, got, want)
			}
		}
	}
}

// race returns the probability that the payment is undone within 300 blocks.
func race(share float64, confirmations int) (undone float64) {
	type state struct{ confirmations, lead int } // the adversary's chain is longer by the lead
	chances := map[state]float64{{0, 1}: 1}
	for range 300 {
		next := map[state]float64{}
		for s, chance := range chances {
			if s.confirmations == confirmations && s.lead > 0 {
				undone += chance
				continue
			}
			next[state{s.confirmations, s.lead + 1}] += chance * share
			next[state{min(s.confirmations+1, confirmations), s.lead - 1}] += chance * (1 - share)
		}
		chances = next
	}
	return undone
}

// TestEnough: more confirmations are needed for less than 0.1 % than the end of Nakamoto's section 11 says. The numbers follow
// from the formula of Grunspan and Pérez-Marco, "Double Spend Races", arXiv:1702.02867.
func TestEnough(t *testing.T) {
	for share, want := range map[float64]int{0.1: 6, 0.15: 9, 0.2: 13, 0.25: 20, 0.3: 32, 0.35: 58, 0.4: 133, 0.45: 539} {
		n := 0
		for nakamoto.Undone(share, n) >= 0.001 {
			n++
		}
		if n != want {
			t.Errorf("a share of %v: %d confirmations, want %d", share, n, want)
		}
	}
}
