package display

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/base/input"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/engine/typedstep"
)

// Limits on what ReadTrace accepts: far beyond any trace that a search finds.
const (
	maxTraceBytes = 64 << 20
	maxTraceSteps = 100_000
	maxLabelBytes = 4096
)

// Saved is a trace that was written to a file.
type Saved struct {
	Labels []string          // of the steps; the initial state has none
	States []json.RawMessage // the initial one first; none if the file has none
	// What the trace is of, as far as the file says so.
	Model     string
	Constants map[string]string
	Bug       string
	// Hidden stands for the bug in the evidence of a blind report.
	Hidden string
	// Witness names what the trace shows, if that was asked for.
	Witness string
	// Loop is the position in the trace, counting its initial state as 0, of the
	// state that the behaviour returns to by the step Back after the last one; nil
	// if it does not. If Back is empty, nothing more happens.
	Loop *int
	Back string
	// Property names the property that the trace is a counterexample to, if the file says so.
	Property string
	// Printed is set if the file is terminal output, in which Labels may be the sentences of steps.
	Printed bool

	question asking.Question
	byPage   bool
	faults   json.RawMessage
}

// SavedByPage reports whether the browser page has saved a trace, and returns its faults as JSON, if it has any.
func SavedByPage(s *Saved) (faults json.RawMessage, ok bool) { return s.faults, s.byPage }

// ReadTrace reads a trace from a JSON result, the evidence of a report, an exported ITF file, the numbered lines that
// mcheck prints, or plain text with one label per line. Plain text may have blank lines and comments that begin with #.
func ReadTrace(r io.Reader) (*Saved, error) {
	b, err := io.ReadAll(io.LimitReader(input.UTF8(r), maxTraceBytes+1))
	if err != nil {
		return nil, fmt.Errorf("trace: %w", err)
	}
	if len(b) > maxTraceBytes {
		return nil, fmt.Errorf("trace: the file is larger than the limit of %d MiB", maxTraceBytes>>20)
	}
	saved := &Saved{}
	if bytes.HasPrefix(bytes.TrimSpace(b), []byte("{")) {
		saved, err = readJSON(b)
	} else if numberedLine.Match(b) {
		saved = readPrinted(string(b))
	} else {
		saved.Labels, err = readLines(b)
	}
	if err == nil {
		err = checkLabels(saved.Labels)
	}
	if err != nil {
		return nil, fmt.Errorf("trace: %w", err)
	}
	return saved, nil
}

// savedRun is what is read of a run that JSON wrote.
type savedRun struct {
	Format    any             `json:"format"`
	Model     string          `json:"model"`
	Params    map[string]any  `json:"params"`
	Bug       string          `json:"bug"`
	Question  asking.Question `json:"question"`
	Violation *savedBehaviour `json:"violation"`
	Witness   *savedBehaviour `json:"witness"`   // in its place, if that was to be shown
	Behaviour *savedBehaviour `json:"behaviour"` // in its place, if that explains a log
	Faults    json.RawMessage `json:"faults"`
}

type savedBehaviour struct {
	Property string      `json:"property"`
	Trace    []savedStep `json:"trace"`
	Loop     *int        `json:"loop"`
	Lasso    *struct {
		Back *savedStep `json:"back"`
	} `json:"lasso"`
}

type savedStep struct {
	Action string          `json:"action"`
	State  json.RawMessage `json:"state"`
}

func readJSON(b []byte) (*Saved, error) {
	var d struct {
		savedRun
		Result *savedRun `json:"result"` // in evidence
		Hidden string    `json:"hidden"`
		Meta   *itfMeta  `json:"#meta"`
	}
	if err := input.CheckShape(b); err != nil {
		return nil, err
	}
	err := json.Unmarshal(b, &d) // fills in what it can, so that a newer format is reported as such
	run := cmp.Or(d.Result, &d.savedRun)
	if d.Meta != nil { // ITF has a field "params" of its own
		if run, err = d.Meta.run(b); err != nil {
			return nil, err
		}
	}
	if newer := cmp.Or(input.CheckFormat(d.Format), input.CheckFormat(run.Format)); newer != nil {
		return nil, newer
	}
	if wrong, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		field := strings.TrimPrefix(wrong.Field, "savedRun.")
		return nil, errors.New(oneLine(fmt.Sprintf("field %s: unexpected JSON %s", field, wrong.Value)))
	} else if err != nil {
		return nil, errors.New(oneLine("invalid JSON: " + err.Error()))
	}
	v := cmp.Or(run.Violation, run.Witness, run.Behaviour)
	if v == nil || len(v.Trace) == 0 {
		return nil, errors.New("the JSON contains no counterexample (violation.trace)")
	}
	saved := &Saved{Model: run.Model, Constants: map[string]string{}, Bug: run.Bug, Hidden: d.Hidden, Loop: v.Loop}
	saved.question = run.Question
	saved.byPage, saved.faults = v == run.Behaviour && run.Format == nil, run.Faults // a result has a format
	if run.Witness != nil {
		saved.Witness = run.Witness.Property
	} else {
		saved.Property = v.Property
	}
	for name, value := range run.Params {
		if n, ok := value.(float64); ok {
			value = strconv.FormatFloat(n, 'f', -1, 64) // and not 1e+06
		}
		saved.Constants[name] = fmt.Sprint(value)
	}
	for k, s := range v.Trace {
		if k > 0 {
			saved.Labels = append(saved.Labels, s.Action)
		}
		saved.States = append(saved.States, s.State)
	}
	if v.Loop != nil && (*v.Loop < 0 || *v.Loop >= len(v.Trace)) {
		return nil, fmt.Errorf("violation.loop = %d; expected a position in the trace, 0..%d", *v.Loop, len(v.Trace)-1)
	}
	if v.Lasso != nil && v.Lasso.Back != nil {
		if v.Loop == nil {
			return nil, errors.New("violation.lasso has a closing step, but violation.loop is missing")
		}
		saved.Back = v.Lasso.Back.Action
		if err := checkLabel(len(v.Trace), saved.Back); err != nil {
			return nil, err
		}
	}
	return saved, nil
}

func readLines(b []byte) ([]string, error) {
	var labels []string
	lines := bufio.NewScanner(bytes.NewReader(bytes.ReplaceAll(b, []byte("\r"), []byte("\n"))))
	for len(labels) <= maxTraceSteps && lines.Scan() {
		line := typedstep.Clean(lines.Text())
		if line == "" || isComment(lines.Text()) || line == "Init" && len(labels) == 0 {
			continue
		}
		if !utf8.ValidString(line) || strings.ContainsFunc(line, unicode.IsControl) { // JSON can hold any label
			return nil, fmt.Errorf("the label of step %d, %.40q, is not plain text", len(labels)+1, line)
		}
		labels = append(labels, line)
	}
	if err := lines.Err(); err != nil {
		return nil, fmt.Errorf("a line is longer than the limit of %d bytes", bufio.MaxScanTokenSize)
	}
	return labels, nil
}

func isComment(line string) bool { return strings.HasPrefix(strings.TrimSpace(line), "#") }

func checkLabels(labels []string) error {
	if len(labels) > maxTraceSteps {
		return fmt.Errorf("more steps than the limit of %d", maxTraceSteps)
	}
	for k, label := range labels {
		if err := checkLabel(k+1, label); err != nil {
			return err
		}
	}
	return nil
}

func checkLabel(step int, label string) error {
	switch {
	case label == "":
		return fmt.Errorf("step %d has no label", step)
	case len(label) > maxLabelBytes:
		return fmt.Errorf("the label of step %d has %d bytes; the limit is %d", step, len(label), maxLabelBytes)
	}
	return nil
}

// oneLine makes a message of another package fit into ours.
func oneLine(s string) string {
	s = strings.Join(strings.Fields(s), " ")
	if len(s) > 200 {
		s = strings.ToValidUTF8(s[:200], "") + " ..."
	}
	return safe.Line(s)
}
