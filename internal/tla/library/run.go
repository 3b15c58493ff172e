package library

// This file has the operators that read and change the state of a run: TLCGet and TLCSet.

import (
	"math"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// Run is what the contexts of one program share beyond its definitions.
type Run struct {
	Inputs *Inputs
	// Deadlock reports whether deadlocks are checked.
	Deadlock bool
	// Phase decides which operators have a result. Only the goroutine that evaluates may change it.
	Phase Phase
	// Stats has the counts so far, in the phases InOrder, Again and Finished.
	Stats Stats
	// Exit reports that TLCSet("exit", TRUE) was evaluated in the phase Loading or InOrder.
	Exit bool
	// Possible counts how often each _POSSIBLE predicate was true.
	Possible map[string]int64
	// Spec has those fields of TLCGet("spec") that are supported.
	Spec map[string][]Declaration

	began     time.Time
	mu        sync.Mutex
	registers map[string]register
}

// Phase is a stage of a run.
type Phase int

// The phases.
const (
	Loading   Phase = iota // assumptions are evaluated
	Unordered              // states are evaluated in any order, any number of times
	InOrder                // each state is evaluated once, in breadth-first order
	Again                  // a state is evaluated outside that order, so TLCSet has no effect
	Finished               // a postcondition is evaluated
)

// Stats are the counts of a search.
type Stats struct{ Generated, Distinct, Initial, Queue, Diameter, Traces int64 }

type register struct {
	key, value val // the value is zero if it depends on the order of evaluation
}

// NewRun returns a run in the phase Loading.
func NewRun(in *Inputs) *Run {
	return &Run{Inputs: in, began: time.Now(), registers: map[string]register{}, Possible: map[string]int64{}}
}

// Counters lists the arguments of TLCGet whose results depend on the order of the search.
var Counters = []string{"generated", "distinct", "queue", "diameter", "stats", "duration", "all", "all:named"}

func unsupported(what string) { panic(&value.Error{Message: what, Unsupported: true}) }

func (env *Env) run(operator string) *Run {
	if env.Run == nil {
		unsupported(operator + " is not supported by this command")
	}
	return env.Run
}

func (env *Env) record(fields map[string]val) val {
	var keys, values []val
	for name, v := range fields {
		keys, values = append(keys, env.Names.String(name)), append(values, v)
	}
	return value.FromPairs(keys, values)
}

func isRegister(key val) bool {
	return key.IsInt() && key.Int() >= 0 || isString(key) && strings.HasPrefix(key.Text(), "s:")
}

// register returns the value of a register, or the zero value if it was never set.
func (r *Run) register(key val) val {
	r.mu.Lock()
	defer r.mu.Unlock()
	reg, set := r.registers[key.String()]
	if set && reg.value.IsZero() {
		unsupported("reading a register that a simulation has set is not supported: its walks are interleaved")
	}
	return reg.value
}

func tlcSet(env *Env, args []val, _ []Op) val {
	r, key, v := env.run("TLCSet"), args[0], args[1]
	switch {
	case isString(key) && key.Text() == "exit":
		if v.Bool() && r.Phase == Unordered {
			panic(&value.Error{Message: `TLCSet("exit", TRUE) was evaluated`, Exit: true})
		}
		if v.Bool() && (r.Phase == InOrder || r.Phase == Loading) {
			r.Exit = true
		}
	case isString(key) && !isRegister(key):
		unsupported("TLCSet(" + key.Brief() + ", ...) is not supported")
	case !isRegister(key):
		value.Fail("TLCSet expects a natural number, found %v", key)
	case r.Phase != Again:
		if r.Phase == Unordered {
			v = val{}
		}
		r.mu.Lock()
		defer r.mu.Unlock()
		r.registers[key.String()] = register{key, v}
	}
	return value.Bool(true)
}

func tlcGetOrDefault(env *Env, args []val, _ []Op) val {
	if v := env.run("TLCGetOrDefault").register(args[0]); !v.IsZero() {
		return v
	}
	return args[1]
}

func tlcGet(env *Env, args []val, _ []Op) val {
	key := args[0]
	if isRegister(key) {
		v := env.run("TLCGet").register(key)
		if v.IsZero() {
			value.Fail("TLCGet(%v) is undefined: TLCSet has not set this register", key)
		}
		return v
	}
	if !isString(key) {
		value.Fail("TLCGet expects a natural number or a string, found %v", key)
	}
	what := "TLCGet(" + key.Brief() + ")"
	switch key.Text() {
	case "-Dtlc2.tool.impl.Tool.cdot": // specifications that compose actions assume this option of TLC
		return env.Names.String("true")
	case "level":
		if !env.Level.IsZero() {
			return env.Level
		}
		if env.Stateless {
			return value.Int(0)
		}
		unsupported(what + " is not supported; to limit the depth of the search, use --max-depth")
	case "config":
		return env.config(env.run(what))
	case "spec":
		return env.spec(env.run(what))
	case "duration":
		return env.run(what).duration()
	case "all", "all:named":
		return env.allRegisters(env.run(what), key.Text() == "all")
	case "stats":
		return env.record(env.run(what).stats(what))
	case "generated", "distinct", "queue", "diameter":
		if v, ok := env.run(what).stats(what)[key.Text()]; ok {
			return v
		}
	}
	unsupported(what + " is not supported")
	return val{}
}

func (r *Run) duration() val { return value.Int(int64(time.Since(r.began).Seconds())) }

func (r *Run) stats(what string) map[string]val {
	if r.Phase == Unordered {
		unsupported(what + " is not supported during a simulation, or with a computed argument")
	}
	s := r.Stats
	all := map[string]val{"generated": value.Int(s.Generated), "duration": r.duration(), "worker": value.Int(0)}
	if r.Inputs.Walks > 0 {
		all["traces"] = value.Int(s.Traces)
		return all
	}
	all["distinct"], all["initial"] = value.Int(s.Distinct), value.Int(s.Initial)
	all["queue"], all["diameter"] = value.Int(s.Queue), value.Int(s.Diameter)
	return all
}

// config is TLCGet("config"). It always has one worker, so that no result depends on their number.
func (env *Env) config(r *Run) val {
	in := r.Inputs
	all := map[string]val{
		"mode": env.Names.String("bfs"), "deadlock": value.Bool(r.Deadlock), "worker": value.Int(1),
		"seed": env.Names.String(strconv.FormatUint(in.Seed, 10)),
	}
	if in.Walks > 0 {
		all["mode"] = env.Names.String("simulate")
		all["traces"], all["depth"] = value.Int(int64(in.Walks)), value.Int(int64(in.Depth))
	}
	if in.Walks == math.MaxInt64 { // no limit
		all["traces"] = value.Int(-1)
	}
	return env.record(all)
}

// Declaration is a name and a position in TLCGet("spec").
type Declaration struct {
	Name string
	At   tlafiles.Location
}

const specFields = "variables invariants constraints actionconstraints " +
	"inits actions temporals impliedinits impliedactions impliedtemporals"

// spec is TLCGet("spec"). It is lazy, so that only the use of an unsupported field is refused.
func (env *Env) spec(r *Run) val {
	var keys []val
	for name := range strings.FieldsSeq(specFields) {
		keys = append(keys, env.Names.String(name))
	}
	fields := map[string]val{}
	for field, list := range r.Spec {
		var all []val
		for _, d := range list {
			all = append(all, env.record(map[string]val{"name": env.Names.String(d.Name), "location": env.location(d.At)}))
		}
		fields[field] = value.Set(all...)
	}
	return value.LazyFunc(value.Set(keys...), func(key val) val {
		if fields[key.Text()].IsZero() {
			unsupported(`TLCGet("spec").` + key.Text() + " is not supported")
		}
		return fields[key.Text()]
	})
}

func (env *Env) location(at tlafiles.Location) val {
	return env.record(map[string]val{
		"beginLine": value.Int(int64(at.BeginLine)), "beginColumn": value.Int(int64(at.BeginColumn)),
		"endLine": value.Int(int64(at.EndLine)), "endColumn": value.Int(int64(at.EndColumn)),
		"module": env.Names.String(at.Module),
	})
}

// allRegisters maps the numbered or the named registers to the sequence of their values in each worker.
func (env *Env) allRegisters(r *Run, numbered bool) val {
	var keys, values []val
	r.mu.Lock()
	for _, reg := range r.registers {
		if reg.key.IsInt() == numbered {
			keys = append(keys, reg.key)
		}
	}
	r.mu.Unlock()
	for _, key := range keys {
		values = append(values, value.Tuple(r.register(key)))
	}
	if !numbered && len(r.Possible) > 0 {
		counts := map[string]val{}
		for name, n := range r.Possible {
			counts[name] = value.Int(n)
		}
		keys, values = append(keys, env.Names.String("s:_possible")), append(values, value.Tuple(env.record(counts)))
	}
	return value.FromPairs(keys, values)
}

// counterExample is empty, because a postcondition counts only if nothing else is violated.
func counterExample(env *Env, _ []val, _ []Op) val {
	return env.record(map[string]val{"state": value.Set(), "action": value.Set()})
}

func toTrace(env *Env, args []val, _ []Op) val {
	var states []val
	for _, numbered := range args[0].Apply(env.Names.String("state")).Elems() {
		states = append(states, numbered.Apply(value.Int(2)))
	}
	return value.Tuple(states...)
}
