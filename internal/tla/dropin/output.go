package dropin

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/engine/ltl"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
)

// TLC's exit statuses.
const (
	statusAssumption = 10
	statusDeadlock   = 11
	statusSafety     = 12
	statusLiveness   = 13
	statusAssert     = 14
	statusEvaluation = 75
	statusInvariant  = 76
	statusModule     = 150
	statusConfig     = 151
	statusOther      = 255
)

// The severities of TLC's messages.
const (
	plain   = 0
	failure = 1
	warning = 3
	state   = 4
)

// general is the code of a message that has none of its own. Other codes are those of TLC's class EC.
const general = 1000

// Output prints a run as TLC does. As a writer, it takes the output of Print and PrintT.
type Output struct {
	*Command
	mu       sync.Mutex
	w        io.Writer
	began    time.Time
	reported time.Time // when progress was last printed
	files    *tlafiles.Files
	machine  *machine.Machine
	result   *explorer.Result
}

// NewOutput prints the first lines of a run.
func NewOutput(w io.Writer, c *Command) *Output {
	o := &Output{Command: c, w: w, began: time.Now(), reported: time.Now()}
	o.say(2262, plain, "mcheck in place of TLC2")
	if c.Simulate {
		o.say(2188, plain, "Running Random Simulation with seed %s.", c.seed)
	} else {
		o.say(2187, plain, "Running breadth-first search Model-Checking with seed %s.", c.seed)
	}
	return o
}

func (o *Output) Write(b []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.w.Write(b)
}

func (o *Output) say(code, severity int, format string, args ...any) {
	text := safe.Text(fmt.Sprintf(format, args...))
	if o.Tool {
		text = fmt.Sprintf("@!@!@STARTMSG %d:%d @!@!@\n%s\n@!@!@ENDMSG %[1]d @!@!@", code, severity, text)
	} else {
		text = map[int]string{failure: "Error: ", warning: "Warning: ", state: "State "}[severity] + text
	}
	_, _ = fmt.Fprintln(o, text) // the caller's writer keeps the error
}

func now() string { return time.Now().Format(time.DateTime) }

// Loaded prints the files of the specification, from which an editor learns the paths of modules.
func (o *Output) Loaded(files *tlafiles.Files) {
	if o.files = files; o.Tool {
		o.say(2220, plain, "Starting SANY...")
	}
	for _, path := range files.Paths {
		abs, _ := filepath.Abs(path)
		_, _ = fmt.Fprintf(o, "Parsing file %s\n", safe.Line(cmp.Or(abs, path)))
	}
	if o.Tool {
		o.say(2219, plain, "SANY finished.")
	}
	o.say(2185, plain, "Starting... (%s)", now())
	o.say(2189, plain, "Computing initial states...")
}

// Level prints the number of initial states.
func (o *Output) Level(l explorer.Level) {
	if l.Depth == 1 {
		plural := map[bool]string{true: "s"}[l.States != 1]
		o.say(2190, plain, "Finished computing initial states: %d distinct state%s generated at %s.",
			l.States, plural, now())
	}
}

// Progress prints the counts, at most every ten seconds.
func (o *Output) Progress(p explorer.Progress) {
	if time.Since(o.reported) >= 10*time.Second {
		o.reported = time.Now()
		o.progress(p)
	}
}

func (o *Output) progress(p explorer.Progress) {
	o.say(2200, plain, "Progress(%d) at %s: %d states generated, %d distinct states found, %d states left on queue.",
		p.Depth, now(), p.Generated, p.Distinct, p.Queue)
}

// Searched keeps the result for Finish. The machine is nil if there are only assumptions.
func (o *Output) Searched(r *explorer.Result, m *machine.Machine) { o.result, o.machine = r, m }

// Finish prints the result, or the error that has ended the run, and returns the exit status.
func (o *Output) Finish(err error) (status int) {
	switch {
	case err != nil:
		status = o.fail(err)
	case o.result == nil:
		o.say(general, failure, "The run was stopped, so there is no verdict.")
		status = statusOther
	case o.files.Trivial != nil:
		o.say(2237, failure, "%s", strings.TrimSpace(safe.Error(o.files.Trivial)+"\n"+tlafiles.Excerpt(o.files.Trivial)))
		status = statusConfig
	default:
		status = o.verdict(o.result)
		o.statistics(o.result)
	}
	if err := o.writeTrace(err); err != nil {
		o.say(general, failure, "Cannot write the counterexample: %s", safe.Error(err))
		status = statusOther
	}
	took := fmt.Sprintf("%02ds", int(time.Since(o.began).Seconds()))
	if o.Tool {
		took = fmt.Sprintf("%dms", time.Since(o.began).Milliseconds())
	}
	o.say(2186, plain, "Finished in %s at (%s)", took, now())
	return status
}

func (o *Output) fail(err error) int {
	text, located := safe.Error(err)+"\n"+tlafiles.Excerpt(err), tlafiles.Located(err)
	model, inSearch := errors.AsType[*explorer.ModelError](err)
	code, status := general, statusOther
	switch {
	case located == nil || located.Unsupported:
	case errors.As(err, new(*machine.AssumptionError)):
		code, status, text = 2104, statusAssumption, fmt.Sprintf("Assumption %s is false.\n%s", span(located.Pos), text)
	case errors.As(err, new(*search.PostconditionError)):
		code, status = 2405, statusAssumption
	case inSearch && len(model.Trace) > 1 && o.files.Invariants[model.Where]:
		code, status = 2111, statusInvariant
	case inSearch || errors.As(err, new(*machine.EvaluationError)):
		code, status = 2103, statusEvaluation
	case errors.As(err, new(interface{ Detail() []string })): // evaluated while loading
		code, status = 2105, statusAssumption
	case errors.Is(err, tlafiles.ErrConfig):
		status = statusConfig
	default:
		code, status, text = 3002, statusModule, "Parsing or semantic analysis failed.\n"+text
	}
	if errors.As(err, new(*tlafiles.NoConfigError)) {
		status = statusConfig
	}
	if o.say(code, failure, "%s", strings.TrimSpace(text)); inSearch && len(model.Trace) > 0 {
		o.say(2121, failure, "The behavior up to this point is:")
		o.trace(model.Trace)
	}
	return status
}

func (o *Output) verdict(r *explorer.Result) (status int) {
	for _, w := range r.Warnings {
		o.say(general, warning, "%s", w)
	}
	for _, v := range r.Violations {
		status = cmp.Or(status, o.violation(v))
	}
	if len(r.Violations) > 0 {
		return status
	}
	if r.Verdict != explorer.Holds {
		// TLC accepts a search without initial states, but no such simulation.
		if r.Stopped || o.Simulate && r.Walks == 0 || !o.Simulate && r.Distinct > 0 && !r.Exited {
			o.say(general, failure, "There is no verdict: %s.", r.Reason)
			return statusOther
		}
		o.say(general, warning, "Nothing is proved: %s.", r.Reason)
	}
	for _, t := range r.Ledger.Temporal {
		if t.Verdict == "" {
			o.say(general, warning, "Temporal property %s was not checked: %s.", t.Name, t.Why)
		}
	}
	for _, w := range r.Ledger.Witnesses {
		if w.Required && !w.Found {
			o.say(general, warning, "The _POSSIBLE predicate %s was not true in the states that were visited.", w.Name)
		}
	}
	if !o.Simulate {
		o.say(2193, plain, "Model checking completed. No error has been found.\n"+
			"  Estimates of the probability that TLC did not check all reachable states\n"+
			"  because two distinct states had the same fingerprint:\n"+
			"  calculated (optimistic):  val = %.1E", r.Ledger.CollisionChance)
	}
	return 0
}

func (o *Output) violation(v *explorer.Behaviour) (status int) {
	var p machine.PropertyInfo
	named := func(p machine.PropertyInfo) bool { return p.Name == v.Property }
	if k := slices.IndexFunc(o.machine.Properties, named); k >= 0 {
		p = o.machine.Properties[k]
	}
	name, post := strings.CutPrefix(cmp.Or(p.PartOf, v.Property), tlafiles.Postcondition)
	switch {
	case post:
		o.say(2404, failure, "Postcondition %s at %s is false.", name, span(o.files.Places[name].Body))
		return statusAssumption
	case v.Kind == explorer.Unreachable:
		o.say(2404, failure, "The _POSSIBLE predicate %s was never true.", name)
		return statusAssumption
	case v.Kind == explorer.Liveness:
		o.say(2116, failure, "Temporal property %s was violated.\n", name)
		o.say(2264, failure, "The following behavior constitutes a counter-example:\n")
		if o.trace(v.Trace); v.Lasso.Back == nil || v.Lasso.Back.Action == "" {
			o.say(2218, state, "%d: Stuttering", len(v.Trace)+1)
		} else if o.Tool {
			o.say(2122, state, "%d: Back to state: %s\n", v.Lasso.Loop+1, o.action(v.Lasso.Back))
		} else {
			o.say(2122, plain, "Back to state %d: %s\n", v.Lasso.Loop+1, o.action(v.Lasso.Back))
		}
		if isSafety(p.Formula, true) && len(o.machine.Fairness) == 0 { // as TLC classifies it
			return statusSafety
		}
		return statusLiveness
	case v.Kind == explorer.Deadlock:
		o.say(2114, failure, "Deadlock reached.")
		status = statusDeadlock
	case v.Property == explorer.AssertProperty:
		o.say(2132, failure, "The first argument of Assert evaluated to FALSE; the second argument was:\n%s", v.Message)
		status = statusAssert
	case p.Initial:
		o.say(2108, failure, "Property %s is violated by the initial state:\n%s", name, variables(v.Trace[0].State))
		return statusLiveness
	case p.Kind == machine.KindStepInvariant:
		o.say(2112, failure, "Action property %s is violated.", name)
		status = statusLiveness
	case len(v.Trace) == 1:
		o.say(2107, failure, "Invariant %s is violated by the initial state:\n%s", name, variables(v.Trace[0].State))
		return statusSafety
	default:
		o.say(2110, failure, "Invariant %s is violated.", name)
		status = statusSafety
	}
	o.say(2121, failure, "The behavior up to this point is:")
	o.trace(v.Trace)
	return status
}

// isSafety reports whether a formula, or its negation if positive is false, demands nothing eventually.
func isSafety(f *ltl.Formula, positive bool) bool {
	switch {
	case f == nil:
		return true
	case f.Op == ltl.Not:
		return isSafety(f.L, !positive)
	case f.Op == ltl.Until && positive, f.Op == ltl.Release && !positive:
		return false
	}
	return isSafety(f.L, positive) && isSafety(f.R, positive)
}

func (o *Output) trace(steps []explorer.Step) {
	for k := range steps {
		title := "<Initial predicate>"
		if k > 0 {
			title = o.action(&steps[k])
		}
		o.say(2217, state, "%d: %s\n%s", k+1, title, variables(steps[k].State))
	}
}

func (o *Output) action(s *explorer.Step) string {
	if s.Action == "" {
		return "<Stuttering>"
	}
	return "<" + unnumbered(s.Label) + " " + span(o.files.Places[s.Action].Body) + ">"
}

// unnumbered removes the number that tells apart steps with the same arguments.
func unnumbered(label string) string {
	if plain, numbered := strings.CutSuffix(strings.TrimRight(label, "0123456789"), "#"); numbered {
		return plain
	}
	return label
}

func variables(s machine.Value) (text string) {
	for _, f := range s.Fields {
		if len(s.Fields) > 1 {
			text += `/\ `
		}
		text += f.Name + " = " + cmp.Or(f.Value.Text, fmt.Sprintf("%q", f.Value.Atom)) + "\n"
	}
	return text
}

func span(at source.Pos) string {
	l := tlafiles.LocationOf(at)
	return fmt.Sprintf("line %d, col %d to line %d, col %d of module %s",
		l.BeginLine, l.BeginColumn, l.EndLine, l.EndColumn, l.Module)
}

func (o *Output) statistics(r *explorer.Result) {
	if o.Coverage {
		o.say(2201, plain, "The coverage statistics at %s", now())
		for _, a := range r.Coverage.Actions {
			o.say(2772, plain, "<%s %s>: %d:%d", a.Name, span(o.files.Places[a.Name].Name), a.New, a.Enabled)
		}
		o.say(2202, plain, "End of statistics.")
	}
	if o.Simulate {
		o.say(2210, plain, "The number of states generated: %d\nSimulation using seed %s and aril 0", r.Generated, o.seed)
		return
	}
	queue := r.Distinct - min(r.Distinct, r.Coverage.Expanded)
	if o.Tool {
		o.progress(explorer.Progress{Depth: r.Depth, Generated: r.Generated, Distinct: r.Distinct, Queue: queue})
	}
	o.say(2199, plain, "%d states generated, %d distinct states found, %d states left on queue.",
		r.Generated, r.Distinct, queue)
	o.say(2194, plain, "The depth of the complete state graph search is %d.", r.Depth)
}
