package checktest_test

import (
	"errors"
	"io"
	"iter"
	"maps"
	"net/netip"
	"slices"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/tla"
)

// reads drives a module whose variable x has a value, and a system that starts with got and is then given the value.
func reads[V any](value string, got V) func(testing.TB) {
	type state struct {
		Done bool
		X    V
	}
	return func(t testing.TB) {
		module, err := tla.Model("M.tla", tla.Options{FS: fstest.MapFS{
			"M.tla": {Data: []byte("---- MODULE M ----\nEXTENDS Integers, TLC\nCONSTANTS s1, s2, Nil\nVARIABLES x, done\n" +
				"Init == done = FALSE /\\ x = " + value + "\nPut(v) == ~done /\\ done' = TRUE /\\ x' = v\n" +
				"Next == \\E v \\in {x} : Put(v)\n====")},
			"M.cfg": {Data: []byte("INIT Init\nNEXT Next\nCONSTANTS s1 = s1 s2 = s2 Nil = Nil\n")},
		}})
		if err != nil {
			t.Fatal(err)
		}
		checktest.Drive(t, module, checktest.Driver[*state, state]{
			New: func(testing.TB) *state { return &state{X: got} }, Read: func(s *state) state { return *s },
			Actions: map[string]any{"Put": func(s *state, v V) { *s = state{true, v} }}, Budget: 10,
		})
	}
}

func TestDriveConversions(t *testing.T) {
	type record struct {
		VotedFor int
		kind     string `model:"type"`
		Extra    *int
	}
	type pair struct {
		Name string
		N    int
	}
	const same, differs, misfit = "1 of 1 transitions", "In step 0, the system's state differs", "cannot store"
	for _, c := range []struct {
		test func(testing.TB)
		want string
	}{
		{reads("-3", int8(-3)), same},
		{reads("-3", uint(3)), misfit},
		{reads("300", uint8(44)), misfit},
		{reads("TRUE", true), same},
		{reads("1", true), misfit},
		{reads("s2", "s2"), same},
		{reads("s2", 2), same},
		{reads("s2", 1), differs},
		{reads(`"leader"`, 0), misfit},
		{reads("Nil", 0), same},
		{reads("Nil", "Nil"), same},
		{reads("Nil", (*record)(nil)), same},
		{reads("Nil", new(0)), differs},
		{reads(`[voted_for |-> s1, type |-> "a", other |-> 0]`, record{1, "a", nil}), same},
		{reads(`[votedFor |-> s1, type |-> "a", extra |-> 0]`, record{1, "a", new(0)}), same},
		{reads(`[votedFor |-> s1, type |-> "a"]`, record{1, "b", nil}), differs},
		{reads(`[votedFor |-> s1]`, record{}), `field kind: the model has no "type"`},
		{reads(`<<"a", 1>>`, pair{"a", 1}), same},
		{reads("<<5, 6>>", []int{5, 6}), same},
		{reads("<<5, 6>>", []int{6, 5}), differs},
		{reads("<<5, 6>>", [3]int{5, 6}), misfit},
		{reads("<<5, 6>>", map[int]int{1: 5, 2: 6}), same},
		{reads("[i \\in 0..1 |-> i + 5]", [2]int{5, 6}), same},
		{reads("[i \\in {0, 2} |-> 5]", []int{5, 5}), misfit},
		{reads("<<>>", []int{}), same},
		{reads("<<>>", map[int]int(nil)), same},
		{reads("s1 :> 0 @@ s2 :> 6", map[string]int{"s1": 0, "s2": 6}), same},
		{reads("s1 :> 0 @@ s2 :> 6", map[string]int{"s2": 6}), differs},
		{reads("s1 :> 0 @@ 1 :> 6", map[int]int{}), "two keys"},
		{reads("{5, 6}", []int{6, 5}), same},
		{reads("{5, 6}", []int{5, 6, 5}), differs},
		{reads("{5, 6}", map[int]bool{5: true, 6: true, 7: false}), same},
		{reads("{5, 6}", map[int]struct{}{5: {}, 6: {}}), same},
		{reads("{5, 6}", map[int]int{}), misfit},
		{reads("{5, 6}", map[int]bool{5: true, 6: true, 7: true}), "\t\tint(6),\n+ \t\tint(7),\n"},
		{reads("{{1, 2}, {3}}", [][]int{{3}, {2, 1}}), same},
		{reads("{<<1, 2>>, <<3>>}", [][]int{{3}, {1, 2}}), same},
		{reads("{<<1, 2>>, <<3>>}", [][]int{{3}, {2, 1}}), differs},
		{reads("<<{1, 2}, {3}>>", [][]int{{2, 1}, {3}}), same},
		{reads("<<{1, 2}, {3}>>", [][]int{{3}, {1, 2}}), differs},
	} {
		driven(t, c.want != same, c.test, c.want)
	}
}

type seat struct{ spec.Index }

func (s seat) String() string { return spec.Name("s", s) }

type hall struct {
	Taken spec.Subset[seat]
	Price [1]int32
}

// TestDriveGoArguments passes the arguments of a Go model as they are, and converted.
func TestDriveGoArguments(t *testing.T) {
	seats := spec.NewDomain[seat](2)
	model := spec.Model[hall]{
		Name: "hall", Domains: []spec.AnyDomain{seats}, Init: spec.Only(hall{}),
		Actions: []spec.Action[hall]{
			spec.ForAll2("Book", spec.Product(seats.All(), spec.Range(1, 2)), func(h *hall, s seat, price int) bool {
				free := !h.Taken.Has(s)
				if free {
					h.Taken.Add(s)
					h.Price[0] = int32(price)
				}
				return free
			}),
		},
	}
	type view struct {
		Taken []string
		Price []uint8
	}
	book := func(v *view, name string, price uint8) bool {
		free := !slices.Contains(v.Taken, name)
		if free {
			v.Taken, v.Price[0] = append(v.Taken, name), price
		}
		return free
	}
	drive := func(book any) func(testing.TB) {
		return func(t testing.TB) {
			checktest.Drive(t, model, checktest.Driver[*view, view]{
				New: func(testing.TB) *view { return &view{Price: []uint8{0}} }, Read: func(v *view) view { return *v },
				Actions: map[string]any{"Book": book}, Refuses: []string{"Book"},
			})
		}
	}
	// Of the four calls, the empty hall enables all, the 4 halls with one seat taken 2, and the 2 full ones none.
	all := []string{"12 of 12 transitions", "16 of 16"}
	driven(t, false, drive(book), all...)
	driven(t, false, drive(func(v *view, s seat, p int) bool { return book(v, s.String(), uint8(p)) }), all...)
	names := []string{1: "s1", 2: "s2"}
	driven(t, false, drive(func(v *view, s int, p uint8) bool { return book(v, names[s], p) }), all...)
	driven(t, true, drive(func(v *view, s string, _ uint8) bool { return book(v, s, 1) }), "In step 1,", ", 2)")
	// A system that chooses takes the first free seat, at either price: 2 transitions, and 2 from each of those states.
	first := func(v *view, _ checktest.Any, p uint8) bool { return book(v, "s1", p) || book(v, "s2", p) }
	driven(t, false, drive(first), "6 of 12 transitions", "did not choose")
	driven(t, true, drive(func(v *view, _ checktest.Any, p uint8) bool { return book(v, "s1", p) }),
		"In step 2, the system refuses", `"Book(_, `)
	driven(t, true, drive(func(*view, seat, int, int) {}), "has 3 parameters after the system, but the action Book has 2")
	driven(t, true, drive(func(*view, []int) {}), "argument 1 of the driver's Book: cannot store")
	driven(t, true, drive(func(*view) int { return 0 }), "expected it to return an error, a bool or nothing")
	driven(t, true, drive(func(view) {}), "expected a function whose first parameter is *checktest_test.view")
}

type parcel struct {
	Items map[string][]int
	inner *int
	self  *parcel
	Err   error
	To    netip.Addr
}

// TestDriveCopiesArguments has a system that overwrites its arguments.
func TestDriveCopiesArguments(t *testing.T) {
	p := &parcel{Items: map[string][]int{"a": {1}}, inner: new(1), Err: io.EOF, To: netip.IPv4Unspecified()}
	p.self = p
	model := spec.Model[State]{Name: "post", Init: spec.Only(State{}), Actions: []spec.Action[State]{
		spec.ForAll("Send", spec.Only(p), func(s *State, p *parcel) bool {
			s.X = (s.X + int32(p.Items["a"][0]+*p.inner)) % 3
			return true
		}),
	}}
	checktest.Drive(t, model, checktest.Driver[*State, State]{
		New: func(testing.TB) *State { return new(State) }, Read: func(s *State) State { return *s },
		Actions: map[string]any{"Send": func(s *State, p *parcel) bool {
			s.X = (s.X + int32(p.Items["a"][0]+*p.inner)) % 3
			p.Items["a"][0], p.Items["b"], *p.inner = 7, nil, 9
			return p.self == p && errors.Is(p.Err, io.EOF) && p.To.Is4()
		}},
	})
	if len(p.Items) != 1 || p.Items["a"][0] != 1 || *p.inner != 1 {
		t.Errorf("the model's argument has changed to %v and %d", p.Items, *p.inner)
	}
}

// TestDriveArgumentsInState has arguments that point into the model's state, which later steps overwrite.
func TestDriveArgumentsInState(t *testing.T) {
	type job struct{ ID, Tries int }
	type queue struct{ Jobs map[int]*job }
	fresh := func() queue { return queue{map[int]*job{1: {ID: 1}, 2: {ID: 2}}} }
	model := spec.Model[queue]{Name: "jobs", Init: spec.Only(fresh()), Actions: []spec.Action[queue]{
		spec.ForEach("Retry", func(q *queue) iter.Seq[*job] { return maps.Values(q.Jobs) }, func(_ *queue, j *job) bool {
			j.Tries = (j.Tries + 1) % 3
			return true
		}),
	}}
	driven(t, false, func(t testing.TB) {
		checktest.Drive(t, model, checktest.Driver[queue, queue]{
			New: func(testing.TB) queue { return fresh() }, Read: func(q queue) queue { return q },
			Actions: map[string]any{"Retry": func(q queue, j *job) {
				j.Tries = (j.Tries + 1) % 3
				q.Jobs[j.ID] = j
			}},
		})
	}, "18 of 18 transitions") // 3*3 states, and 2 jobs
}

// A sequence must not be compared in any order because a set has the same place in the view.
func TestDriveSetsBesideSequences(t *testing.T) {
	type message struct{ Body []int }
	for _, test := range []func(testing.TB){
		reads("[acks |-> {1, 2}, log |-> <<1, 2>>]", map[string][]int{"acks": {1, 2}, "log": {2, 1}}),
		reads("<< <<1, 2>>, {} >>", [2][]int{{2, 1}, nil}),
		reads("<<[body |-> {3}], [body |-> <<1, 2>>]>>", []message{{[]int{3}}, {[]int{2, 1}}}),
	} {
		driven(t, true, test, "stands for both sets and sequences")
	}
	driven(t, false, reads("<<{1, 2}, <<>>, <<3>> >>", [][]int{{2, 1}, nil, {3}}), "1 of 1 transitions")
}

// Two values of the model must not become one of the view: a system that confuses them would pass.
func TestDriveValuesStayDistinct(t *testing.T) {
	type entry struct{ Term int }
	// changes drives a module whose x changes its value, and a system that shows before and then after.
	changes := func(from, to string, drive func(testing.TB, spec.Checkable)) func(testing.TB) {
		return func(t testing.TB) {
			module, err := tla.Model("M.tla", tla.Options{FS: fstest.MapFS{
				"M.tla": {Data: []byte("---- MODULE M ----\nCONSTANTS s1, c1, Nil\nVARIABLES x, done\n" +
					"Init == done = FALSE /\\ x = " + from + "\nNext == ~done /\\ done' = TRUE /\\ x' = " + to + "\n====")},
				"M.cfg": {Data: []byte("INIT Init\nNEXT Next\nCONSTANTS s1 = s1 c1 = c1 Nil = Nil\n")},
			}})
			if err != nil {
				t.Fatal(err)
			}
			drive(t, module)
		}
	}
	for _, test := range []func(testing.TB){
		changes("Nil", "0", shows(0, 0)),
		changes("s1", "c1", shows(1, 1)),
		changes("{s1}", "{s1, c1}", shows(map[int]bool{1: true}, map[int]bool{1: true})),
		changes("<<Nil, 1>>", "<<0, 1>>", shows([]int{0, 1}, []int{0, 1})),
		changes("Nil", "[term |-> 0]", shows(entry{}, entry{})),
		changes("{}", "Nil", shows([]int{}, nil)),
	} {
		driven(t, true, test, "cannot tell")
	}
	for _, test := range []func(testing.TB){
		changes("Nil", "0", shows(nil, new(0))),
		changes("Nil", "s1", shows(0, 1)),
		changes("{}", "{<<s1, 1>>}", shows(nil, map[[2]int]bool{{1, 1}: true})),
		changes("[i \\in {0} |-> Nil]", "[i \\in {0} |-> s1]", shows(map[int]int{0: 0}, map[int]int{0: 1})),
	} {
		driven(t, false, test, "1 of 1 transitions")
	}
	// A map without values would compare only the domain of a function, or the length of a sequence.
	driven(t, true, reads("s1 :> TRUE @@ s2 :> FALSE", map[string]struct{}{"s1": {}, "s2": {}}), "cannot store")
	driven(t, true, reads("<<7, 8>>", map[int]struct{}{1: {}, 2: {}}), "cannot store")
}

// shows drives a system whose x is before, and after its only step.
func shows[V any](before, after V) func(testing.TB, spec.Checkable) {
	type state struct {
		Done bool
		X    V
	}
	return func(t testing.TB, model spec.Checkable) {
		checktest.Drive(t, model, checktest.Driver[*state, state]{
			New: func(testing.TB) *state { return &state{X: before} }, Read: func(s *state) state { return *s },
			Actions: map[string]any{"Next": func(s *state) { *s = state{true, after} }}, Budget: 10,
		})
	}
}
