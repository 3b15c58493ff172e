package question

import (
	"fmt"
	"sync"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/govalue"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/library"
)

// predicate evaluates an expression on the states or steps of a Go model.
type predicate struct {
	x        *expression
	compiled *eval.Expr
	derived  func(current, next unsafe.Pointer) bool // if set, it replaces compiled
	ofSteps  bool
	// Most states agree with an earlier one in the few bytes that a question reads. If flat is set, spans lists these
	// bytes, and results are remembered by them.
	spans  []govalue.Span
	flat   bool
	frames sync.Pool // the workers of a search share a property

	constancy constancy
	gauges    gauges
	excused   bool // its value in a state in which it uses an index that the model lacks
}

type frame struct {
	context *eval.Context
	key     []byte
	results map[string]bool
}

// maxResults bounds the memory of a frame.
const maxResults = 1 << 17

func newPredicate(x *expression) (*predicate, error) {
	if err := x.checkTypes(false); err != nil {
		return nil, x.failed(err)
	}
	analysis := library.Analysis()
	level := analysis.Level(x.body)
	if level > ir.ActionLevel {
		return nil, fmt.Errorf("%s: expected a condition on a state or a step, not a temporal formula", x.flag)
	}
	program := x.program()
	compiled, err := program.Compile(x.body)
	if err != nil {
		return nil, x.failed(err)
	}
	p := &predicate{x: x, compiled: compiled, ofSteps: level == ir.ActionLevel}
	p.frames.New = func() any { return &frame{context: program.NewContext(), results: map[string]bool{}} }
	x.state.Enter()
	x.state.Memoize()
	p.spans, p.flat = x.state.Spans(0)
	return p, nil
}

// holds evaluates the predicate. The next state is nil unless it is about steps.
func (p *predicate) holds(current, next unsafe.Pointer) bool {
	f := p.frames.Get().(*frame)
	defer p.frames.Put(f)
	if !p.flat {
		return p.evaluate(f, current, next)
	}
	f.key = p.appendKey(f.key[:0], current)
	if next != nil {
		f.key = p.appendKey(f.key, next)
	}
	result, ok := f.results[string(f.key)]
	if !ok {
		if len(f.results) == maxResults {
			clear(f.results)
		}
		result = p.evaluate(f, current, next)
		f.results[string(f.key)] = result
	}
	return result
}

// satisfied reports whether the predicate has a value in a state, and that value is true.
func (p *predicate) satisfied(state unsafe.Pointer) bool {
	defer func() {
		cause := recover()
		if _, undefined := cause.(*machine.EvaluationError); cause != nil && !undefined {
			panic(cause)
		}
	}()
	return p.holds(state, nil)
}

func (p *predicate) appendKey(key []byte, state unsafe.Pointer) []byte {
	for _, s := range p.spans {
		key = append(key, unsafe.Slice((*byte)(unsafe.Add(state, s.Offset)), s.Size)...)
	}
	return key
}

func (p *predicate) evaluate(f *frame, current, next unsafe.Pointer) bool {
	if p.derived != nil {
		return p.derived(current, next)
	}
	before, after := p.x.values(current), p.x.values(next)
	p.constancy.observe(p.x, before)
	p.constancy.observe(p.x, after)
	p.gauges.observe(p.x, before)
	p.gauges.observe(p.x, after)
	result, err := f.context.Holds(p.compiled, before, after)
	if err != nil && p.gauges.excuse() { // the answer is then a run that needs no such state, or undecided
		return p.excused
	}
	if err != nil {
		err = fmt.Errorf(`%w; test for that case first, as in Len(x) >= k /\ x[k] > 0`, p.x.failed(err))
		panic(&machine.EvaluationError{Err: err})
	}
	return result
}

// values converts what the expression reads of a state, which may be nil.
func (x *expression) values(state unsafe.Pointer) (all eval.State) {
	if state == nil {
		return nil
	}
	all = make(eval.State, len(x.variables))
	for k, f := range x.variables {
		if f.Type.Used() { // or else its name was that of a field or a value
			all[k] = f.Read(state)
		}
	}
	return all
}
