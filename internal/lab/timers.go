package lab

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
)

// timerCall returns the call that records a statement if that sets or stops a timer in a field, or else "". A field
// that is assigned the present time counts as a timer too.
func timerCall(function *ast.FuncDecl, s ast.Stmt) string {
	var field ast.Expr
	stops := false
	switch s := s.(type) {
	case *ast.ExprStmt:
		if call, ok := s.X.(*ast.CallExpr); ok {
			if f, ok := call.Fun.(*ast.SelectorExpr); ok && (f.Sel.Name == "Reset" || f.Sel.Name == "Stop") {
				field, stops = f.X, f.Sel.Name == "Stop"
			}
		}
	case *ast.AssignStmt:
		if text := types.ExprString(s.Rhs[0]); strings.HasPrefix(text, "time.Now()") ||
			strings.HasPrefix(text, "time.NewTimer(") || strings.HasPrefix(text, "time.AfterFunc(") {
			field = s.Lhs[0]
		}
	}
	if f, ok := field.(*ast.SelectorExpr); ok {
		return fmt.Sprintf("; mcheckTimer(%s, %q, %t)", cmp.Or(owner(function, s), "nil"), f.Sel.Name, stops)
	}
	return ""
}

// timerEvents returns the events in which a server, or one that is not known, sets or stops a timer.
func timerEvents(run []simnet.Event, node int, name string) (all []int) {
	for at, e := range run {
		if v, ok := e.Value.(figure2.TimerSet); ok && v.Name == name && (e.Node == node || e.Node == simnet.NoNode) {
			all = append(all, at)
		}
	}
	return all
}

// setInHandler returns the events in which a server sets a timer while it handles the request that is delivered at.
func setInHandler(run []simnet.Event, at int) (all []int) {
	for i := at + 1; i < len(run) && run[i].At == run[at].At; i++ {
		if run[i].Kind == simnet.ReplySent && run[i].Call == run[at].Call {
			break
		}
		if v, ok := run[i].Value.(figure2.TimerSet); ok && !v.Stopped && run[i].Node == run[at].Node {
			all = append(all, i)
		}
	}
	return all
}

// electionTimer returns the name of the only timer that handlers of AppendEntries set, or "".
func electionTimer(run []simnet.Event) (name string) {
	for at, e := range run {
		if _, ok := e.Value.(figure2.AppendEntries); !ok || e.Kind != simnet.Delivered {
			continue
		}
		for _, i := range setInHandler(run, at) {
			set := run[i].Value.(figure2.TimerSet).Name
			if name != "" && name != set {
				return ""
			}
			name = set
		}
	}
	return name
}

// confirmTimer replaces the possible causes of figure2.NoTimer by what the record of the election timer shows, and
// quotes its last change. It returns nil if the record does not decide.
func (p *Program) confirmTimer(f *Failure) []Quote {
	stall, name := *f.Verdict.Stall, electionTimer(f.Run)
	i := slices.IndexFunc(stall.Because, func(at int) bool {
		return at < len(f.Run) && f.Run[at].Kind == simnet.ReplySent
	})
	if stall.Name != figure2.NoTimer.Name || name == "" || i < 0 {
		return nil
	}
	rejected := f.Run[stall.Because[i]]
	end := min(slices.Max(stall.Because)+1, len(f.Run)) // Kill may stop the timer afterwards
	sets := timerEvents(f.Run[:end], rejected.Node, name)
	if len(sets) == 0 || f.Run[sets[len(sets)-1]].Node == simnet.NoNode {
		return nil
	}
	last := sets[len(sets)-1]
	byRequest := func(set int) bool {
		for at := set; at >= 0 && f.Run[at].At == f.Run[set].At; at-- {
			if _, ok := f.Run[at].Value.(figure2.RequestVote); ok && f.Run[at].Kind == simnet.Delivered &&
				slices.Contains(setInHandler(f.Run, at), set) {
				return true
			}
		}
		return false
	}
	later := slices.DeleteFunc(sets, func(at int) bool { return f.Run[at].At < rejected.At })
	facts, _, _ := strings.Cut(stall.Text, "; possible causes: ")
	what := fmt.Sprintf("s%d sets %s for the last time", rejected.Node, name)
	switch stopped := f.Run[last].Value.(figure2.TimerSet).Stopped; {
	case len(later) == 0 && stopped:
		what = fmt.Sprintf("s%d stops %s", rejected.Node, name)
		stall.Text = facts + "; its election timer is not running: " + what + " and never sets it again"
	case len(later) == 0:
		stall.Text = strings.TrimSuffix(stall.Text, "; rejected vote requests reset the timer")
	case !stopped && len(later) > 1 && !slices.ContainsFunc(later, func(at int) bool { return !byRequest(at) }):
		what = fmt.Sprintf("s%d sets %s although it rejects the vote request", rejected.Node, name)
		stall.Mistake, stall.Text = figure2.ExtraReset, facts+"; these requests reset its election timer"
	default:
		return nil
	}
	f.Verdict.Stall = &stall
	return p.quote(what, f.Run[last].Site)
}
