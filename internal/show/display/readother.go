package display

// This file reads traces from the formats that are written for people and for other tools.

import (
	"cmp"
	"encoding/json"
	"errors"
	"regexp"
	"strconv"
	"strings"
)

var (
	numberedLine = regexp.MustCompile(`(?m)^ *\d+[> ] +\S`)
	stepLine     = regexp.MustCompile(`^ *\d+[> ] +(\S.*)`)
	// captionedLine is a sentence and a label. The label's arguments may be elided.
	captionedLine = regexp.MustCompile(`^(.*?)  \[(.*)\]$`)
	// printedLasso matches the end of a loop, with its first state and closing step, and the violated property.
	printedLasso = regexp.MustCompile(`(?ms)^ +\* +(?:back to state (\d+) by ([^\n]*(?:\n {9}\S[^\n]*)*)|no further)` +
		`.*?^VIOLATED: (\S+) \((?:states? |the system )`)
	verdictLine = regexp.MustCompile(`^[A-Z ]{5,}: |^Scope and assumptions|^What this rests on|^2 of \d+: `)
)

// continuation is the indentation of the second and later lines of a step's title.
const continuation = "         "

// readPrinted reads the first trace in the output of a check.
func readPrinted(text string) *Saved {
	var titles []string
	open := false // the previous line is part of a title
	for line := range strings.Lines(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text)) {
		line = strings.TrimRight(line, " \t\n")
		if len(titles) > 0 && verdictLine.MatchString(line) {
			break
		}
		switch m := stepLine.FindStringSubmatch(line); {
		case open && strings.HasPrefix(line, continuation):
			titles[len(titles)-1] += " " + strings.TrimSpace(line)
		case m != nil && !strings.HasPrefix(line, "       "): // deeper lines list changes
			titles, open = append(titles, m[1]), true
		default:
			open = false
		}
	}
	saved := &Saved{Printed: true}
	for k, title := range titles {
		if k == 0 && (strings.HasPrefix(title, "initial state") || strings.HasPrefix(title, "initially ")) {
			continue
		}
		title, _, _ = strings.Cut(title, "  (") // the rule that the step cites
		if m := captionedLine.FindStringSubmatch(title); m != nil {
			if title = m[2]; strings.HasSuffix(title, "(...)") {
				title = m[1]
			}
		}
		saved.Labels = append(saved.Labels, title)
	}
	if m := printedLasso.FindStringSubmatch(text); m != nil && !strings.Contains(text, "\n2 of ") {
		loop := len(saved.Labels)
		if back, err := strconv.Atoi(m[1]); err == nil {
			loop, saved.Back = min(back, loop), strings.Join(strings.Fields(m[2]), " ")
		}
		saved.Loop, saved.Property = &loop, m[3]
	}
	return saved
}

// itfMeta is the "#meta" object of an ITF file.
type itfMeta struct {
	// Run has the fields of a JSON result, with the initial state only. Files of earlier releases lack it.
	Run savedRun `json:"mcheck"`
}

// run converts an ITF file, whose states name their steps, to a result.
func (m *itfMeta) run(b []byte) (*savedRun, error) {
	var itf struct {
		States []struct {
			Meta savedStep `json:"#meta"`
		} `json:"states"`
	}
	if json.Unmarshal(b, &itf) != nil || len(itf.States) == 0 || itf.States[len(itf.States)-1].Meta.Action == "" {
		return nil, errors.New("the ITF file does not name its steps; only files from mcheck export can be replayed")
	}
	run := &m.Run
	v := cmp.Or(run.Violation, run.Witness)
	if v == nil {
		v = new(savedBehaviour)
		run.Violation = v
	}
	v.Trace = v.Trace[:min(len(v.Trace), 1)]
	for _, s := range itf.States[len(v.Trace):] {
		v.Trace = append(v.Trace, savedStep{Action: s.Meta.Action})
	}
	return run, nil
}
