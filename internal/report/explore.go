package report

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	_ "embed"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/model/entries"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/ui/explore"
	"github.com/mcheck/mcheck/internal/ui/page"
)

// exploreFile is the page on which other steps can be chosen than those of the counterexample.
const exploreFile = "explore.html"

//go:embed table.js
var table string

// nearby is how many states that page knows.
const nearby = 400

// explorable returns that page. It has the states of the counterexample, or the initial one, and those near them.
func (d *document) explorable(ctx context.Context, evidence []byte) ([]byte, error) {
	s := &d.subject
	service := explore.NewService([]catalog.Entry{s.explored()})
	r := explore.Request{Model: s.Entry.Name, Constants: map[string]string{}, Bug: s.Constants.Bug, Stage: true}
	constants, shown, title := s.Constants, d.violation, d.run.Title()
	if d.shown != nil && d.shown.evidence != nil { // the pages show another run than the search has found
		drawn, err := json.Marshal(d.shown.evidence)
		if err != nil {
			return nil, err
		}
		constants, shown, title, evidence = d.shown.constants, d.shown.Behaviour, d.told().run.Title(), drawn
	}
	for _, p := range entries.Stated(s.Entry, constants) {
		r.Constants[p.Name] = fmt.Sprint(p.Value(constants.Int(p.Name)))
	}
	begin, err := service.Answer(ctx, r)
	// The page has all earlier steps with each state, which is too much for a planned run.
	// A lasso that is fair only because of a bound refutes nothing, and the evidence does not have it as a violation.
	traced := d.violation != nil && d.run.Result.Solution == nil && !slices.Contains(d.run.Result.Bounded, d.violation)
	if traced {
		var trace *display.Saved
		if trace, err = display.ReadTrace(bytes.NewReader(evidence)); err == nil {
			begin, err = service.Retrace(r, trace)
		}
	} else if d.given != nil {
		begin, err = service.Retrace(r, &display.Saved{Labels: s.Options.From})
	}
	if err != nil {
		return nil, err
	}
	r.Path = begin.Path
	if d.shown == nil || !d.shown.additional {
		r.Faults = d.faultsOf(len(begin.Steps) - 1)
	}
	near, err := service.Near(ctx, r, nearby)
	if err != nil {
		return nil, err
	}
	if v := shown; traced { // the page says what is asked for
		near[r.Path].Answer, near[r.Path].Refuted = explore.Found(v), v.Kind != explorer.Reached
		r.Find = cmp.Or(v.Property, explore.Anything)
	}
	command := withoutHome(s.Explore) + ", with the constants of this report"
	if s.Blind {
		r.Bug = ""
		for _, v := range near {
			v.Bug, v.Constants, v.Title = "", nil, title // which constants differ from the usual ones depends on the bug
			for k := range v.Steps {
				v.Steps[k].Wrong = ""
			}
		}
	}
	packed, err := packed(near)
	if err != nil {
		return nil, err
	}
	backend := strings.NewReplacer("FIXED", page.Literal(r), "MODELS", page.Literal(service.Models()), "TABLE", page.Literal(packed), "COMMAND", page.Literal(command)).Replace(table)
	return page.HTML(backend), nil
}

// unexplorable takes the place of that page if the steps of its first state cannot be evaluated.
func unexplorable(cause error) []byte {
	return fmt.Appendf(nil, "<!DOCTYPE html>\n<meta charset=\"utf-8\">\n<title>No further steps</title>\n"+
		"<p>The steps after this run cannot be explored: %s</p>\n", html.EscapeString(cause.Error()))
}

// packed returns a value as JSON, packed and in base64.
func packed(value any) (string, error) {
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	err := json.NewEncoder(w).Encode(value)
	err = errors.Join(err, w.Close())
	return base64.StdEncoding.EncodeToString(b.Bytes()), err
}
