package render

import (
	"fmt"
	"time"

	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/show/display"
)

// labStore writes what random runs of a key-value lab have shown, other than a panic.
func (p *printer) labStore(l Lab) {
	r, f := l.Result, l.Failure
	if f == nil {
		p.Hanging("", fmt.Sprintf("No violation of linearizability in %s of %s: %s in %v of simulated time. "+
			"This is not a proof.", display.Count(uint64(r.Runs), "run"), l.Package,
			display.Count(uint64(r.Store.Operations), "operation"), r.Simulated.Round(time.Second)), 0)
		return
	}
	for i, step := range f.Store.Story {
		mark := " "
		if i+1 == f.Store.Faulty {
			mark = ">"
		}
		p.Linef("%3d%s %s", i+1, mark, safe.Line(step))
	}
	p.Linef("")
	in := fmt.Sprintf("in %s with %s", l.Package, display.Count(uint64(f.Servers), "server"))
	found := f.Verdict.Stall
	if len(f.Verdict.Violations) > 0 {
		found = &f.Verdict.Violations[0]
	}
	if found == nil {
		p.Hanging("DEADLOCK: ", "a lock is never released, "+in, 10)
		p.labDeadlock(f)
	} else {
		p.Hanging("VIOLATED: ", found.Name+", "+in, 10)
		p.Entry("property", found.Rule)
		p.Entry("found", found.Text)
	}
	if f.Times > 0 {
		p.Entry("reproduced", fmt.Sprintf("%d of %d times", f.Again, f.Times))
	}
	p.labQuotes(f.Quotes)
}
