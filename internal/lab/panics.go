package lab

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/simnet"
)

// isPanic reports whether the runtime or the lab's own code has ended the process.
func (t *Trouble) isPanic() bool {
	return t.exits || strings.HasPrefix(t.Text, "panic: ") || strings.HasPrefix(t.Text, "fatal error: ")
}

// same reports whether two troubles are one finding. The text of a panic varies with the values in it.
func (t *Trouble) same(other *Trouble) bool {
	if len(t.Where) == 0 || len(other.Where) == 0 {
		return t.Text == other.Text
	}
	return t.Where[0] == other.Where[0]
}

// Retrace replaces r.TroubleRun by repeating its run. A Result that was stored as JSON needs this, because the values
// of its events have lost their types.
func (p *Program) Retrace(ctx context.Context, r *Result, o Options) {
	if r.Trouble != nil && r.TroubleRun != nil {
		r.TroubleRun = p.tracePanic(ctx, r.Trouble, o)
	}
}

// tracePanic repeats the run of a panic and returns its events up to the panic, or nil if it does not repeat.
func (p *Program) tracePanic(ctx context.Context, t *Trouble, o Options) *Failure {
	journal := filepath.Join(p.dir, "journal")
	// With a single run, a process that reports the run before it dies would count as finished.
	wish := task.Task{First: t.Seed, Runs: 2, Test: t.Test, Events: true, Journal: journal}
	var again *Trouble
	if err := p.do(ctx, o, wish, func(task.Report) bool { return true }); !errors.As(err, &again) || !again.same(t) {
		return nil
	}
	content, err := os.ReadFile(journal)
	if err != nil {
		return nil
	}
	run, err := figure2.Read(bytes.NewReader(content))
	if err != nil || len(run) == 0 {
		return nil
	}
	again.Seed = t.Seed
	p.resolveSites(run)
	end := simnet.Event{At: run[len(run)-1].At, Kind: simnet.Panicked, Node: again.node}
	if at := slices.IndexFunc(run, func(e simnet.Event) bool { return e.Kind == simnet.Panicked }); at >= 0 {
		run, end = run[:at], run[at]
	}
	end.Text, end.Site = again.Text, places(again.Where)
	report := task.Report{Seed: t.Seed, Test: t.Test, Fatal: again.Text}
	f := &Failure{Report: report, Run: append(run, end), Trouble: again}
	for _, e := range run {
		if e.Kind == simnet.Started {
			f.Servers = max(f.Servers, e.Node+1)
		}
	}
	f.Quotes = p.blame(f)
	return f
}

// testPanic explains the panic in a run of a course test. The test of a service may have several groups of servers,
// of which no trace is shown.
func (p *Program) testPanic(ctx context.Context, t *Trouble, o Options) *Failure {
	if !p.service {
		if f := p.tracePanic(ctx, t, o); f != nil {
			return f
		}
	}
	f := &Failure{Report: task.Report{Seed: t.Seed, Test: t.Test, Fatal: t.Text}, Trouble: t}
	f.Quotes = p.blame(f)
	return f
}

// lastSteps is how many messages and effects before a panic its trace shows.
const lastSteps = 8

// panicked returns the panic at the end of a run as a finding, or nil.
func panicked(run []simnet.Event) *figure2.Finding {
	at := len(run) - 1
	if at < 0 || run[at].Kind != simnet.Panicked {
		return nil
	}
	f := &figure2.Finding{Mistake: figure2.Mistake{Name: "Panic freedom"}, Text: run[at].Text, At: at}
	node := run[at].Node
	for i := at - 1; i >= 0 && len(f.Because) < lastSteps; i-- {
		e := run[i]
		if e.Node == node && e.Kind == simnet.Crashed { // a goroutine may outlive Kill
			f.Because = append(f.Because, i)
		}
		switch e.Value.(type) {
		case figure2.Variables, figure2.TimerSet, figure2.Persisted, figure2.Healed, simnet.Step, nil:
		default:
			if node == simnet.NoNode {
				node = e.Node // the last server that has run is the most likely one
			}
			if e.Node == node && e.Kind != simnet.Lost && e.Kind != simnet.ReplyLost {
				f.Because = append(f.Because, i)
			}
		}
	}
	return f
}
