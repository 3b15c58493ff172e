package sim

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/simnet"
)

// This file deals with the code around a wrapped subtest, which runs in a process of its own.

// besideWrapped begins the Note of a test with a subtest that can be searched neither as wrapped nor as ordinary.
const besideWrapped = "a subtest outside its call of simnet.Test was not simulated; give the call its own subtest: "

func (t Test) besideWrapped() bool { return strings.HasPrefix(t.Note, besideWrapped) }

// noteBeside records a subtest of a wrapped test that begins outside its call of simnet.Test.
func (r *Run) noteBeside(name string) {
	before := len(r.listed) == 0 && !strings.Contains(r.Test, "/") // otherwise the parent's ordinary runs include it
	if strings.HasPrefix(name, r.Test+"/") && (before || r.end.Kind != "") {
		r.beside = name
	}
}

// listingError describes the problem of a run in which simnet.Test skips.
func (p *Program) listingError(r *Run) error {
	advice := ""
	if r.Problem.stuck() {
		return fmt.Errorf("%s hangs or takes over %v outside simnet.Test, when the wrapped functions are skipped; "+
			"see --patience", r.Label(), p.Patience)
	} else if len(r.listed) > 0 {
		advice = "; mcheck first skips the wrapped functions, and then each subtest runs in a process of its own, " +
			"so check its results and clean up inside simnet.Test"
	}
	return fmt.Errorf("%s fails outside simnet.Test: %s%s", r.Label(), r.Problem.Summary(), advice)
}

// planSiblings decides how often each selected subtest of a listing runs after its siblings, as it does under go test.
// One whose first seed they change always does. They may still set values for any other, so the nth does with every nth
// seed, which about doubles its cost. A Cluster is changed by the mere caches of libraries.
func (p *Program) planSiblings(ctx context.Context, listing *Run) error {
	for _, name := range listing.listed {
		position := slices.Index(listing.subtests.begun, name)
		if position <= 1 || !p.pattern.admits(name) {
			continue
		}
		task := simnet.Task{Test: name, Seed: 1, NoEvents: true, Count: true}
		alone, err := p.run(ctx, task)
		if err != nil {
			return err
		}
		task.Siblings = true
		switch after, err := p.run(ctx, task); {
		case err != nil:
			return err
		case after.differs(alone):
			p.periods.Store(name, uint64(1))
		case after.Problem == nil:
			p.periods.Store(name, uint64(position))
		}
	}
	return nil
}

// differs reports whether a run with siblings has a verdict on its own subtest, and another course than one without.
func (r *Run) differs(alone *Run) bool {
	if r.Problem == nil {
		return alone.Problem != nil || alone.Plan.Nodes == 0 && !reflect.DeepEqual(r.end, alone.end)
	}
	own := len(r.listed) > 0 && r.end.Kind != simnet.ReportDone && r.Problem.Verdict() != "INCOMPLETE"
	return own && !r.Problem.same(alone.Problem)
}

// doubtSiblings withdraws a charge against a wrapped subtest whose seed passes after the other subtests. Those may also
// have changed its schedule, so the charge stays if any of further seeds fails after them.
func (p *Program) doubtSiblings(ctx context.Context, f *Failure) error {
	if !strings.Contains(f.Test, "/") || f.Undecided() {
		return nil
	}
	task := simnet.Task{Test: f.Test, Seed: f.Found.Seed, NoEvents: true, Siblings: true}
	r, err := p.run(ctx, task)
	if err != nil || r.end.Kind != simnet.ReportDone || f.Found.Problem.same(r.Problem) {
		return err
	}
	task.Seed = 0
	recurs, err := p.recurs(ctx, f, task)
	if !recurs {
		f.Problem.withdraw("it runs without the other subtests, and passes after them")
		f.Problem.hint = "let each wrapped subtest set up what it needs, or wrap their parent instead"
	}
	return err
}
