package explore

import (
	"fmt"
	"maps"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/adequacy"
)

// Model is a model that can be asked about.
type Model struct {
	Name      string     `json:"name"`
	Doc       string     `json:"doc"`
	Topic     string     `json:"topic,omitempty"`
	Constants []Constant `json:"constants"`
	Bugs      []Bug      `json:"bugs"`
	// Preferred holds the constants to put in a new request, by bug, with "" for none. It has those whose defaults on
	// the command line differ from what a request means by omitting them, and those of a bug's lesson.
	Preferred map[string]map[string]string `json:"preferred,omitempty"`
	// Questions lists what Request.Question can ask.
	Questions []QuestionKind `json:"questions,omitempty"`
}

// Constant is a constant of a model.
type Constant struct {
	Name    string `json:"name"`
	Doc     string `json:"doc"`
	Default string `json:"default"`
	// Values lists those that it can have.
	Values []string `json:"values"`
}

// Bug is a mistake that can be built into a model.
type Bug struct {
	Name string `json:"name"`
	Doc  string `json:"doc"`
}

// Models lists the models of the service.
func (s *Service) Models() []Model {
	all := []Model{}
	for k := range s.entries {
		e := s.entries[k].Stable()
		m := Model{Name: e.Name, Doc: e.Doc, Topic: e.Topic, Constants: []Constant{}, Bugs: []Bug{}}
		for _, p := range e.Params {
			c := Constant{Name: p.Name, Doc: p.Doc, Default: fmt.Sprint(p.Value(p.Default))}
			low, high := p.Range()
			for v := low; v <= high; v++ {
				c.Values = append(c.Values, fmt.Sprint(p.Value(v)))
			}
			m.Constants = append(m.Constants, c)
		}
		m.Questions = s.questionKinds(e)
		m.prefer(e, "")
		for _, b := range e.Bugs {
			m.prefer(e, b.Name)
			m.Bugs = append(m.Bugs, Bug{b.Name, b.Doc})
		}
		all = append(all, m)
	}
	return all
}

// prefer fills in m.Preferred for a bug.
func (m *Model) prefer(e *catalog.Entry, bug string) {
	values, texts := adequacy.Preferred(e, bug), map[string]string{}
	if l := adequacy.Lesson(e, bug); l != nil && l.Steps == nil && bug != "" { // a short search finds the bug there
		maps.Copy(values, l.Values)
	}
	if len(values) == 0 {
		return
	}
	for _, p := range e.Params {
		if v, ok := values[p.Name]; ok {
			texts[p.Name] = fmt.Sprint(p.Value(v))
		}
	}
	if m.Preferred == nil {
		m.Preferred = map[string]map[string]string{}
	}
	m.Preferred[bug] = texts
}
