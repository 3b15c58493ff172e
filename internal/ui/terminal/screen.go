package terminal

import (
	"context"
	"time"

	"github.com/mcheck/mcheck/internal/ui/explore"
)

// screen is what the user sees, and what their keys do to it.
type screen struct {
	service *explore.Service
	command func(explore.Request) string

	view   *explore.View
	trail  []explore.Step // the steps so far, and after them those that the user has gone back from
	steps  list           // that are possible
	goals  list           // that can be looked for
	page   page
	top    int     // the first row that is seen of a page that is text
	search *search // that goes on, or nil
	answer span    // of the last search, until a step leaves what it has found
	// violates is the property that the last search has found violated, if any.
	violates string
	notice   string // until the next key
	over     bool
}

// page is what the screen shows. It decides what the keys do.
type page uint8

const (
	choose page = iota // the next step
	goal               // what to look for
	whole              // the whole state, which a small terminal has no room for otherwise
	help
)

// search is a search for a violation or a witness.
type search struct {
	goal  string
	began time.Time
	stop  context.CancelFunc
	found chan answer
}

type answer struct {
	view *explore.View
	err  error
}

func newScreen(ctx context.Context, service *explore.Service, begin explore.Request, command func(explore.Request) string) (*screen, error) {
	service.Steps = 10_000 // the filter finds the one that is wanted, and a page would have to show all
	v, err := service.Answer(ctx, begin)
	if err != nil {
		return nil, err
	}
	s := &screen{service: service, command: command}
	s.goals.rows = append(s.goals.rows, row{path: explore.Anything, label: "any violation"})
	for _, p := range v.Properties {
		label := "a violation of " + p.Name
		if p.Witness {
			label = "the witness " + p.Name
		}
		s.goals.rows = append(s.goals.rows, row{path: p.Name, label: label, text: p.Doc})
	}
	s.arrive(v)
	return s, nil
}

// request asks for a state of the model that is shown.
func (s *screen) request(path string) explore.Request {
	v := s.view
	return explore.Request{Model: v.Model, Constants: v.Constants, Chosen: v.Chosen, Bug: v.Bug, Path: path}
}

// press does what a key is for. The key is what it types, or its name.
func (s *screen) press(ctx context.Context, key string) {
	s.notice = ""
	switch {
	case key == "Ctrl-C":
		s.over = true
	case s.search != nil:
		if key == "Esc" {
			s.search.stop()
			s.search, s.notice = nil, "The search was stopped."
		}
	case s.page == help || s.page == whole:
		s.read(key)
	case s.list().press(key):
	case key == "Enter":
		s.enter(ctx)
	case s.page == goal:
		if key == "Esc" || key == "q" || key == "Left" || key == "Backspace" {
			s.page = choose
		}
	default:
		s.travel(ctx, key)
	}
}

func (s *screen) list() *list {
	if s.page == goal {
		return &s.goals
	}
	return &s.steps
}

// read moves through a text. Any key that does not leads back from it.
func (s *screen) read(key string) {
	switch key {
	case "Up":
		s.top--
	case "Down":
		s.top++
	default:
		s.page = choose
	}
}

// enter takes the selected step, or looks for the selected property.
func (s *screen) enter(ctx context.Context) {
	r := s.list().selected()
	switch {
	case r == nil:
	case s.page == goal:
		s.find(ctx, r.path)
	default:
		s.visit(ctx, r.path)
	}
}

// travel handles the keys that move along the trail, open another page or quit.
func (s *screen) travel(ctx context.Context, key string) {
	at := len(s.view.Steps) - 1
	switch key {
	case "q":
		s.over = true
	case "Left", "Backspace":
		s.jump(ctx, at-1)
	case "Right":
		s.jump(ctx, at+1)
	case "Home":
		s.jump(ctx, 0)
	case "End":
		s.jump(ctx, len(s.trail)-1)
	case "f":
		s.page, s.goals = goal, list{rows: s.goals.rows}
	case "s":
		s.page, s.top = whole, 0
	case "?":
		s.page, s.top = help, 0
	case "c":
		s.notice = s.command(s.request(s.view.Path))
	}
}

// jump goes to the k-th state of the trail; before the first one is the choice among the initial states.
func (s *screen) jump(ctx context.Context, k int) {
	switch {
	case k < 0:
		s.visit(ctx, "")
	case k < len(s.trail):
		s.visit(ctx, s.trail[k].Path)
	}
}

func (s *screen) visit(ctx context.Context, path string) {
	v, err := s.service.Answer(ctx, s.request(path))
	if err != nil {
		s.notice = err.Error()
		return
	}
	s.arrive(v)
}

// arrive shows a state. It forgets the steps that the user has gone back from, unless the state is one of the trail's.
func (s *screen) arrive(v *explore.View) {
	n := len(v.Steps)
	if n > len(s.trail) || n > 0 && s.trail[n-1].Path != v.Path {
		s.trail, s.answer = v.Steps, span{}
	}
	s.view, s.page, s.steps = v, choose, list{}
	for _, next := range v.Next {
		if next.Changes == "" {
			continue // it leads here again
		}
		if n < len(s.trail) && next.Path == s.trail[n].Path {
			s.steps.at = len(s.steps.rows)
		}
		s.steps.rows = append(s.steps.rows, describe(next, s.before(n)))
	}
}

// before returns the step before the k-th of the trail, which is empty if there is none.
func (s *screen) before(k int) explore.Step {
	if k == 0 {
		return explore.Step{}
	}
	return s.trail[k-1]
}

// find begins to look for the shortest way to a property's violation, or to a witness.
func (s *screen) find(ctx context.Context, name string) {
	r := s.request(s.view.Path)
	r.Find = name
	label := name
	for _, g := range s.goals.rows {
		if g.path == name {
			label = g.label
		}
	}
	ctx, stop := context.WithCancel(ctx)
	s.search = &search{goal: label, began: time.Now(), stop: stop, found: make(chan answer, 1)}
	go func(found chan<- answer) {
		v, err := s.service.Answer(ctx, r)
		found <- answer{v, err}
	}(s.search.found)
}

// finish shows what a search has found.
func (s *screen) finish(a answer) {
	s.search.stop()
	s.search = nil
	if a.err != nil {
		s.notice = a.err.Error()
		return
	}
	s.arrive(a.view)
	s.answer, s.violates = span{a.view.Answer, strong}, a.view.Violates
	if a.view.Refuted {
		s.answer.style = alarm
	}
}
