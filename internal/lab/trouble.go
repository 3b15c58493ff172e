package lab

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/internal/sim/testproc"
	"github.com/mcheck/mcheck/simnet"
)

// A Trouble is why a process ended too early or had to be stopped: a panic, a data race, or a loop that never blocks.
type Trouble struct {
	Text  string  // what happened: panic: index out of range
	Where []Frame // in the student's code, the innermost first
	Seed  uint64
	Test  string // of the course's, if one was running
	Told  bool   // the process has reported the run, with what had happened until then

	Quotes []Quote // the code at Where

	// Checks says that it was the check of a history that took so long.
	Checks bool

	stuck bool // the process was stopped after a long silence
	exits bool // the code called os.Exit, perhaps through log.Fatal
	node  int  // the server whose goroutine has ended the process, or simnet.NoNode
}

// A Frame is a place in the student's code.
type Frame struct{ Function, Place string }

func (t *Trouble) Error() string {
	what := fmt.Sprintf("seed %d", t.Seed)
	if t.Test != "" {
		what = t.Test + ", " + what
	}
	if len(t.Where) > 0 {
		return fmt.Sprintf("%s: %s, at %s", what, t.Text, t.Where[0].Place)
	}
	return what + ": " + t.Text
}

var (
	exited  = regexp.MustCompile(`(?m)^` + task.ExitMark + `(.*)`)
	running = regexp.MustCompile(`(?m)^goroutine \d+ .*\[running.*synctest bubble`)
	ready   = regexp.MustCompile(`(?m)^goroutine \d+ .*\[runnable.*synctest bubble`)
)

// trouble reads what the runtime has printed.
func (p *Program) trouble(output string, stuck bool) *Trouble {
	t := &Trouble{Text: "the process exited in the middle of a run", stuck: stuck, node: simnet.NoNode}
	if stuck {
		t.Text = "a loop runs without ever blocking"
		t.Checks = strings.Contains(output, "porcupine.checkSingle(")
		output = p.spinning(output)
	} else if text, rest, ok := testproc.Crash(output); ok {
		t.Text, output = text, rest
		if t.Text == "WARNING: DATA RACE" {
			t.Text = "data race"
		}
	} else if at := exited.FindStringSubmatchIndex(output); at != nil {
		t.Text = output[at[2]:at[3]]
		t.exits = !strings.HasPrefix(t.Text, task.StormMark) && !strings.HasPrefix(t.Text, task.BudgetMark)
		if !strings.Contains(t.Text, ": ") {
			t.Text += afterPrinting(output[:at[0]])
		}
		output = output[at[1]:]
	} else {
		t.Text += afterPrinting(output)
	}
	if !strings.HasPrefix(t.Text, "data race") { // whose report has two goroutines
		begin := max(strings.Index(output, "\ngoroutine "), 0)
		if end := strings.Index(output[begin:], "\n\n"); end >= 0 {
			output = output[:begin+end]
		}
	}
	t.Where = p.frames(output)
	if stuck && len(t.Where) == 0 && !t.Checks {
		t.Text = "simulated time stands still; possible causes: a loop runs without ever blocking; " +
			"a goroutine waits for a package-level channel, a file or the real network"
	}
	if all := testproc.Goroutines(output); len(all) > 0 {
		if node, err := strconv.Atoi(strings.TrimPrefix(all[0].Node, "s")); err == nil {
			t.node = node
		}
	}
	what := "the process stops here"
	if t.isPanic() && !t.exits {
		what = "the panic"
	} else if strings.HasPrefix(t.Text, task.StormMark) {
		what = "the last of these requests is sent"
	}
	t.Quotes = p.quote(what, places(t.Where))
	return t
}

// ourPlace matches a place in a file that mcheck has added, whether its path is absolute or relative.
var ourPlace = regexp.MustCompile(`(^|[\s/])(` + regexp.QuoteMeta(directory) + `/|labrpc/|mcheck_)\S*\.go:\d`)

// afterPrinting returns a clause that quotes the last line of output. It returns "" if there is none, or if the line
// names one of our files, as the end of a stack that a library has printed does.
func afterPrinting(output string) string {
	line := testproc.LastLine(strings.TrimSpace(output))
	if line == "" || ourPlace.MatchString(line) {
		return ""
	}
	return fmt.Sprintf(" after printing %.200q", line)
}

// spinning returns the traceback of the first goroutine of a dump that runs the student's code, or else is ready to.
func (p *Program) spinning(dump string) string {
	for _, state := range []*regexp.Regexp{running, ready} {
		for _, at := range state.FindAllStringIndex(dump, -1) {
			if stack, _, _ := strings.Cut(dump[at[0]:], "\n\n"); len(p.frames(stack)) > 0 {
				return "\n" + stack
			}
		}
	}
	return dump
}

// isOurs reports whether a file is one that mcheck has added to the student's module.
func (p *Program) isOurs(file string) bool {
	return strings.HasPrefix(path.Base(file), "mcheck_") ||
		strings.HasPrefix(file, p.module+"/"+directory+"/") ||
		strings.HasPrefix(file, cmp.Or(p.labrpc, p.module+"/labrpc")+"/")
}

// misuse matches the panics by which our packages report what the originals would also reject.
var misuse = regexp.MustCompile(`^panic: (sync: |labrpc: |deadlock: )|synctest`)

// harnessPanic returns an error if output has a panic that was raised in our code, and nil otherwise.
func (p *Program) harnessPanic(output string) error {
	text, rest, _ := testproc.Crash(output)
	if !strings.HasPrefix(text, "panic: ") || misuse.MatchString(text) {
		return nil
	}
	_, stack, _ := strings.Cut(rest, "\ngoroutine ")
	stack, _, _ = strings.Cut(stack, "\n\n")
	stack = stack[max(0, strings.LastIndex(stack, "\npanic(")):] // deferred functions may have raised it again
	for _, f := range testproc.Frames(stack) {
		if p.isOurs(f.Place) && strings.Contains(f.Place, "/lab/locks/") { // such as a nil pointer to a lock
			continue
		}
		if p.isOurs(f.Place) {
			return fmt.Errorf("the simulator stopped at %s: %s; %w",
				path.Base(f.Place), strings.TrimPrefix(text, "panic: "), ErrHarness)
		}
		if strings.HasPrefix(f.Place, p.module+"/") {
			break
		}
	}
	return nil
}

// frames lists the places of a traceback that are in the student's module, ours aside.
func (p *Program) frames(traceback string) []Frame {
	var frames []Frame
	for _, f := range testproc.Frames(traceback) {
		place, ok := strings.CutPrefix(f.Place, p.module+"/")
		if ok && !p.isOurs(f.Place) {
			frames = append(frames, Frame{f.Function, place})
		}
	}
	return frames
}
