package ltl

import (
	"math/rand/v2"
	"slices"
	"testing"
)

func letters(word []uint64) (out []Letter) {
	for _, w := range word {
		out = append(out, Letter{First: w})
	}
	return out
}

// nested returns a formula over four atoms in which the forms that Cases recognises are frequent.
func nested(r *rand.Rand, depth int) *Formula {
	if depth == 0 {
		return Prop(r.IntN(4))
	}
	f, g := nested(r, r.IntN(depth)), nested(r, depth-1)
	return []*Formula{
		Negate(g), Both(f, g), Either(f, g), Both(g, f), Either(g, f), Before(f, g), Box(g), Diamond(g),
		Box(Diamond(f)), Diamond(Box(f)), Either(Diamond(Box(f)), Box(Diamond(Prop(2)))),
	}[r.IntN(11)]
}

func (c *Case) holds(word []Letter, loop int) bool {
	for _, f := range c.Fair {
		premise := Diamond(Box(f.Enabled))
		if f.Strong {
			premise = Box(Diamond(f.Enabled))
		}
		if !Either(Negate(premise), Box(Diamond(f.Taken))).Holds(word, loop) {
			return false
		}
	}
	own := make([]Letter, len(word))
	for k := range word {
		for a, atom := range c.Atoms {
			if atom.Of(word[k]) {
				own[k] = own[k].With(a)
			}
		}
	}
	return c.Rest.Holds(own, loop)
}

func TestCasesAreEquivalent(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for range 1500 {
		f := nested(r, 1+r.IntN(5))
		cases := Cases(f, Letter{First: 0b1100})
		for range 8 {
			word := make([]Letter, 1+r.IntN(4))
			for k := range word {
				word[k].First = r.Uint64N(16)
			}
			loop := r.IntN(len(word))
			got := slices.ContainsFunc(cases, func(c Case) bool { return c.holds(word, loop) })
			if got != f.Holds(word, loop) {
				t.Fatalf("%s on %v, loop at %d: the cases say %v", f.Format([]string{"p", "q", "A", "B"}), word, loop, got)
			}
		}
	}
}

func TestCasesStaySmall(t *testing.T) {
	const n = 200
	var steps Letter
	var recurring, stable, weak, strong, responses []*Formula
	for k := range n {
		p, a := Prop(k), Prop(n+k)
		steps = steps.With(n + k)
		recurring, stable = append(recurring, Box(Diamond(p))), append(stable, Diamond(Box(p)))
		weak = append(weak, Either(Negate(Diamond(Box(p))), Box(Diamond(a))))
		strong = append(strong, Either(Negate(Box(Diamond(p))), Box(Diamond(a))))
		responses = append(responses, Either(Negate(p), Diamond(Prop((k+1)%n))))
	}
	for name, tt := range map[string]struct {
		f     *Formula
		cases int
	}{
		"recurring":          {Join(And, recurring), 1},
		"stable":             {Join(And, stable), 1},
		"fairness":           {Join(And, slices.Concat(weak, strong, stable)), 1},
		"violated fairness":  {Negate(Join(And, strong)), n},
		"violated responses": {Negate(Box(Join(And, responses))), n},
	} {
		cases := Cases(tt.f, steps)
		if len(cases) != tt.cases {
			t.Errorf("%s: %d cases, expected %d", name, len(cases), tt.cases)
		}
		for _, c := range cases {
			if a, err := Translate(c.Rest); err != nil || len(a.States) > 2 {
				t.Fatalf("%s: automaton %v, error %v", name, a, err)
			}
		}
	}
}

func TestLetter(t *testing.T) {
	var s Speller
	atoms := []int{0, 63, 64, 71, 72, 300}
	var joined Letter
	for _, a := range atoms {
		s.Add(a)
		joined = Letter{}.With(a).Union(joined)
	}
	l := s.Letter()
	if l != joined || s.Letter() != (Letter{}) {
		t.Errorf("spelt %v, joined %v", l, joined)
	}
	for a := range 400 {
		if l.Has(a) != slices.Contains(atoms, a) {
			t.Errorf("Has(%d) = %v", a, l.Has(a))
		}
	}
}
