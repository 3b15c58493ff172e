package sim

import (
	"cmp"
	"fmt"
	"os"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/sim/testproc"
	"github.com/mcheck/mcheck/simnet"
)

// A Kind is a kind of failure. Its values appear in JSON.
type Kind string

// The kinds of failure.
const (
	Assertion Kind = "assertion" // t.Error or t.Fatal
	Violation Kind = "violation" // a check of package checktest
	Panic     Kind = "panic"     // also a fatal error of the runtime
	Race      Kind = "race"      // the race detector has found a data race
	Exit      Kind = "exit"      // the process ended in the middle of the test
	Deadlock  Kind = "deadlock"  // the test did not return
	Leak      Kind = "leak"      // goroutines outlived the test
	Spin      Kind = "spin"      // a goroutine kept running, so simulated time stood still
	Outside   Kind = "outside"   // a goroutine waited for something that is not simulated

	Unsupported Kind = "unsupported" // the test did what is not possible in a simulation
	Frozen      Kind = "frozen"      // the test did not return, and may be waiting for a goroutine of a crashed node
	Unrepeated  Kind = "unrepeated"  // an ordinary test failed, but not when its seed was repeated
)

// A Problem is what went wrong in a run.
type Problem struct {
	Kind       Kind
	Property   string // of a Violation
	Message    string // may have several lines
	Place      string // file:line, if known
	Subtest    string // whose assertion has failed, if known
	Goroutines []Goroutine

	hint     string
	doubted  bool // it was a charge, but the simulator may have caused it
	inBubble bool // Go has found it, by the rules of the test's own call of synctest.Test
}

// A Goroutine stands for one or more goroutines with the same stack.
type Goroutine struct {
	Count  int              `json:"count"`
	State  string           `json:"state"`
	Node   string           `json:"node,omitempty"`
	Frames []testproc.Frame `json:"frames"`
}

// mayNeedTime reports whether a timer could be what the goroutine waits for.
func (g Goroutine) mayNeedTime() bool { return !strings.HasPrefix(g.State, "sync.") }

// Headline describes the problem in one line, without its place.
func (p *Problem) Headline() string {
	if p.Property != "" {
		return p.Property + " is violated"
	}
	line, _, _ := strings.Cut(p.Message, "\n")
	return line
}

// Summary describes the problem in one line.
func (p *Problem) Summary() string {
	line := p.Headline()
	goesOn := line != p.Message && strings.TrimRight(line, ": ") != line // the values follow
	if goesOn && (p.Kind == Assertion || p.Kind == Panic) {
		words := strings.Fields(p.Message)
		if line = strings.Join(words[:min(len(words), maxSummaryWords)], " "); len(words) > maxSummaryWords {
			line += " ..."
		}
	}
	if p.Place == "" || p.Kind == Race { // whose headline has the places
		return line
	}
	return line + ", at " + p.Place
}

const maxSummaryWords = 20

// same reports whether two runs failed in the same way. Messages are not compared, since they contain values.
func (p *Problem) same(other *Problem) bool {
	return other != nil && p.Kind == other.Kind && p.Property == other.Property && p.Place == other.Place
}

// stuck reports whether the run had to be stopped from outside, which takes too long to do it many times.
func (p *Problem) stuck() bool { return p.Kind == Spin || p.Kind == Outside }

// diagnose returns what went wrong in a process that has ended, or nil.
func (p *Program) diagnose(r *Run, exit testproc.Exit, listing bool) *Problem {
	if race := p.race(exit.Stderr); race != nil {
		return race
	}
	cause, rest, crashed := exit.Crash()
	inMain := !listing && p.Ordinary(r.Test) && (len(r.listed) == 0 || r.end.Kind == simnet.ReportDone)
	switch {
	case r.end.Kind == simnet.ReportDeadlock:
		return p.overdue(r)
	case r.end.Kind == simnet.ReportSpin:
		return p.blocked(Spin, r.end.Text,
			fmt.Sprintf("a goroutine is still in a busy loop after %v of simulated time", r.end.At.Round(time.Second)))
	case r.end.Kind == simnet.ReportLeak:
		return p.leaked(r.end.Text, "the test")
	case r.end.Kind == simnet.ReportEndless:
		return p.endlessBubble(r.end.Text)
	case r.end.Kind == simnet.ReportUnsupported:
		return &Problem{Kind: Unsupported, Message: "the test " + notSimulated + r.end.Text}
	case r.end.Kind == simnet.ReportFailed:
		return p.assertion(r)
	case exit.Stuck && inMain:
		return p.stuckInMain(r, exit.Stderr)
	case exit.Stuck:
		return p.standstill(exit.Stderr)
	case exit.Err == nil && (r.end.Kind != "" || r.Skipped || listing):
		return nil
	case r.bubbled && allBlocked.MatchString(cause) && strings.Contains(firstGoroutine(rest).Traceback, inSynctest):
		return p.blockedBubble(cause, rest)
	case inMain && allBlocked.MatchString(cause):
		_, others, _ := strings.Cut(strings.TrimSpace(rest), "\n\n") // the first goroutine runs the clock
		return p.blocked(Deadlock, others, r.mainPhase()+"; all goroutines are blocked")
	case crashed && exit.Err != nil:
		problem := &Problem{Kind: Panic, Message: cause}
		if lines, _, _ := strings.Cut(rest, "\n\ngoroutine "); cause == "panic: " {
			problem.Message += strings.TrimSuffix(strings.TrimSpace(lines), " [recovered, repanicked]")
		} else if furtherPanic.MatchString(lines) {
			problem.Message += strings.TrimSuffix(strings.TrimRight(lines, "\n"), " [recovered, repanicked]")
		}
		own := listing || r.bubbled && firstGoroutine(rest).Simulated // the bubble is one that the test has begun
		if !own && bubbleRule.MatchString(cause) {
			_, rule, _ := strings.Cut(cause, ": ")
			if p.Ordinary(r.Test) {
				rule = "it shares a channel or timer with a goroutine outside the simulation, such as that of a finalizer"
			}
			problem.Kind, problem.Message = Unsupported, "the test cannot be simulated: "+rule
		}
		if all := testproc.Goroutines(rest); len(all) > 0 {
			problem.Message, all[0].Traceback = fatalPanic(problem.Message, all[0].Traceback)
			problem.setGoroutines(group(all[:1], p.frames))
		}
		return problem
	case exit.Code == 1 && r.failed:
		return p.assertion(r)
	case exit.Err == nil && len(r.listed) == 0 && p.Ordinary(r.Test):
		return &Problem{Kind: Unsupported, Message: "the test " + notSimulated + "TestMain does not run it"}
	case exit.Err == nil && len(r.listed) == 0:
		return &Problem{Kind: Exit, Message: "the test did not call simnet.Test in this run"}
	}
	when := "in the middle of"
	if r.end.Kind == simnet.ReportDone || r.late {
		when = "after"
	} else if len(r.listed) == 0 && !listing {
		when = "before"
	}
	message := fmt.Sprintf("the process ended %s the test (%v)", when, cmp.Or[any](exit.Err, "exit status 0"))
	if last := cmp.Or(strings.TrimSpace(exit.Stderr), strings.TrimSpace(string(r.stdout))); last != "" {
		message += " after printing " + lastWords(last)
	}
	problem := &Problem{Kind: Exit, Message: message}
	if place, shown := p.place(r.subtests.failsAt); shown && r.subtests.failing == "" {
		problem.Place = place
	}
	return problem
}

// lastWords quotes the last line of an output. If that ends with tracebacks, as a leak checker's does, it quotes the
// line before them, and the first traceback follows.
func lastWords(output string) string {
	m := beforeTraceback.FindStringSubmatch(output)
	if m == nil || !endsInTraceback.MatchString(output) {
		return fmt.Sprintf("%.200q", testproc.LastLine(output))
	}
	return fmt.Sprintf("%.200q\n%s", m[1], m[2])
}

var (
	beforeTraceback = regexp.MustCompile(`(.+)\n+(\W*[Gg]oroutine \d+ .*:(?:\n.*\n\t.*){1,16})`)
	endsInTraceback = regexp.MustCompile(`\n\t.*\.go:\d+.*\W*$`)
)

// bubbleRule matches what the runtime and packages testing and sync say about code that breaks a rule of synctest.
var bubbleRule = regexp.MustCompile(`synctest.* bubble`)

// stoppedByCrash is the State of a goroutine that has used the network or the disk after the crash of its node.
const stoppedByCrash = "stopped by a crash"

// atSocket matches the traceback of a goroutine that waits for a simulated socket.
var atSocket = regexp.MustCompile(`simnet\.\(\*\w+\)\.(?:[rR]eceive|Write|Accept)\(`)

var inStop = regexp.MustCompile(`(?m)^\S+simnet\.\(\*Node\)\.stop\(`)

func isStopped(g testproc.Goroutine) bool {
	return g.State == "select (no cases)" && inStop.MatchString(g.Traceback)
}

// doubtDeadlock withdraws the charge of a deadlock if a crash has stopped a goroutine. A real crash would have ended
// the process, along with its locks and whatever waited for it. The run should be shrunk first, since that removes the
// crashes that do not matter.
func (r *Run) doubtDeadlock() {
	p, stopped := r.Problem, func(g Goroutine) bool { return g.State == stoppedByCrash }
	if p.Kind == Deadlock && slices.ContainsFunc(p.Goroutines, stopped) {
		p.Kind, p.Message = Frozen, p.Message+", and may be waiting for a goroutine of a crashed node"
	}
}

func (p *Problem) setGoroutines(all []Goroutine) {
	if p.Goroutines = all; len(all) > 0 {
		own := func(f testproc.Frame) bool { return !inTestify(f.Place) }
		p.Place = all[0].Frames[max(0, slices.IndexFunc(all[0].Frames, own))].Place
	}
}

func (p *Program) blocked(kind Kind, dump, message string) *Problem {
	problem := &Problem{Kind: kind, Message: message}
	all := testproc.Goroutines(dump)
	for i, g := range all {
		switch {
		case kind == Spin: // the simulator has put them to sleep
			all[i].State = "running"
		case isStopped(g):
			all[i].State = stoppedByCrash
		case strings.Contains(g.Traceback, "\npanic("):
			all[i].State += ", in a deferred call after a panic"
		}
	}
	if i := slices.IndexFunc(all, holdsUpTest); i > 0 && kind == Deadlock { // the first gives the problem its place
		all = slices.Concat(all[i:i+1], all[:i], all[i+1:])
	}
	own := func(g testproc.Goroutine) bool { return p.frames(g.Traceback) != nil }
	library := slices.DeleteFunc(slices.Clone(all), own)
	problem.setGoroutines(append(group(all, p.frames), group(library, libraryFrames)...))
	return problem
}

// waitsForTests matches the calls in which a test waits for its subtests, its turn, or its bubble.
var waitsForTests = regexp.MustCompile(`(?m)^(?:testing\.\(\*T\)\.(?:Run|Parallel)|testing/synctest\.Test)\(`)

// holdsUpTest reports whether a goroutine is that of a test, and is blocked in the program's own code.
func holdsUpTest(g testproc.Goroutine) bool {
	before, _, isTest := strings.Cut(g.Traceback, "\ntesting.tRunner(")
	return isTest && strings.Contains(before, "_test.go:") && !waitsForTests.MatchString(before)
}

func (p *Program) leaked(dump, what string) *Problem {
	return p.blocked(Leak, dump,
		text.Count(uint64(len(testproc.Goroutines(dump))), "goroutine")+" left behind after "+what+" returned")
}

// mainPhase says whether a process is before or after its ordinary test.
func (r *Run) mainPhase() string {
	if len(r.listed) > 0 {
		return "the test has returned, but TestMain has not"
	}
	return "initialization or TestMain has not reached the test"
}

// stuckInMain describes a process that was stopped before or after its ordinary test. Nothing reports the simulated
// time then, so it is not known whether that has advanced.
func (p *Program) stuckInMain(r *Run, dump string) *Problem {
	problem := &Problem{Kind: Outside, Message: fmt.Sprintf("%s after %v of real time", r.mainPhase(), p.Patience)}
	other := func(g testproc.Goroutine) bool { return !strings.Contains(g.Traceback, "\nruntime.main(") }
	problem.setGoroutines(group(slices.DeleteFunc(testproc.Goroutines(dump), other), p.frames))
	return problem
}

// standstill explains a process in which simulated time no longer advanced.
func (p *Program) standstill(dump string) *Problem {
	all := testproc.Goroutines(dump)
	keep := func(wanted func(testproc.Goroutine) bool) []Goroutine {
		return group(slices.DeleteFunc(slices.Clone(all), func(g testproc.Goroutine) bool { return !wanted(g) }), p.frames)
	}
	problem := &Problem{Kind: Spin, Message: fmt.Sprintf(
		"a goroutine keeps running, so simulated time has barely advanced in %v", p.Patience)}
	goroutines := keep(func(g testproc.Goroutine) bool { return g.State == "running" })
	if len(goroutines) == 0 && !slices.ContainsFunc(all, keepsTurn) {
		goroutines = keep(testproc.Goroutine.Busy)
	}
	if len(goroutines) == 0 {
		problem.Kind, problem.Message = Outside, fmt.Sprintf("simulated time has stood still for %v", p.Patience)
		waits := func(g testproc.Goroutine) bool { return g.Simulated && !g.Durable && !g.Busy() }
		if goroutines = keep(waits); len(goroutines) > 0 {
			problem.Message = "a goroutine waits for something that is not simulated, so " + problem.Message
		}
	}
	for _, g := range goroutines { // the compiler may give the jump of an empty loop no line
		g.Frames[0].Place = strings.TrimSuffix(g.Frames[0].Place, ":1")
	}
	problem.setGoroutines(goroutines)
	return problem
}

// passesTurn matches the states of goroutines that let others run, or that soon go on.
var passesTurn = regexp.MustCompile(
	`^(?:chan |select|IO wait|sync\.|semacquire|coroutine|preempted|copystack)|GC|garbage`)

// keepsTurn reports whether a goroutine waits where no other can run, as in a system call.
func keepsTurn(g testproc.Goroutine) bool {
	return g.Simulated && !g.Durable && !g.Busy() && !passesTurn.MatchString(g.State)
}

// libraryFrames lists the calls of a traceback that has none in the user's code, with the last directory of each file.
func libraryFrames(traceback string) []testproc.Frame {
	frames := slices.DeleteFunc(testproc.Frames(traceback), func(f testproc.Frame) bool {
		return strings.Contains(f.Place, "/mcheck_")
	})
	for i, f := range frames {
		frames[i].Place = lastElements(f.Place)
	}
	return frames
}

func lastElements(file string) string { return path.Join(path.Base(path.Dir(file)), path.Base(file)) }

// group merges the goroutines that have the same stack, and omits those of which no frame is shown.
func group(all []testproc.Goroutine, shown func(traceback string) []testproc.Frame) []Goroutine {
	var groups []Goroutine
	index := map[string]int{}
	for _, g := range all {
		stack, creator, _ := strings.Cut(g.Traceback, "\ncreated by ")
		frames := shown(stack)
		for _, f := range shown("created by " + creator) {
			frames = append(frames, testproc.Frame{Function: "started by " + f.Function, Place: f.Place})
		}
		if g.State == "select" && atSocket.MatchString(stack) {
			g.State = "IO wait" // as Go calls it
		}
		key := fmt.Sprint(g.State, g.Node, frames)
		if i, ok := index[key]; ok {
			groups[i].Count++
		} else if len(frames) > 0 {
			index[key] = len(groups)
			groups = append(groups, Goroutine{Count: 1, State: g.State, Node: g.Node, Frames: frames})
		}
	}
	return groups
}

// assertion finds the message of a failed test. The process exits soon after the first failure. Package testing prints
// t.Log and t.Error alike, so unless the simulator has marked one, it takes the first message whose line of source is
// plainly an assertion. If there is none, as with a helper function, it takes the last one whose line does not call
// Log.
func (p *Program) assertion(r *Run) *Problem {
	problem := &Problem{Kind: Assertion, Property: r.property, Message: "the test failed"}
	if r.property != "" {
		problem.Kind = Violation
	}
	if p.ginkgo && p.describeSpec(problem, r) {
		return problem
	}
	all := messages(string(r.stdout))
	total := len(all)
	files := map[string][]string{}
	source := func(m message) string {
		if _, ok := files[m.file]; !ok {
			content, _ := os.ReadFile(m.file)
			files[m.file] = strings.Split(string(content), "\n")
		}
		if lines := files[m.file]; m.line >= 1 && m.line <= len(lines) {
			return lines[m.line-1]
		}
		return ""
	}
	logsOnly := func(m message) bool { // a deferred call has the line at which its function returns
		return logs.MatchString(source(m)) ||
			returns.MatchString(source(m)) && slices.ContainsFunc(files[m.file], defersLog.MatchString)
	}
	plain := func(m message) bool { return asserts.MatchString(source(m)) && !logs.MatchString(source(m)) }
	known := r.asserted != nil && slices.Contains(all, *r.asserted)
	if known {
		all = all[:slices.Index(all, *r.asserted)+1]
	} else {
		for i, m := range all {
			if plain(m) && r.subtests.mayAssert(m) && !r.subtests.unrelated(total-1-i) {
				all = all[:i+1]
				break
			}
		}
	}
	var logged, next *message // before and after the failure
	for i, m := range slices.Backward(all) {
		if !known && r.subtests.unrelated(total-1-i) {
			continue
		}
		if r.subtests.followsFailure(total - 1 - i) {
			next = &m
		} else if logged == nil || m.adjoins(r.subtests.failsAt) && !logged.adjoins(r.subtests.failsAt) {
			logged = &m
		}
		if known || r.subtests.mayAssert(m) && (!logsOnly(m) || asserts.MatchString(source(m))) {
			if speaker := r.subtests.speaker(total - 1 - i); strings.Contains(speaker, "/") || r.Test == together {
				problem.Subtest = speaker
			}
			problem.Place = p.placeOf(m, r.subtests.failsAt)
			problem.Message = cmp.Or(strings.TrimSpace(m.text), problem.Message)
			if headline := m.testifyHeadline(); headline != "" {
				problem.Message = headline + p.withoutSimulator(m.text)
			}
			return problem
		}
	}
	if name := r.subtests.failing; strings.Contains(name, "/") || r.Test == together {
		problem.Subtest = name
	}
	if place, shown := p.place(r.subtests.failsAt); shown {
		problem.Message += " at " + place
	}
	if last := testproc.LastLine(strings.TrimRight(string(r.stdout), "\n")); ofOutput.MatchString(last) &&
		!printed.MatchString(last) && r.subtests.current == r.subtests.failing {
		logged = &message{text: strings.TrimSpace(last)}
	}
	if logged != nil {
		problem.Message += fmt.Sprintf(" after logging %.200q", logged.text)
	} else if next != nil {
		problem.Message += fmt.Sprintf(" and then logged %.200q", next.text)
	}
	return problem
}

// placeOf shortens the place of a message. If that is in the standard library or in testify, as it is for a panic that
// a helper has recovered, the program's failing call says more.
func (t *Target) placeOf(m message, failingCall string) string {
	place, shown := t.place(m.place())
	if call, known := t.place(failingCall); known && (!shown || inTestify(place)) {
		return call
	} else if !shown && strings.HasSuffix(path.Dir(place), "/src/testing") {
		return lastElements(place)
	}
	return place
}

// A message is what one call of t.Log, t.Error or t.Skip has printed.
type message struct {
	file string
	line int
	text string
}

// adjoins reports whether the call is on the line of a place, or on the one before.
func (m message) adjoins(place string) bool {
	return place == fmt.Sprintf("%s:%d", m.file, m.line) || place == fmt.Sprintf("%s:%d", m.file, m.line+1)
}

// place is that of the call. Some functions of testify do not mark themselves as helpers, but name their caller.
func (m message) place() string {
	if found := testifyTrace.FindStringSubmatch(m.text); found != nil && inTestify(m.file) {
		return found[1]
	}
	return fmt.Sprintf("%s:%d", m.file, m.line)
}

var (
	printed  = regexp.MustCompile(`(?m)^.*?    ((?:/|[A-Za-z]:)[^\n:]*\.go):(\d+): ?(.*(?:\n        .*)*)`)
	asserts  = regexp.MustCompile(`\b(?:t|tb)\.(?:Error|Fatal)f?\(|\b(?:assert|require|Assert\(\)|Require\(\))\.\w+\(`)
	ofOutput = regexp.MustCompile(`^    \S`) // a line that was written to t.Output
	logs     = regexp.MustCompile(`\.Logf?\(`)

	returns   = regexp.MustCompile(`^\s*(?:\}\)?|return)\s*$`)
	defersLog = regexp.MustCompile(`\bdefer \S+\.Logf?\(`)
)

// lastMessage returns nil if there is none.
func lastMessage(output string) *message {
	if all := messages(output); len(all) > 0 {
		return &all[len(all)-1]
	}
	return nil
}

func messages(output string) (all []message) {
	for _, m := range printed.FindAllStringSubmatch(output, -1) {
		line, _ := strconv.Atoi(m[2])
		text := strings.ReplaceAll(m[3], "\n        ", "\n")
		all = append(all, message{m[1], line, strings.TrimRightFunc(text, unicode.IsSpace)})
	}
	return all
}
