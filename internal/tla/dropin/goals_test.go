package dropin_test

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// counter counts from 0 to 3 and stops.
const counter = `---- MODULE C ----
EXTENDS Integers, TLC
VARIABLE x
Step == x < 3 /\ x' = x + 1
Spec == x = 0 /\ [][Step]_x /\ WF_x(Step)
Asserts == x = 0 /\ [][Assert(x < 2, "large") /\ Step]_x
Divides == x = 0 /\ [][x' = x + 1 + 0 * (6 \div (2 - x))]_x
Exits == x = 0 /\ [][Step /\ TLCSet("exit", x = 1)]_x
Small == x < 2
Partial == 6 \div (1 - x) # 0
Bad == <>(x = 9)
Good == <>(x = 3)
Post == TLCGet("distinct") = 0
====
`

// An answer is what every command must say about a question.
type answer struct {
	config, flags string
	status        int
	verdict       string // in JSON
	headline      string // the only verdict line, or its beginning
	also          string // elsewhere in the text
}

var verdictLine = regexp.MustCompile(`(?m)^(HOLDS|VIOLATED|INCOMPLETE|SHOWN|NOT REACHABLE): .*`)

func (a answer) check(t *testing.T, module string) {
	t.Chdir(t.TempDir())
	write(t, "C.tla", module)
	if a.config != "" {
		write(t, "C.cfg", a.config)
	}
	ask := func(command string) string {
		t.Helper()
		status, output := run(t, strings.Fields(command+" "+a.flags)...)
		if status != a.status {
			t.Errorf("%s: got status %d, want %d:\n%s", command, status, a.status, output)
		}
		return output
	}
	for _, command := range []string{"C.tla", "report C.tla --proof none --short --out out"} {
		text := ask(command)
		lines, flat := verdictLine.FindAllString(text, -1), strings.Join(strings.Fields(text), " ")
		if len(lines) != 1 || !strings.HasPrefix(lines[0], a.headline) || !strings.Contains(flat, a.also) {
			t.Errorf("%s: want only the verdict %q, and %q, in:\n%s", command, a.headline, a.also, text)
		}
	}
	var result struct {
		Verdict            string
		Witness, Violation struct{ Trace []any }
	}
	if err := json.Unmarshal([]byte(ask("C.tla --json")), &result); err != nil || result.Verdict != a.verdict {
		t.Errorf("the verdict in JSON is %q, want %q; %v", result.Verdict, a.verdict, err)
	}
	if status, output := run(t, "verify", "out"); status != 0 || !strings.HasSuffix(output, "\nVERIFIED\n") {
		t.Errorf("verify: status %d:\n%s", status, output)
	}
	if status, output := run(t, "verify", "out", "--quick"); status != 0 && status != 3 {
		t.Errorf("verify --quick: status %d:\n%s", status, output)
	}
	hasTrace := len(result.Witness.Trace)+len(result.Violation.Trace) > 0
	if status, output := run(t, strings.Fields("explain C.tla "+a.flags)...); (status == 0) != hasTrace {
		t.Errorf("explain: status %d:\n%s", status, output)
	}
}

func TestCommandsAgree(t *testing.T) {
	slowtest.Skip(t)
	const (
		small   = "SPECIFICATION Spec INVARIANT Small PROPERTY Bad"
		shown   = "SHOWN: yes"
		limited = "INCOMPLETE: the depth limit"
		exited  = "INCOMPLETE: the specification ended the run"
	)
	for _, a := range []answer{
		{"", "--reach x=2", 0, "shown", shown, "a run of 2 steps gets there"},
		{"", "--reach x'=2", 0, "shown", shown, ""},
		{"", "--reach x=2 --simulate", 0, "shown", shown, ""},
		{"", "--reach x=7", 14, "unreachable", "NOT REACHABLE", ""},
		{"", "--reach x=3 --constraint x<2", 14, "unreachable", "NOT REACHABLE", "only states with"},
		{"", "--reach x=3 --max-depth 2", 3, "incomplete", limited, ""},
		{"", "--reach x=1 --reach x=2", 0, "holds", "HOLDS: every goal is reachable", "reached the goal 1, the goal 2"},
		{"", "--reach x=1 --reach x=7", 14, "violated", "VIOLATED: no run was found for the goal 2", "reached the goal 1"},
		{"", "--reach x=1 --reach x=3 --max-depth 2", 3, "incomplete", limited, "not reached the goal 2"},
		{"", "--reach x=2 --invariant x<4", 0, "holds", "HOLDS: no violation", "reached the goal"},
		{"", "--reach x=7 --invariant x<4", 14, "violated", "VIOLATED: no run was found for the goal", "x=7"},
		{"", "--reach x=3 --invariant Small", 12, "violated", "VIOLATED: Small", "not reached the goal"},
		{"", "--reach x=7 --invariant Small --continue", 12, "violated", "VIOLATED: Small", "unreachable the goal"},
		{"", "--reach x=7 --temporal Bad", 13, "violated", "VIOLATED: Bad", "unreachable the goal"},
		{"", "--reach x=2 --temporal Bad", 13, "violated", "VIOLATED: Bad", "reached the goal"},
		{"", "--reach x=7 --temporal Good", 14, "violated", "VIOLATED: no run was found for the goal", ""},
		{"", "--reach x=2 --temporal Good", 0, "holds", "HOLDS: no violation", "reached the goal"},
		{"", "--reach x=3 --spec Asserts", 12, "violated", "VIOLATED: Assert", ""},
		{small, "--reach x=2", 0, "shown", shown, "not checked: Small, Bad, deadlock"},
		{small, "--reach Small", 0, "shown", "SHOWN: Small", ""},
		{"SPECIFICATION Spec", "--reach x=1 --reach x=7", 11, "violated", "VIOLATED: deadlock", "not reached the goal 2"},

		// An expression has no value beyond the trace, or in a property that was not checked.
		{"", "--spec Divides --invariant Small", 12, "violated", "VIOLATED: Small", ""},
		{"", "--spec Divides --reach x=2", 0, "shown", shown, ""},
		{small + " INVARIANT Partial", "--property Small", 12, "violated", "VIOLATED: Small", ""},
		{small + " INVARIANT Partial", "--reach x=2", 0, "shown", shown, ""},

		{"", "--spec Exits --invariant x<4", 3, "incomplete", exited, ""},
		{"", "--spec Exits --reach x=3", 3, "incomplete", exited, ""},
		{"", "--spec Exits --invariant x<4 --simulate", 3, "incomplete", exited, ""},
		{"SPECIFICATION Exits POSTCONDITION Post", "", 10, "violated", "VIOLATED: POSTCONDITION Post", ""},
	} {
		t.Run(a.flags, func(t *testing.T) { a.check(t, counter) })
	}
	for _, a := range []answer{
		{"", "--invariant Small", 3, "incomplete", exited, "1 distinct state"},
		{"", "--invariant Small --simulate", 3, "incomplete", exited, ""},
		{"", "--invariant x>0", 12, "violated", "VIOLATED: the given invariant, in an initial state", ""},
	} {
		assumes := strings.Replace(counter, "====", `ASSUME TLCSet("exit", TRUE)`+"\n====", 1)
		t.Run("ASSUME "+a.flags, func(t *testing.T) { a.check(t, assumes) })
	}
}
