package infer

import (
	"math/rand/v2"
	"testing"
)

func begin(t *testing.T, p *Problem, opts Options, outcome Outcome) *Session {
	t.Helper()
	session, r, err := Begin(t.Context(), p, opts)
	if err != nil || r.Outcome != outcome {
		t.Fatalf("got %+v, %v; expected the outcome %s", r, err, outcome)
	}
	return session
}

func TestLemmasAreGeneralisedAtAnotherSize(t *testing.T) {
	p, three := election{n: 1}.problem(), election{n: 3} // one server needs no lemma
	p.Larger = three.problem()
	r, err := begin(t, p, Options{Samples: 4000}, Found).Generalise(t.Context(), Lesson{})
	if err != nil || r.Outcome != Found || r.FailsWhenLarger() || three.escaping(r.Lemmas) != nil {
		t.Fatalf("got %+v, %v", r, err)
	}
	for k, c := range r.Removes {
		if c.In != p.Larger || r.Lemmas[k].Holds(p.Larger, c.From) {
			t.Errorf("%s does not remove %+v", r.Lemmas[k].Format(p), c)
		}
	}
}

func TestLessonsSupplyWhatSamplingMisses(t *testing.T) {
	three := election{n: 3}
	lesson := Lesson{Size: three.problem()}
	lesson.Size.Mutate = func(State, *rand.Rand) State { return nil }
	session := begin(t, election{n: 1}.problem(), Options{Samples: 1}, Found)
	lesson.From = three.escaping(nil)
	for round := 0; lesson.From != nil; round++ {
		r, err := session.Generalise(t.Context(), lesson)
		if err != nil || r.Outcome != Found || round > 50 {
			t.Fatalf("round %d: got %+v, %v", round, r, err)
		}
		lesson.From = three.escaping(r.Lemmas)
	}
	unsafe := Lesson{Size: election{n: 2, voteTwice: true}.problem()}
	if r, err := session.Generalise(t.Context(), unsafe); r != nil || err != nil {
		t.Errorf("got %+v, %v at an unsafe size", r, err)
	}
}

func TestASearchIsResumedWhenItsEffortIsUsedUp(t *testing.T) {
	e := election{n: 3}
	r, err := begin(t, e.problem(), Options{Samples: 4000, Effort: 1}, Stopped).Resume(t.Context())
	if err != nil || r.Outcome != Found || e.escaping(r.Lemmas) != nil {
		t.Errorf("got %+v, %v", r, err)
	}
}
