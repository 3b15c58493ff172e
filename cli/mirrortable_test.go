package cli

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

// mirroredValue is a Go value that one step sets, and the TLA+ values that do and do not mirror it.
type mirroredValue struct {
	model        spec.Checkable
	before       string
	right, wrong []string
}

type holder[T any] struct {
	Done bool
	X    T
}

// setting returns a row for a step from the zero value to the one that set makes. Texts are separated by semicolons.
func setting[T any](set func(*T), before, right, wrong string, domains ...spec.AnyDomain) mirroredValue {
	step := spec.Do("Set", func(s *holder[T]) bool {
		if s.Done {
			return false
		}
		s.Done = true
		set(&s.X)
		return true
	})
	model := spec.Model[holder[T]]{
		Name: "holder", Init: spec.Only(holder[T]{}), Actions: []spec.Action[holder[T]]{step}, Domains: domains,
	}
	return mirroredValue{model, before, strings.Split(right, ";"), strings.Split(wrong, ";")}
}

func becomes[T any](v T, before, right, wrong string) mirroredValue {
	return setting(func(x *T) { *x = v }, before, right, wrong)
}

type (
	tableNode  struct{ spec.Index }
	tableColor uint8
	tablePhase int
	tableVote  struct{ Term int }
	tableNote  struct{ to, N int }
	tablePair  struct{ A, B *tableVote }
)

const (
	Undecided tablePhase = iota
	Prepared
)

func (n tableNode) String() string  { return spec.Name("n", n) }
func (c tableColor) String() string { return []string{"red", "green"}[c] }
func (tableVote) Ends() (_, _ any)  { return "a", "b" }

func (n tableNote) Ends() (_, _ any) { return "hub", n.to }

// links returns the mirror of a FIFO of notes, given the numbers on each link. Odd ones have the receiver 1.
func links(numbers ...string) string {
	var all []string
	for to, list := range numbers {
		const link = `<<"hub", %d>> :> [k \in DOMAIN <<%s>> |-> [n |-> <<%[2]s>>[k], to |-> <<%[2]s>>[k] %% 2]]`
		all = append(all, fmt.Sprintf(link, to, list))
	}
	return strings.Join(all, " @@ ")
}

// mirrorTable has the rows of the reference's table, by their first cells.
func mirrorTable() map[string][]mirroredValue {
	nodes := spec.NewDomain[tableNode](2)
	n2 := slices.Collect(nodes.All())[1]
	one, two := "[term |-> 1]", "[term |-> 2]"
	return map[string][]mirroredValue{
		"`bool`":     {becomes(true, "FALSE", "TRUE", "FALSE")},
		"An integer": {becomes(-3, "0", "-3", "3"), becomes(uint8(3), "0", "3", "4")},
		"`string`":   {becomes("n1", `""`, `"n1";n1`, `"n2";n2`), becomes("n1", "None", "n1", "n2;None")},
		"A named constant, such as `Leader`": {
			becomes(Prepared, `"undecided"`, `"prepared"`, `"undecided";"aborted"`), becomes(Prepared, "0", "1", "2"),
		},
		"A number with a `String` method, an error or a `time.Time`": {
			becomes(tableColor(1), `"red"`, `"green"`, `"red"`), becomes(time.Second, `"0s"`, `"1s"`, `"2s"`),
			becomes(io.EOF, "None", `"EOF"`, `"closed"`),
			becomes(time.Time{}.Add(time.Hour), `"0001-01-01T00:00:00Z"`, `"0001-01-01T01:00:00Z"`, `"0001-01-01T02:00:00Z"`),
		},
		"An ID that embeds `spec.Index`": {setting(func(x *tableNode) { *x = n2 }, "None", "n2", "n1;None", nodes)},
		"A struct":                       {becomes(tableVote{1}, "[term |-> 0]", one, two)},
		"A slice, `spec.Seq` or `spec.Vec`": {
			becomes([]int{5, 0}, "<<>>", "<<5, 0>>;0 :> 5 @@ 1 :> 0", "<<5>>;<<0, 5>>;<<5, 1>>;<<5, 0, 0>>"),
			becomes([]tableVote{{1}}, "<<>>", "<<"+one+">>", "<<"+two+">>;<<>>"),
			becomes([][]int{{1}, {}}, "<<>>", "<< <<1>>, <<>> >>", "<< <<>>, <<1>> >>"),
			setting(func(x *spec.Seq[int]) { x.Append(5) }, "<<>>", "<<5>>", "<<6>>;<<5, 5>>"),
			setting(func(x *spec.Vec[int, [2]int]) { x.Append(5) }, "<<>>", "<<5>>", "<<6>>;<<>>"),
		},
		"An array, or a slice with an element for each node": {
			becomes([2]int{5, 6}, "<<0, 0>>", "<<5, 6>>", "<<6, 5>>"),
			becomes([2]int{5, 6}, `[i \in 0..1 |-> 0]`, "0 :> 5 @@ 1 :> 6", "0 :> 5 @@ 1 :> 5"),
		},
		"A map": {
			becomes(map[string]int{"n2": 4}, "<<>>", "n2 :> 4;[n2 |-> 4]", "n1 :> 4;n2 :> 5;<<>>"),
			becomes(map[string]int{"n2": 4}, "n1 :> 0 @@ n2 :> 0", "n1 :> 0 @@ n2 :> 4", "n1 :> 1 @@ n2 :> 4"),
			becomes(map[int][]int{1: {7}}, "<<>>", "<< <<7>> >>;0 :> <<>> @@ 1 :> <<7>>", "0 :> <<7>>;<< <<8>> >>"),
		},
		"A `map[K]bool` or `map[K]struct{}`": {
			becomes(map[string]bool{"n1": false, "n2": true}, "{}", "{n2};n1 :> FALSE @@ n2 :> TRUE", "{n1, n2};{}"),
			becomes(map[int]struct{}{3: {}}, "{}", "{3}", "{4};{3, 4}"),
		},
		"`spec.Fn`": {setting(func(x *spec.Fn[tableNode, int, [2]int]) { x.Set(n2, 4) },
			"n1 :> 0 @@ n2 :> 0", "n1 :> 0 @@ n2 :> 4", "n1 :> 4 @@ n2 :> 0", nodes)},
		"`spec.Set`, `spec.Subset`, `spec.Bits` or `spec.Messages`": {
			setting(func(x *spec.Set[int]) { x.Add(3) }, "{}", "{3}", "{4};{}"),
			setting(func(x *spec.Subset[tableNode]) { x.Add(n2) }, "{}", "{n2}", "{n1}", nodes),
			becomes(spec.Bits(0b1000), "{}", "{3}", "{8}"),
			setting(func(x *spec.Messages[tableVote]) { x.Send(tableVote{1}) }, "{}", "{"+one+"}", "{"+two+"}"),
		},
		"`spec.Bag` or `spec.MessageBag`": {
			setting(func(x *spec.Bag[int]) { x.Add(1); x.Add(1) }, "<<>>", "1 :> 2", "1 :> 1;2 :> 2"),
			setting(func(x *spec.MessageBag[tableVote]) { x.Send(tableVote{1}) }, "<<>>", one+" :> 1", one+" :> 2;"+two+" :> 1"),
			setting(func(x *spec.MessageBag[tableVote]) { x.Send(tableVote{1}) }, "{}", "{"+one+"}", "{"+two+"}"),
		},
		"`spec.FIFO`": {
			setting(func(x *spec.FIFO[tableVote]) { x.Send(tableVote{2}); x.Send(tableVote{1}) },
				"<<>>", "<<"+two+", "+one+">>", "<<"+one+", "+two+">>"),
			setting(func(x *spec.FIFO[tableNote]) {
				x.Send(tableNote{1, 7})
				x.Send(tableNote{0, 8})
				x.Send(tableNote{1, 9})
			},
				`[l \in {"hub"} \X (0..2) |-> <<>>]`, links("8", "7, 9", ""),
				links("8", "9, 7", "")+";"+links("8", "7", "9")+";"+links("", "7, 9", "8")+";"+links("8", "7, 9", "9")),
		},
		"A pointer": {
			becomes(&tableVote{1}, "None", one, two+";None"),
			setting(func(x *tablePair) { x.A = &tableVote{1}; x.B = x.A }, "[a |-> None, b |-> None]",
				"[a |-> "+one+", b |-> "+one+"]", "[a |-> "+one+", b |-> "+two+"]"),
		},
		"An interface": {
			becomes[any](tableVote{1}, "None", `[type |-> "tableVote", term |-> 1]`,
				`[type |-> "tableVote", term |-> 2];[type |-> "other", term |-> 1]`),
			becomes[any](3, "None", "3", "4"),
		},
	}
}

func (v mirroredValue) against(after string, sources fs.FS) *editedCopy {
	module := fmt.Sprintf("---- MODULE M ----\nEXTENDS Integers, TLC\nCONSTANTS n1, n2, None\nVARIABLES done, x\n"+
		"Init == done = FALSE /\\ x = (%s)\nSet == ~done /\\ done' = TRUE /\\ x' = (%s)\n====", v.before, after)
	files := fstest.MapFS{
		"M.tla": {Data: []byte(module)}, "M.cfg": {Data: []byte("INIT Init NEXT Set CONSTANTS n1 = n1 n2 = n2 None = None")},
	}
	return &editedCopy{entry: catalog.Entry{
		Name: "holder", Sources: sources, TLA: &catalog.TLAModule{Module: "M", Files: files},
		New: func(catalog.Constants) (spec.Checkable, error) { return v.model, nil },
	}}
}

func TestEachGoValueHasAMirror(t *testing.T) {
	page, errPage := os.ReadFile("../docs/reference/mirror.md")
	source, errSource := os.ReadFile("mirrortable_test.go") // for the names of the constants
	if err := errors.Join(errPage, errSource); err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(page), "| Go | TLA+ |\n|---|---|\n")
	section, _, _ = strings.Cut(section, "\n\n")
	documented, table := regexp.MustCompile(`(?m)^\| (.*?) \|`).FindAllStringSubmatch(section, -1), mirrorTable()
	if len(documented) != len(table) {
		t.Errorf("the reference has %d rows, and this test %d", len(documented), len(table))
	}
	sources := fstest.MapFS{"table.go": {Data: source}}
	for _, row := range documented {
		t.Run(row[1], func(t *testing.T) {
			if table[row[1]] == nil {
				t.Fatal("this row of the reference has no test")
			}
			for _, v := range table[row[1]] {
				for _, after := range v.right {
					v.against(after, sources).expect(t, "mirror --strict", 0, "AGREE", "Every field has the same value")
				}
				for _, after := range v.wrong {
					v.against(after, sources).expect(t, "mirror", 15, "DIFFER")
				}
			}
		})
	}
}

func TestStatesWithTheSameMirrorCountAsOne(t *testing.T) {
	set := func(s *holder[tablePair], shares bool) bool {
		if s.Done {
			return false
		}
		s.Done, s.X = true, tablePair{&tableVote{1}, &tableVote{1}}
		if shares {
			s.X.B = s.X.A
		}
		return true
	}
	v := mirroredValue{before: "[a |-> None, b |-> None]", model: spec.Model[holder[tablePair]]{
		Name: "holder", Init: spec.Only(holder[tablePair]{}),
		Actions: []spec.Action[holder[tablePair]]{spec.ForAllIn("Set", []bool{false, true}, set)},
	}}
	v.against("[a |-> [term |-> 1], b |-> [term |-> 1]]", nil).expect(t, "mirror", 0, "3 distinct states in the model, 2")
	v.against("[a |-> [term |-> 1], b |-> [term |-> 2]]", nil).expect(t, "mirror", 15, "x differs after step 1")
}
