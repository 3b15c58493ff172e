package checktest_test

import (
	"errors"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/tla"
)

// driven runs a test, and checks whether it fails and what it prints.
func driven(t *testing.T, fails bool, test func(testing.TB), want ...string) {
	t.Helper()
	r := &recorder{TB: t}
	func() {
		defer func() {
			cause := recover()
			if err, _ := cause.(error); cause != nil && !errors.Is(err, errStopped) {
				panic(cause)
			}
		}()
		test(r)
	}()
	for _, text := range want {
		if r.failed != fails || !strings.Contains(r.log.String(), text) {
			t.Errorf("failed = %v; expected %v and %q in\n%s", r.failed, fails, text, &r.log)
		}
	}
}

// tank has the levels 0 to size, and so 2*size transitions and 2 refusals.
func tank(size int32) spec.Model[State] {
	add := func(n int32) func(*State) bool {
		return func(s *State) bool {
			if s.X+n < 0 || s.X+n > size {
				return false
			}
			s.X += n
			return true
		}
	}
	return spec.Model[State]{
		Name: "tank", Init: spec.Only(State{}), Sentences: spec.Sentences{"Fill": "the level rises"},
		Actions: []spec.Action[State]{spec.Do("Fill", add(1)), spec.Do("Drain", add(-1))},
	}
}

// tankDriver drives a tank that calls bug when it is drained at level 3.
func tankDriver(size int, bug func(level *int)) checktest.Driver[*int, struct{ X int }] {
	return checktest.Driver[*int, struct{ X int }]{
		New:  func(testing.TB) *int { return new(int) },
		Read: func(level *int) struct{ X int } { return struct{ X int }{*level} },
		Actions: map[string]any{
			"Fill": func(level *int) bool {
				old := *level
				*level = min(size, old+1)
				return *level != old
			},
			"Drain": func(level *int) bool {
				old := *level
				if old == 3 && bug != nil {
					bug(level)
				}
				*level = max(0, *level-1)
				return old > 0
			},
		},
		Refuses: []string{"Fill", "Drain"},
	}
}

func TestDrive(t *testing.T) {
	leak := func(level *int) { *level-- }
	release := make(chan bool)
	defer close(release)
	hanging := tankDriver(5, func(*int) { <-release })
	hanging.Timeout = time.Second
	short, incomplete := tankDriver(1000, nil), tankDriver(5, nil)
	short.Budget = 20
	delete(incomplete.Actions, "Drain")
	for _, c := range []struct {
		size   int32
		driver checktest.Driver[*int, struct{ X int }]
		steps  []string
		fails  bool
		want   []string
	}{
		{5, tankDriver(5, nil), nil, false, []string{"10 of 10 transitions", "2 of 2"}},
		{1000, short, nil, false, []string{"of 2,000 transitions", "budget of 20 steps"}},
		{5, tankDriver(5, leak), nil, true, []string{"In step 4,", "-model +system", "the level rises", `"Drain",`}},
		{5, tankDriver(5, leak), []string{"Fill", "Fill", "Fill", "Drain"}, true, []string{"In step 4,"}},
		{5, tankDriver(5, nil), []string{"Fill", "Spill"}, true, []string{"step 2, Spill, is not"}},
		{5, tankDriver(6, nil), nil, true, []string{"In step 6, the system accepts"}},
		{5, tankDriver(4, nil), nil, true, []string{"In step 5, the system refuses"}},
		{5, tankDriver(5, func(*int) { panic("burst") }), nil, true, []string{"In step 4,", "burst", "drive_test.go"}},
		{5, hanging, nil, true, []string{"In step 4, the driver's Drain has not returned", "drive_test.go"}},
		{5, incomplete, nil, true, []string{`lack ["Drain"]`}},
	} {
		driven(t, c.fails, func(t testing.TB) { checktest.Drive(t, tank(c.size), c.driver, c.steps...) }, c.want...)
	}
}

func TestDriveModule(t *testing.T) {
	module, err := tla.Model("Pool.tla", tla.Options{FS: fstest.MapFS{
		"Pool.tla": {Data: []byte(`---- MODULE Pool ----
CONSTANT Slot
VARIABLES used, full
Init == used = {} /\ full = FALSE
Take(s) == s \notin used /\ used' = used \cup {s} /\ UNCHANGED full
Give(s) == s \in used /\ used' = used \ {s} /\ full' = FALSE
Notice == used = Slot /\ ~full /\ full' = TRUE /\ UNCHANGED used
Next == Notice \/ \E s \in Slot : Take(s) \/ Give(s)
====`)},
		"Pool.cfg": {Data: []byte("INIT Init\nNEXT Next\nCONSTANT Slot = {s1, s2}\n")},
	}})
	if err != nil {
		t.Fatal(err)
	}
	type pool struct {
		Used []int
		Full bool
	}
	drive := func(first func() int, notices bool) func(testing.TB) {
		return func(t testing.TB) {
			checktest.Drive(t, module, checktest.Driver[*pool, pool]{
				New: func(testing.TB) *pool { return new(pool) }, Read: func(p *pool) pool { return *p },
				Actions: map[string]any{
					"Notice": checktest.Automatic,
					"Take": func(p *pool) {
						if len(p.Used) == 0 {
							p.Used = []int{first()}
						} else {
							p.Used, p.Full = append(p.Used, 3-p.Used[0]), notices
						}
					},
					"Give": func(p *pool, slot int) { p.Used, p.Full = []int{3 - slot}[:len(p.Used)-1], false },
				},
			})
		}
	}
	n := 0
	varying := func() int {
		n++
		return 1 + n/2%2
	}
	// Each of the four sets has two transitions. A pool that always begins with s1 omits one.
	driven(t, false, drive(varying, true), "8 of 8 transitions")
	driven(t, false, drive(func() int { return 1 }, true), "7 of 8 transitions", "did not choose")
	driven(t, true, drive(func() int { return 7 }, true), "In step 1,", "none of those")
	driven(t, true, drive(varying, false), "In step 2,", "Full")
}
