package figure

import (
	"maps"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
)

// Passage is the part of a run that leads to one of the states of [Panels].
type Passage struct {
	Panel       rune // the letter of that state
	First, Last int  // its steps; both are 0 for the initial state
	// Steps are those worth a sentence. The last is Last, unless the passage is a long part of a loop.
	Steps []int
	// Abridged is set if Steps lacks some that have a row in the space-time diagram.
	Abridged bool
}

// A run of more than fewSteps rows is abridged, and no passage of it keeps more than longestPassage steps.
const fewSteps, longestPassage = 24, 20

// Passages divides a behaviour at the states that [Panels] draws. The step that closes a loop follows the trace.
func Passages(v *explorer.Behaviour, o Options) (all []Passage) {
	s := newStory(v, o)
	host := s.fold(behaviour.Messages(s.steps))
	first, rows := 1, 0
	for i, last := range s.choose() {
		p := Passage{Panel: 'a' + rune(i), First: min(first, last), Last: last}
		for k := p.First; k <= last; k++ {
			if host[k] == k || k == last {
				p.Steps = append(p.Steps, k)
			}
		}
		all = append(all, p)
		rows += len(p.Steps)
		first = last + 1
	}
	if rows > fewSteps {
		for i := range all {
			s.abridge(&all[i])
		}
	}
	return all
}

// abridge keeps the events of the environment and the steps that change the picture.
func (s *story) abridge(p *Passage) {
	var kept []int
	before := p.First - 1 // a step is credited with the changes of those that are folded into its row
	for _, k := range p.Steps {
		if k == p.Last || s.steps[k].Event != "" || s.changesPicture(before, k) {
			kept = append(kept, k)
		}
		before = k
	}
	if inLoop := s.loop >= 0 && p.First > s.loop; inLoop && !s.faulty(p.Last) { // its beginning shows the pattern
		kept = kept[:min(len(kept), longestPassage)]
	}
	kept = kept[max(0, len(kept)-longestPassage):]
	p.Abridged = len(kept) < len(p.Steps)
	p.Steps = kept
}

func (s *story) changesPicture(before, k int) bool {
	return !s.steps[k].Bookkeeping && !maps.Equal(s.facts(before), s.facts(k))
}
