package cli

import (
	"cmp"
	"context"
	"encoding/csv"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/lab"
)

// submissionTime is the default time limit for each of several submissions, in addition to --time.
const submissionTime = 10 * time.Minute

// runOne runs one package and writes its result in the requested formats.
func (l *laboratory) runOne(ctx context.Context, arg string, o lab.Options) error {
	outcome, err := l.submission(ctx, arg, o)
	if errors.Is(err, errShardsRejected) {
		return err
	}
	if l.shards.running() {
		return l.shards.fail(err)
	}
	if l.json.value && outcome.Status != statusUsage {
		if err := l.printJSON(outcome); err != nil {
			return err
		}
		if errors.As(err, new(*limit.Error)) { // which the JSON has reported
			l.status, err = statusIncomplete, nil
		}
	}
	if written := l.writeJUnit(outcome); written != nil {
		return errors.Join(err, written)
	}
	return err
}

// submission runs one package within the limits. The outcome is valid even if there is an error.
func (l *laboratory) submission(ctx context.Context, arg string, o lab.Options) (labOutcome, error) {
	l.status, l.outcome = statusHolds, nil
	err := l.limited(ctx, arg, o)
	if l.outcome == nil {
		failed := failedOutcome(err)
		l.outcome = &failed
	}
	l.outcome.Submission = cmp.Or(arg, ".")
	return *l.outcome, err
}

// runMany runs submissions one after another and prints a row for each as soon as it is known.
func (l *laboratory) runMany(ctx context.Context, args []string, o lab.Options) error {
	if l.dir.given || l.report.given || len(l.drawings.wanted()) > 0 {
		return usagef("--out, --write-test and drawings need a single package")
	}
	if !l.mem.given && !l.tests.given { // tests have this default for each test
		o.Memory, l.mem.value = lab.DefaultMemory, lab.DefaultMemory
	}
	if !l.timeout.given {
		l.timeout.value = l.time.value + submissionTime
	}
	if l.many = true; l.shards.running() {
		return l.runSubmissions(ctx, args, o)
	}
	outcomeOf, err := l.outcomeSource(ctx, args, o)
	if err != nil {
		return err
	}
	table := csv.NewWriter(l.out)
	write := func(row ...string) error {
		if l.json.value {
			return nil
		}
		for i := range row {
			row[i] = spreadsheetCell(row[i])
		}
		return table.WriteAll([][]string{row})
	}
	err = write("submission", "verdict", "status", "property", "seed", "runs", "tests passed", "tests",
		"deviations", "not checked", "message")
	var outcomes []labOutcome
	status := statusHolds
	for i := 0; i < len(args) && err == nil; i++ {
		outcome := outcomeOf(i)
		outcomes, status = append(outcomes, outcome), worseStatus(status, outcome.Status)
		err = write(outcome.row()...)
	}
	l.status = status
	if l.json.value {
		err = l.printJSON(outcomes)
	}
	return errors.Join(err, l.writeJUnit(outcomes...))
}

// submissionAt runs submission i of args, unless ctx has ended.
func (l *laboratory) submissionAt(ctx context.Context, args []string, i int, o lab.Options) labOutcome {
	if ctx.Err() != nil {
		return labOutcome{Submission: args[i], Verdict: labIncomplete, Status: statusIncomplete, Message: "not run"}
	}
	l.tell("submission %d of %d: %s", i+1, len(args), args[i])
	outcome, _ := l.submission(ctx, args[i], o) // the error is in the outcome
	return outcome
}

// worseStatus orders findings before errors, and errors before an incomplete result.
func worseStatus(a, b int) int {
	for _, s := range []int{statusSafety, statusDeadlock, statusLiveness, statusFailed, statusUsage, statusIncomplete} {
		if a == s || b == s {
			return s
		}
	}
	return statusHolds
}

func (o labOutcome) row() []string {
	seed, passed := "", 0
	if o.Seed != nil {
		seed = fmt.Sprint(*o.Seed)
	}
	for _, t := range o.Tests {
		if t.Verdict == labPassed {
			passed++
		}
	}
	return []string{
		o.Submission, o.Verdict, strconv.Itoa(o.Status), o.Property, seed, strconv.Itoa(o.Runs), strconv.Itoa(passed),
		strconv.Itoa(len(o.Tests)), strings.Join(o.Deviations, "; "), strings.Join(o.NotChecked, "; "), o.Message,
	}
}

// maxCell is the length in characters at which a cell is cut.
const maxCell = 1000

// spreadsheetCell returns text as one line in which a spreadsheet finds no formula. Where the list separator is a
// semicolon, a spreadsheet starts a new cell after each one.
func spreadsheetCell(text string) string {
	if runes := []rune(text); len(runes) > maxCell {
		text = string(runes[:maxCell]) + "..."
	}
	parts := strings.Split(safe.Line(text), ";")
	for i, part := range parts {
		if strings.IndexAny(strings.TrimLeft(part, ` "`), "=+-@") == 0 {
			parts[i] = "'" + part
		}
	}
	return strings.Join(parts, ";")
}
