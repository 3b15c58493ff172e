package spec_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

// shop is a counter that two clerks increment in two steps.
type shop struct {
	X    int
	Seen [2]int
	PC   [2]spec.PC
}

func clerkPC(s *shop, i int) *spec.PC { return &s.PC[i] }

func clerks(body func(*shop, int, spec.Flow) string) spec.Model[shop] {
	return spec.Model[shop]{
		Name: "shop", Init: spec.Only(shop{}),
		Actions: []spec.Action[shop]{spec.ProcessEach("clerk", spec.Range(0, 1), clerkPC, body)},
		Properties: []spec.Property[shop]{spec.Invariant("Counted", func(s *shop) error {
			if s.PC[0].Is("Done") && s.PC[1].Is("Done") && s.X != 2 {
				return errors.New("an increment was lost")
			}
			return nil
		})},
	}
}

func incrementing(compares bool) spec.Model[shop] {
	return clerks(func(s *shop, i int, p spec.Flow) string {
		switch p {
		case p.At("read"):
			s.Seen[i] = s.X
		case p.At("write"):
			if compares && s.X != s.Seen[i] {
				return "read"
			}
			s.X = s.Seen[i] + 1
		default:
			panic("no such label")
		}
		return spec.Next
	})
}

func checked(t *testing.T, m spec.Checkable) (*explorer.Result, error) {
	t.Helper()
	return explorer.Check(t.Context(), m, explorer.CheckOptions{Liveness: true})
}

func sentences(b *explorer.Behaviour) (all []string) {
	for _, step := range b.Trace[1:] {
		all = append(all, step.Node+"|"+step.Sentence)
	}
	return all
}

func TestProcessLosesAnIncrement(t *testing.T) {
	got := sentences(checktest.Fixes(t, "Counted", incrementing).Violation())
	want := []string{"clerk0|clerk0: read", "clerk1|clerk1: read", "clerk0|clerk0: write", "clerk1|clerk1: write"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q; want %q", got, want)
	}
}

func started() (pc spec.PC) { pc.Goto("one"); return pc }

func TestSlipsOfProcesses(t *testing.T) {
	twoSteps := func(first, second func(*shop, int) string) spec.Model[shop] {
		return clerks(func(s *shop, i int, p spec.Flow) string {
			switch p {
			case p.At("one"):
				return first(s, i)
			case p.At("two"):
				return second(s, i)
			}
			return spec.Next
		})
	}
	next := func(s *shop, _ int) string { s.X = min(s.X+1, 2); return spec.Next }
	crashing := func(crash func(*shop)) spec.Model[shop] {
		m := twoSteps(next, next)
		m.Actions = append(m.Actions, spec.Do("Crash", func(s *shop) bool { crash(s); return true }))
		return m
	}
	asking := func(label string) spec.Model[shop] {
		m := twoSteps(next, next)
		m.Terminal = func(s *shop) bool { return s.PC[0].Is(label) }
		m.Properties = []spec.Property[shop]{spec.Reachable("There", m.Terminal)}
		return m
	}
	incrementing(true).Untyped() // another model has the label "write"
	for want, m := range map[string]spec.Model[shop]{
		`returned "tow"`:        twoSteps(func(*shop, int) string { return "tow" }, next),
		"changed the state":     twoSteps(func(s *shop, _ int) string { s.X++; return spec.Wait }, next),
		"was cleared":           crashing(func(s *shop) { s.PC[1] = spec.PC{} }),
		"that it does not have": crashing(func(s *shop) { s.PC[1].Goto("on") }),
		`no label "tow"`:        asking("tow"),
		`no label "write"`:      asking("write"),
		"the same field": {
			Name: "moving", Init: spec.Only(shop{PC: [2]spec.PC{{}, started()}}),
			Actions: []spec.Action[shop]{spec.Process("p", func(s *shop) *spec.PC { return &s.PC[s.X] },
				func(s *shop, p spec.Flow) string { p.At("one"); s.X = 1; return "one" })},
		},
		"reaches no case": clerks(func(*shop, int, spec.Flow) string { return spec.Wait }),
		`"same" twice`: clerks(func(_ *shop, _ int, p spec.Flow) string {
			p.At("same")
			p.At("same")
			return spec.Next
		}),
		"as many in every state": clerks(func(s *shop, _ int, p spec.Flow) string {
			if p == p.Any("pick", 2+s.X) {
				s.X++
			}
			return spec.Next
		}),
	} {
		if r, err := checked(t, m); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %+v, %v; want an error with %q", r, err, want)
		}
	}
}

func TestProcessesEndWaitOrRunForever(t *testing.T) {
	after := func(last string) spec.Model[shop] {
		m := clerks(func(s *shop, i int, p spec.Flow) string {
			switch p {
			case p.At("work"):
				s.Seen[i] = 1 - s.Seen[i]
			case p.At("rest"):
				if i == 1 {
					return last
				}
			}
			return spec.Next
		})
		m.Properties = nil
		return m
	}
	serving := after(spec.Wait)
	serving.Terminal = func(s *shop) bool { return s.PC[0].Is("Done") }
	for k, c := range []struct {
		model spec.Model[shop]
		want  explorer.Verdict
	}{
		{after(spec.Next), explorer.Holds}, {after("work"), explorer.Holds},
		{after(spec.Wait), explorer.Violated}, {serving, explorer.Holds},
	} {
		if r, err := checked(t, c.model); err != nil || r.Verdict != c.want {
			t.Errorf("case %d: got %+v, %v; want %s", k, r, err, c.want)
		}
	}
}

type caller struct{ spec.Index }

func (c caller) String() string { return spec.Name("c", c) }

type call struct {
	Caller  caller
	IsReply bool
	Granted bool
}

func (c call) Ends() (from, to any) {
	if c.IsReply {
		return "desk", c.Caller
	}
	return c.Caller, "desk"
}

type hotline struct {
	Desk    spec.PC
	Serving caller
	Callers spec.Fn[caller, spec.PC, [4]spec.PC]
	Net     spec.MessageBag[call]
}

func calls(s *hotline) spec.Channel[call] { return &s.Net }

func askDesk(s *hotline, me caller, p spec.Flow) string {
	var m call
	switch p {
	case p.At("ask"):
		s.Net.Send(call{Caller: me})
	case spec.On(p, "await", calls, &m):
		if !m.Granted {
			return "ask"
		}
	}
	return spec.Next
}

func desk(s *hotline, p spec.Flow) string {
	var m call
	switch p {
	case spec.On(p, "listen", calls, &m):
		s.Serving = m.Caller
	case p.Either("answer", "grant", "refuse"):
		s.Net.Send(call{s.Serving, true, p.Choice == 0})
		s.Serving = caller{}
		return "listen"
	}
	return spec.Next
}

func hotlineOf(n int) spec.Model[hotline] {
	callers := spec.NewDomain[caller](n)
	areDone := func(s *hotline) bool {
		runs := func(c caller) bool { return !s.Callers.Get(c).Is("Done") }
		return !slices.ContainsFunc(slices.Collect(callers.All()), runs)
	}
	return spec.Model[hotline]{
		Name: "hotline", Init: spec.Only(hotline{}), Terminal: areDone, Fairness: []spec.Fairness{spec.Fair()},
		Domains: []spec.AnyDomain{callers}, Symmetry: []spec.AnyDomain{callers},
		Actions: []spec.Action[hotline]{
			spec.ProcessEach("", callers.All(), func(s *hotline, c caller) *spec.PC { return s.Callers.At(c) }, askDesk),
			spec.Process("desk", func(s *hotline) *spec.PC { return &s.Desk }, desk),
		},
		Properties: []spec.Property[hotline]{spec.Eventually("Served", areDone)},
	}
}

func TestStepsReceiveAndChoose(t *testing.T) {
	// A caller is about to ask, has asked, is being served, has one of two replies, or is done. The desk serves one.
	m := hotlineOf(2)
	r := checktest.Refute(t, m, "Served")
	if loop := strings.Join(sentences(r.Violation()), "\n"); !strings.Contains(loop, "desk|desk: answer (refuse)") {
		t.Errorf("the counterexample is:\n%s", loop)
	}
	m.Properties, m.Symmetry = nil, nil
	if r := checktest.Run(t, m); r.Distinct != 6*6-1 {
		t.Errorf("got %d states", r.Distinct)
	}
}

// Each caller has two processes, and each of those gets its turn. Symmetry leaves a multiset of three of 2*2 states.
func TestPrefixKeepsSymmetryAndFairness(t *testing.T) {
	type pairs = spec.Fn[caller, [2]spec.PC, [3][2]spec.PC]
	callers := spec.NewDomain[caller](3)
	looping := func(k int, name string) spec.Action[pairs] {
		pc := func(s *pairs, c caller) *spec.PC { return &s.At(c)[k] }
		return spec.ProcessEach(name, callers.All(), pc, func(_ *pairs, _ caller, p spec.Flow) string {
			switch p {
			case p.At(name + "Up"):
			case p.At(name + "Down"):
				return name + "Up"
			}
			return spec.Next
		})
	}
	m := spec.Model[pairs]{
		Name: "pairs", Init: spec.Only(pairs{}), Domains: []spec.AnyDomain{callers}, Symmetry: []spec.AnyDomain{callers},
		Actions: []spec.Action[pairs]{looping(0, "sender"), looping(1, "timer")}, Fairness: []spec.Fairness{spec.Fair()},
		Properties: []spec.Property[pairs]{spec.AlwaysEventually("Ticks", func(s *pairs) (some bool) {
			for c := range callers.All() {
				some = some || s.Get(c)[1].Is("timerDown")
			}
			return some
		})},
	}
	r := checktest.Run(t, m, func(o *explorer.CheckOptions) { o.LiveSymmetry = 1 })
	if got := fmt.Sprint(r.Distinct, len(r.Ledger.FairProcesses[0].Processes)); got != fmt.Sprint(6*5*4/6, 6) {
		t.Errorf("got %s states and processes; %s", got, r.Ledger.Asymmetric)
	}
}

type bitMask struct{ Bits uint8 }

func (m bitMask) Display() any { return fmt.Sprintf("%08b", m.Bits) }

func TestDisplayedStructHoldsBits(t *testing.T) {
	type masked struct {
		M    bitMask
		List []bitMask
		Map  map[int]bitMask
	}
	checktest.Run(t, spec.Model[masked]{
		Name: "mask", Init: spec.Only(masked{List: make([]bitMask, 1)}),
		Actions: []spec.Action[masked]{spec.Do("Flip", func(s *masked) bool {
			s.M.Bits, s.List[0].Bits = ^s.M.Bits, s.List[0].Bits+1
			return true
		})},
	})
	checktest.Run(t, spec.Model[bitMask]{
		Name: "mask", Init: spec.Only(bitMask{}),
		Actions: []spec.Action[bitMask]{spec.Do("Count", func(s *bitMask) bool { s.Bits++; return true })},
	})
}

// workshop has six workers who go round eight stations, of which each has room for one.
type workshop[P any] struct {
	PC    [6]P
	Taken [8]bool
	Parts [6]int8
}

func pass[P any](s *workshop[P], i, from int) bool {
	to := (from + 1) % 8
	if s.Taken[to] {
		return false
	}
	if s.Taken[from], s.Taken[to] = false, to%2 == 1 && to < 4; from == 7 {
		s.Parts[i] = (s.Parts[i] + 1) % (1 + int8(i%2))
	}
	return true
}

func workshopOfProcesses() spec.Model[workshop[spec.PC]] {
	type S = workshop[spec.PC]
	body := func(s *S, i int, p spec.Flow) string {
		next, moves := spec.Next, false
		switch p {
		case p.At("s0"):
			moves = pass(s, i, 0)
		case p.At("s1"):
			moves = pass(s, i, 1)
		case p.At("s2"):
			moves = pass(s, i, 2)
		case p.At("s3"):
			moves = pass(s, i, 3)
		case p.At("s4"):
			moves = pass(s, i, 4)
		case p.At("s5"):
			moves = pass(s, i, 5)
		case p.At("s6"):
			moves = pass(s, i, 6)
		case p.At("s7"):
			next, moves = "s0", pass(s, i, 7)
		}
		if !moves {
			return spec.Wait
		}
		return next
	}
	pc := func(s *S, i int) *spec.PC { return &s.PC[i] }
	workers := spec.ProcessEach("w", spec.Range(0, 5), pc, body)
	return spec.Model[S]{Name: "workshop", Init: spec.Only(S{}), Actions: []spec.Action[S]{workers}}
}

func workshopOfASwitch() spec.Model[workshop[int32]] {
	type S = workshop[int32]
	step := spec.ForAll("Step", spec.Range(0, 5), func(s *S, i int) bool {
		moves := false
		switch s.PC[i] {
		case 0:
			moves = pass(s, i, 0)
		case 1:
			moves = pass(s, i, 1)
		case 2:
			moves = pass(s, i, 2)
		case 3:
			moves = pass(s, i, 3)
		case 4:
			moves = pass(s, i, 4)
		case 5:
			moves = pass(s, i, 5)
		case 6:
			moves = pass(s, i, 6)
		case 7:
			moves = pass(s, i, 7)
		}
		if moves {
			s.PC[i] = (s.PC[i] + 1) % 8
		}
		return moves
	})
	return spec.Model[S]{Name: "workshop", Init: spec.Only(S{}), Actions: []spec.Action[S]{step}}
}

// At most one of six workers is at station 1, and at most one at station 3. Three of them count parts modulo 2.
func TestProcessesHaveTheStatesOfASwitch(t *testing.T) {
	if testing.Short() {
		t.Skip("it has a million states")
	}
	const want = (6*6*6*6*6*6 + 2*6*(6*6*6*6*6) + 6*5*(6*6*6*6)) * 8
	for _, m := range []spec.Checkable{workshopOfProcesses(), workshopOfASwitch()} {
		if r := checktest.Run(t, m); r.Distinct != want {
			t.Errorf("got %d states; want %d", r.Distinct, want)
		}
	}
}

// BenchmarkProcess compares a process with the same model written as one action.
func BenchmarkProcess(b *testing.B) {
	for name, m := range map[string]spec.Checkable{"process": workshopOfProcesses(), "switch": workshopOfASwitch()} {
		b.Run(name, func(b *testing.B) {
			opts := explorer.CheckOptions{Options: explorer.Options{Workers: 1}}
			if testing.Short() {
				opts.MaxStates = 1000
			}
			for b.Loop() {
				if _, err := explorer.Check(b.Context(), m, opts); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
