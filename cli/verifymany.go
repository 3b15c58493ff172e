package cli

// This file verifies the reports of a class, with one row for each.

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/job"
	"github.com/mcheck/mcheck/internal/report"
)

const notVerified = "NOT VERIFIED"

// rankingOfReports chooses the exit status for several reports.
var rankingOfReports = outcome.Ranking{
	outcome.Forged, outcome.Changed, outcome.Failed, outcome.Incomplete, outcome.Success,
}

// verifiedRow is the result for one of several reports.
type verifiedRow struct {
	path   string
	result verified
}

type verifiedRows []verifiedRow

// runMany verifies several reports. One that cannot be read fails only its row.
func (v *verification) runMany(ctx context.Context, paths []string) error {
	if v.sarif.given {
		return usagef("--sarif takes one report; use --junit or --json for several")
	}
	var dirs []string
	for _, path := range paths {
		if dir, err := reportAt(path); err == nil {
			dirs = append(dirs, dir)
		}
	}
	if err := v.begin(dirs...); err != nil {
		return err
	}
	var rows verifiedRows
	for _, path := range paths {
		rows = append(rows, verifiedRow{path, verified{v.verifyOneOfMany(ctx, path)}})
	}
	return v.app.deliver(rows)
}

// verifyOneOfMany gives a report the whole time limit, so that a slow one costs the others nothing.
func (v *verification) verifyOneOfMany(ctx context.Context, path string) (r job.Verification) {
	ctx, stop := limit.Start(ctx, v.timeout.value, 0)
	defer stop()
	dir, err := reportAt(path)
	if err == nil && ctx.Err() == nil {
		r, err = limit.Await(ctx, limit.WhileWorking/2, func() (job.Verification, error) { return v.verify(ctx, dir) })
	}
	switch {
	case r.Findings == nil && ctx.Err() != nil:
		return job.Verification{Class: outcome.Incomplete, Verdict: "incomplete", Reason: limit.Reason(ctx)}
	case err != nil:
		return job.Verification{Class: outcome.Failed, Verdict: "error", Reason: safe.Error(err)}
	}
	return r
}

func (rows verifiedRows) Outcome() outcome.Outcome {
	class, suite := outcome.Success, outcome.Suite{Name: "reports"}
	for _, row := range rows {
		class = rankingOfReports.Worse(class, row.result.Class)
		outcome.Add(&suite, row.path, row.result.Class, row.summary(), "")
	}
	return outcome.Outcome{Class: class, Suites: []outcome.Suite{suite}}
}

// summary says what a verified report claims, or else what is wrong with the report.
func (row verifiedRow) summary() string {
	r := row.result
	if k := slices.IndexFunc(r.Findings, func(f report.Finding) bool { return len(f.Wrong) > 0 }); k >= 0 {
		return r.Findings[k].What + ": " + r.Findings[k].Wrong[0]
	}
	unrelated := slices.ContainsFunc(r.Findings, func(f report.Finding) bool { return f.Unrelated })
	if r.Class != outcome.Success || unrelated {
		return strings.Join(strings.Fields(strings.TrimPrefix(r.Reason, notVerified+":")), " ")
	}
	return r.Findings[0].Note
}

func (rows verifiedRows) Text(w io.Writer) error {
	table, failed := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0), 0
	for _, row := range rows {
		word := strings.ToUpper(row.result.Verdict)
		if row.result.Class != outcome.Success {
			word = notVerified
			failed++
		}
		_, _ = fmt.Fprintf(table, "%s\t%s\t%s\n", safe.Line(row.path), word, safe.Line(row.summary())) // Flush reports it
	}
	if err := table.Flush(); err != nil {
		return err
	}
	_, err := fmt.Fprintf(w, "%d of %d reports failed; verify one alone for its details\n", failed, len(rows))
	return err
}

func (rows verifiedRows) JSON(w io.Writer) error {
	type object struct {
		Path   string          `json:"path"`
		Result json.RawMessage `json:"result"`
	}
	all := struct {
		Verdict string   `json:"verdict"`
		Reports []object `json:"reports"`
	}{Verdict: "verified"}
	worst := rows.Outcome().Class
	for _, row := range rows {
		var one bytes.Buffer
		if err := row.result.JSON(&one); err != nil {
			return err
		}
		if row.result.Class == worst && row.result.Verdict != "verified" {
			all.Verdict = row.result.Verdict
		}
		all.Reports = append(all.Reports, object{row.path, one.Bytes()})
	}
	return writeJSON(w, all)
}
