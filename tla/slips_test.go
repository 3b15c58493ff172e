package tla_test

import (
	"errors"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/tla"
)

// classOf checks a model as a test does, and returns the class of its exit status.
func classOf(t *testing.T, model spec.Checkable, o explorer.Options) outcome.Class {
	t.Helper()
	r, err := explorer.Check(t.Context(), model, explorer.CheckOptions{Options: o, Liveness: true})
	if errors.As(err, new(*tlafiles.DoubtError)) {
		return outcome.Invalid
	}
	m, failed := model.Untyped().Compile(machine.CompileOptions{})
	if err != nil || failed != nil {
		t.Fatal(err, failed)
	}
	t.Log(r.Verdict, r.Reservations)
	return search.Class(r, m)
}

// moduleOf loads the body of a module. An empty configuration stands for none.
func moduleOf(t *testing.T, body, config string) spec.Checkable {
	t.Helper()
	files := fstest.MapFS{"M.tla": {Data: []byte("---- MODULE M ----\nEXTENDS Naturals\n" + body + "\n====")}}
	if config != "" {
		files["M.cfg"] = &fstest.MapFile{Data: []byte(config)}
	}
	model, err := tla.Model("M.tla", tla.Options{FS: files})
	if err != nil {
		t.Fatal(err)
	}
	return model
}

type number int

// cells is the state of all Go models in this file.
type cells struct {
	X, Y   int
	Ballot number
	Role   string
}

func when(name string, guard func(*cells) bool, update func(*cells)) *spec.Action0[cells] {
	return spec.Do(name, func(s *cells) bool {
		if !guard(s) {
			return false
		}
		update(s)
		return true
	})
}

func xIs(k int) func(*cells) bool { return func(s *cells) bool { return s.X == k } }
func setX(k int) func(*cells)     { return func(s *cells) { s.X = k } }

func goModel(actions ...spec.Action[cells]) spec.Model[cells] {
	return spec.Model[cells]{Name: "m", Init: spec.Only(cells{}), Actions: actions}
}

// waiter waits for a flag that its partner may forget to set. If backsOff is set, each attempt takes two steps.
func waiter(forgets, backsOff bool) spec.Model[cells] {
	m := goModel(
		spec.ForAll("Signal", spec.Range(1, 2), func(s *cells, to int) bool {
			if s.Y != 0 || to == 1 && !forgets {
				return false
			}
			s.Y = to
			return true
		}),
		when("Wait", func(s *cells) bool { return s.X < 2 }, func(s *cells) {
			if s.Y == 2 {
				s.X = 2
			} else if backsOff {
				s.X = 1 - s.X
			}
		}))
	m.Terminal = xIs(2)
	return m
}

func waiterModule(values, attempt string) string {
	return `(* --algorithm W
variables y = 0;
process S = 1 begin Signal: with to \in ` + values + ` do y := to end with end process;
process W = 2 begin Wait: while y # 2 do ` + attempt + ` end while end process;
end algorithm *)`
}

// bidder raises a ballot until it finishes. With duels set, it can go on raising it instead.
func bidder(duels bool) spec.Model[cells] {
	bids := func(s *cells) bool { return s.X == 0 || s.X == 1 && duels }
	m := goModel(
		when("Bid", bids, func(s *cells) { s.X, s.Ballot = 1, s.Ballot+1 }),
		when("Finish", xIs(1), setX(2)),
		when("Again", xIs(2), setX(0)))
	m.Fairness = []spec.Fairness{spec.WF("Bid", "Finish")}
	m.Properties = []spec.Property[cells]{spec.AlwaysEventually("Finishes", xIs(2))}
	return m
}

func bounded(m spec.Model[cells]) spec.Model[cells] {
	m.Constraints = []spec.Constraint[cells]{{Name: "small", Holds: func(s *cells) bool { return s.Ballot < 3 }}}
	m.Actions = append(m.Actions[:2:2], when("Again", xIs(2), func(s *cells) { *s = cells{} }))
	return m
}

func counted(m spec.Model[cells]) spec.Model[cells] {
	m.Counters = []spec.Counter{spec.NewCounter[number](1)}
	return m
}

// bidderModule is bidder. raised is the ballot after a bid.
func bidderModule(bids, raised string) string {
	return `VARIABLES x, b
Bid == x \in ` + bids + ` /\ x' = 1 /\ b' = ` + raised + `
Finish == x = 1 /\ x' = 2 /\ UNCHANGED b
Again == x = 2 /\ x' = 0 /\ b' = 0
Spec == x = 0 /\ b = 0 /\ [][Bid \/ Finish \/ Again]_<<x, b>> /\ WF_<<x, b>>(Bid \/ Finish)
Finishes == []<>(x = 2)
Small == b < 3`
}

// sender repeats its message into a bounded queue that may lose it.
func sender() spec.Model[cells] {
	inFlight := func(s *cells) bool { return s.Y > 0 }
	m := goModel(
		when("Send", xIs(0), func(s *cells) { s.Y++ }).Bound("y < 2", func(s *cells) bool { return s.Y < 2 }),
		when("Deliver", inFlight, func(s *cells) { s.X, s.Y = 1, s.Y-1 }),
		when("Lose", inFlight, func(s *cells) { s.Y-- }))
	m.Environment, m.Terminal = spec.Environment{"Lose": spec.Loss}, xIs(1)
	m.Fairness = []spec.Fairness{spec.WF("Send"), spec.SF("Deliver")}
	m.Properties = []spec.Property[cells]{spec.Eventually("Arrives", xIs(1))}
	return m
}

const senderModule = `VARIABLES x, y
Send == x = 0 /\ y' = y + 1 /\ UNCHANGED x
Deliver == y > 0 /\ x' = 1 /\ y' = y - 1
Lose == y > 0 /\ y' = y - 1 /\ UNCHANGED x
Spec == x = 0 /\ y = 0 /\ [][Send \/ Deliver \/ Lose]_<<x, y>> /\ WF_<<x, y>>(Send) /\ SF_<<x, y>>(Deliver)
Arrives == <>(x = 1)
Small == y <= 2`

// toggle has one property that is not vacuous, and one with the given premise.
func toggle(premise int) spec.Model[cells] {
	m := goModel(spec.Do("Flip", func(s *cells) bool { s.X = 1 - s.X; return true }))
	m.Fairness = []spec.Fairness{spec.Fair()}
	m.Properties = []spec.Property[cells]{
		spec.AlwaysEventually("Often", xIs(1)),
		spec.Temporal("Back", spec.LeadsTo(spec.Pred("premise", xIs(premise)), spec.Pred("zero", xIs(0)))),
	}
	return m
}

func toggleModule(premise string) string {
	return `VARIABLE x
Spec == x = 0 /\ [][x' = 1 - x]_x /\ WF_x(x' = 1 - x)
Often == []<>(x = 1)
Back == x = ` + premise + ` ~> x = 0`
}

// election must never have a leader, and has one if Win tests for "candidate".
func election(tested string) spec.Model[cells] {
	m := goModel(
		when("Stand", func(s *cells) bool { return s.Role == "" }, func(s *cells) { s.Role = "candidate" }),
		when("Win", func(s *cells) bool { return s.Role == tested }, setX(1)))
	m.AllowDeadlock, m.Properties = true, []spec.Property[cells]{never(xIs(1))}
	return m
}

func never(bad func(*cells) bool) spec.Property[cells] {
	return spec.Invariant("Safe", func(s *cells) error {
		if bad(s) {
			return errors.New("unsafe")
		}
		return nil
	})
}

func electionModule(guard string) string {
	return `CONSTANT Mode
VARIABLE role
At(r) == role = r
Is(a, b) == a = b
Init == role = "follower"
Stand == role = "follower" /\ role' = "candidate"
Win == ` + guard + ` /\ role' = "leader"
Next == Stand \/ Win
Safe == role \in {"follower", "candidate", "observer"}
Typo == role # "Leader"
Initially == Init => Safe`
}

const electionConfig = `CONSTANT Mode = "plain" INIT Init NEXT Next CHECK_DEADLOCK FALSE `

// store loses its value in a restart, if one may happen.
func store(restarts int) spec.Model[cells] {
	m := goModel(
		spec.Do("Write", func(s *cells) bool { s.X = 1; return true }),
		when("Restart", func(s *cells) bool { return s.Y < restarts && s.X == 1 }, func(s *cells) { s.X, s.Y = 0, s.Y+1 }))
	m.Environment, m.AllowDeadlock = spec.Environment{"Restart": spec.Restart}, true
	m.Properties = []spec.Property[cells]{never(func(s *cells) bool { return s.X == 0 && s.Y > 0 })}
	return m
}

func storeModule(rest string) string {
	return `VARIABLES x, y
Count == y' = y + 1
Init == x = 0 /\ y = 0
Next == (x' = 1 /\ UNCHANGED y) \/ (y < 1 /\ x = 1 /\ x' = 0 /\ ` + rest + `)
Safe == x = 1 \/ y = 0`
}

// Each slip is followed by the twins to which its remedy has been applied.
func TestSlipHasOneStatusInGoAndTLA(t *testing.T) {
	const (
		plain  = "SPECIFICATION Spec"
		duel   = plain + " PROPERTY Finishes CONSTRAINT Small"
		ranked = plain + " PROPERTY Finishes"
		safe   = "INIT Init NEXT Next INVARIANT Safe CHECK_DEADLOCK FALSE"
	)
	for _, c := range []struct {
		name         string
		inGo         spec.Model[cells]
		body, config string
		want         outcome.Class
	}{
		{"spin", waiter(true, false), waiterModule("1..2", "skip"), plain, outcome.Deadlock},
		{"spin that ends", waiter(false, false), waiterModule("{2}", "skip"), plain, outcome.Success},
		{"back-off", waiter(true, true), waiterModule("1..2", "Back: skip"), plain, outcome.Deadlock},
		{"back-off that ends", waiter(false, true), waiterModule("{2}", "Back: skip"), plain, outcome.Success},

		{"growing ballots", bounded(bidder(true)), bidderModule("0..1", "b + 1"), duel, outcome.Incomplete},
		{"renumbered duel", counted(bidder(true)), bidderModule("0..1", "1 - b"), ranked, outcome.Liveness},
		{"renumbered bid", counted(bidder(false)), bidderModule("{0}", "1 - b"), ranked, outcome.Success},
		{
			"bounded queue", sender(), senderModule,
			plain + " PROPERTY Arrives CONSTRAINT Small CHECK_DEADLOCK FALSE", outcome.Success,
		},

		{"one vacuous property", toggle(2), toggleModule("2"), plain + " PROPERTY Often Back", outcome.Incomplete},
		{"none vacuous", toggle(1), toggleModule("1"), plain + " PROPERTY Often Back", outcome.Success},

		{
			"misspelt guard", election("Candidate"), electionModule(`role = "Candidate"`),
			electionConfig + "INVARIANT Safe", outcome.Incomplete,
		},
		{
			"right guard", election("candidate"), electionModule(`role = "candidate"`),
			electionConfig + "INVARIANT Safe", outcome.Safety,
		},

		{"fault that never happens", store(0), storeModule(`Count /\ UNCHANGED <<y>>`), safe, outcome.Incomplete},
		{"fault that happens", store(1), storeModule("Count"), safe, outcome.Safety},
	} {
		t.Run(c.name, func(t *testing.T) {
			inGo, inTLA := classOf(t, c.inGo, explorer.Options{}), classOf(t, moduleOf(t, c.body, c.config), explorer.Options{})
			if inGo != c.want || inTLA != c.want {
				t.Errorf("got %v in Go and %v in TLA+; want %v", inGo, inTLA, c.want)
			}
		})
	}
}

// Listing a bounded action as a request helps only if the model does not rely on it.
func TestRequestThatFairnessNamesMayLoop(t *testing.T) {
	m := bidder(true)
	bid := when("Bid", func(s *cells) bool { return s.X < 2 }, func(s *cells) { s.X, s.Ballot = 1, s.Ballot+1 })
	m.Actions = []spec.Action[cells]{bid.Bound("small", func(s *cells) bool { return s.Ballot < 3 }), m.Actions[1]}
	m.Terminal, m.Environment = xIs(2), spec.Environment{"Bid": spec.Request}
	if got := classOf(t, m, explorer.Options{}); got != outcome.Incomplete {
		t.Errorf("got %v for a duel of requests", got)
	}
	m.Fairness = []spec.Fairness{spec.Fair()}
	served := spec.LeadsTo(spec.Pred("asked", xIs(1)), spec.Pred("done", xIs(2)))
	m.Properties = []spec.Property[cells]{spec.Temporal("Served", served)}
	if got := classOf(t, m, explorer.Options{}); got != outcome.Success {
		t.Errorf("got %v for requests that may stop", got)
	}
}

func TestSlipsOfModules(t *testing.T) {
	const (
		safe    = electionConfig + "INVARIANT Safe"
		clients = `VARIABLES asked, served
Ask == asked' = asked + 1 /\ UNCHANGED served
Serve == served < asked /\ served' = served + 1 /\ UNCHANGED asked
Spec == asked = 0 /\ served = 0 /\ [][Ask \/ Serve]_<<asked, served>> /\ WF_served(Serve)
Served == asked = 2 ~> served >= 2
Small == asked <= 3`
	)
	beating := func(next string) string {
		return `VARIABLES x, beat
Init == x = 0 /\ beat = 0
Work == x = 0 /\ x' = 1 /\ UNCHANGED beat
Beat == beat' = 1 - beat /\ UNCHANGED x
Next == ` + next
	}
	for _, c := range []struct {
		body, config string
		want         outcome.Class
	}{
		{electionModule(`"raedy" = role`), safe, outcome.Incomplete},
		{electionModule(`role \in {"raedy"}`), safe, outcome.Incomplete},
		{electionModule(`At("raedy")`), safe, outcome.Incomplete},
		{electionModule(`role = "observer"`), safe, outcome.Success}, // Safe lists that value
		{electionModule(`Mode = "lossy"`), safe, outcome.Success},
		{electionModule(`Is(Mode, "lossy")`), safe, outcome.Success},
		{electionModule(`\E p \in {1} : <<[mode |-> Mode]>>[p].mode = "lossy"`), safe, outcome.Success},
		{electionModule(`Mode = TRUE`), strings.Replace(safe, `"plain"`, "true", 1), outcome.Incomplete},
		{electionModule(`role = "candidate"`), electionConfig + "INVARIANT Typo", outcome.Incomplete},

		{electionModule(`role = "candidate"`), electionConfig + "PROPERTY Safe", outcome.Invalid},
		{electionModule(`role = "candidate"`), electionConfig + "INVARIANT Initially", outcome.Success},
		{toggleModule("1"), "", outcome.Incomplete},
		{toggleModule("1"), "SPECIFICATION Spec", outcome.Success},

		{storeModule(`(IF x = 1 THEN Count ELSE TRUE) /\ (x = 1 \/ UNCHANGED y)`), "INIT Init NEXT Next", outcome.Success},
		{storeModule(`y' = y /\ UNCHANGED y`), "INIT Init NEXT Next", outcome.Success},
		{clients, "SPECIFICATION Spec PROPERTY Served CONSTRAINT Small", outcome.Success},
		{ // Ask is not fair, but each takes the turn from the server that has it
			strings.NewReplacer("WF_served(Serve)", `\A k \in 0..1 : WF_served(Serve /\ asked % 2 = k)`).Replace(clients),
			"SPECIFICATION Spec PROPERTY Served CONSTRAINT Small", outcome.Incomplete,
		},
		{beating(`Work \/ Beat`), "INIT Init NEXT Next", outcome.Incomplete},
		{beating(`Work \/ Beat \/ (x = 1 /\ UNCHANGED <<x, beat>>)`), "INIT Init NEXT Next", outcome.Success},
		{beating(`Work \/ Beat \/ (x = 0 /\ UNCHANGED <<x, beat>>)`), "INIT Init NEXT Next", outcome.Deadlock},
		{beating(`Beat \/ UNCHANGED <<x, beat>>`), "INIT Init NEXT Next", outcome.Incomplete}, // Work has been forgotten
		{waiterModule("1..2", "skip"), "SPECIFICATION Spec CHECK_DEADLOCK FALSE", outcome.Success},
	} {
		if got := classOf(t, moduleOf(t, c.body, c.config), explorer.Options{}); got != c.want {
			t.Errorf("got %v; want %v for\n%s\n%s", got, c.want, c.body, c.config)
		}
	}
}

func TestWaitsAndEndsOfModules(t *testing.T) {
	const plain = "INIT Init NEXT Next"
	tellers := func(second string) string {
		return `(* --algorithm Bank
variables lock = <<0, 0>>, audits = 0;
process teller \in {1, 2} variables first = ` + second + `; begin
L1: await lock[first] = 0; lock[first] := self;
L2: await lock[3 - first] = 0; lock[3 - first] := self;
Unlock: lock := <<0, 0>>
end process;
process auditor = 3 begin A: while TRUE do audits := 1 - audits end while end process;
end algorithm *)`
	}
	spinners := func(most string) string {
		return `VARIABLE x
Init == x = 0
Step(p) == x = 0 /\ x' = p
Spin(p) == x = p /\ UNCHANGED x
Next == (\E p \in 1..` + most + ` : Step(p) \/ Spin(p)) \/ (x = 1 /\ UNCHANGED x)`
	}
	const service = `VARIABLES leader, bit
Init == leader = 0 /\ bit = 0
Wait == leader = 0 /\ UNCHANGED <<leader, bit>>
Elect == leader = 0 /\ leader' = 1 /\ UNCHANGED bit
Serve == leader = 1 /\ bit' = 1 - bit /\ UNCHANGED leader
Next == Wait \/ Elect \/ Serve`
	const settles = `VARIABLE x
Init == x = 0
Set == x' = 1
Crash == FALSE
Next == Set \/ Crash`
	for body, want := range map[string]outcome.Class{
		tellers("1"): outcome.Success, tellers("self"): outcome.Incomplete,
		spinners("1"): outcome.Success, spinners("2"): outcome.Deadlock,
		service: outcome.Success, settles: outcome.Success,
		"VARIABLE x\nInit == x \\in 0..2\nNext == x' = x \\div 2": outcome.Success,
	} {
		if got := classOf(t, moduleOf(t, body, plain), explorer.Options{}); got != want {
			t.Errorf("got %v; want %v for\n%s", got, want, body)
		}
	}
}

func TestForgottenPartsOfModules(t *testing.T) {
	const body = `VARIABLES f, n
Init == f = [ready |-> 0] /\ n = 0
Set == f' = [f EXCEPT !.ready = 1] /\ UNCHANGED n
Count == n < 1 /\ n' = n + 1 /\ UNCHANGED f
Next == Set \/ Count
TypeOK == f \in [ready : 0..1] /\ n \in 0..1
`
	const reset, small = `Reset == \E k \in {0} : n' = k /\ UNCHANGED f`, "Small == n < 1"
	for _, c := range []struct {
		body, config string
		want         outcome.Class
	}{
		{body, "", outcome.Success},
		{strings.Replace(body, "!.ready", "!.raedy", 1), "", outcome.Incomplete},
		{body + reset, "", outcome.Incomplete},
		{body + reset, `\* Reset is for another configuration`, outcome.Success},
		{body + `Grows == n' >= n /\ f'.ready >= f.ready`, "", outcome.Success},
		{body + small, "", outcome.Incomplete},
		{body + small + "\nOtherInit == f = [ready |-> 1] /\\ n = 0", "", outcome.Success},
		{body + small, "INVARIANT Small", outcome.Safety},
	} {
		model := moduleOf(t, c.body, "INIT Init NEXT Next INVARIANT TypeOK "+c.config)
		if got := classOf(t, model, explorer.Options{}); got != c.want {
			t.Errorf("got %v; want %v for\n%s\n%s", got, c.want, c.body, c.config)
		}
	}
}

// At most two messages are lost, but the view hides that. Ticks makes the search long enough for an early look.
func TestWrongViewGivesNoLoop(t *testing.T) {
	const body = `CONSTANT Ticks
VARIABLES phase, losses, now
Send == phase = 0 /\ phase' = 1 /\ UNCHANGED <<losses, now>>
Lose == phase = 1 /\ losses < 2 /\ phase' = 0 /\ losses' = losses + 1 /\ UNCHANGED now
Arrive == phase = 1 /\ phase' = 2 /\ UNCHANGED <<losses, now>>
Tick == phase = 2 /\ now < Ticks /\ now' = now + 1 /\ UNCHANGED <<phase, losses>>
Next == Send \/ Lose \/ Arrive \/ Tick
Spec == phase = 0 /\ losses = 0 /\ now = 0 /\ [][Next]_<<phase, losses, now>> /\ WF_<<phase, losses, now>>(Next)
Delivered == <>(phase = 2)
View == <<phase, now>>`
	const config = "SPECIFICATION Spec PROPERTY Delivered VIEW View CHECK_DEADLOCK FALSE CONSTANT Ticks = "
	for ticks, o := range map[string]explorer.Options{"0": {}, "5000": {EarlyLiveness: true}} {
		if got := classOf(t, moduleOf(t, body, config+ticks), o); got != outcome.Success {
			t.Errorf("got %v with %s ticks", got, ticks)
		}
	}
}
