package testproc

import (
	"regexp"
	"strings"
	"time"
)

// A Frame is a call in a traceback.
type Frame struct {
	Function string `json:"function"` // with the name of its package, but not the import path
	Place    string `json:"place"`    // file:line
}

var (
	message = regexp.MustCompile(`(?m)^(?:panic|fatal error): .*|^WARNING: DATA RACE$`)
	midLine = regexp.MustCompile(`(?m)^[^\t\n].*?((?:panic|fatal error): .*)(?:\n[\t[].*)*\n\ngoroutine \d`)
	header  = regexp.MustCompile(`(?m)^goroutine \d+ [^\[\n]*\[(.*)\].*:$`)

	frame = regexp.MustCompile(
		`(?m)^(?:created by |  )?(\S+?(?:\[.*\]\S*?)?)(?:\([^()]*\))?(?: in goroutine \d+)?\n\s+(\S.*\.go:\d+)`)
	typeArguments = regexp.MustCompile(`\[.*\]`) // which the race detector spells out

	inDeferredCall = regexp.MustCompile(`\n\t.*\npanic\(`)
	continued      = regexp.MustCompile(`\[recovered|\n\t(?:panic|fatal error): `)

	majorVersion = regexp.MustCompile(`/v\d+\.`) // at the end of an import path, where it is not the package's name
)

// Crash finds a panic, a fatal error or a data race in standard error. It returns its first line and what follows.
func Crash(stderr string) (text, rest string, ok bool) {
	at := message.FindStringIndex(stderr)
	m := midLine.FindStringSubmatchIndex(stderr)
	unfinished := m != nil && (at == nil || m[0] < at[0]) // a line that the program has begun
	if unfinished {
		at = m[2:]
	}
	if at == nil {
		return "", "", false
	}
	if unfinished || strings.HasPrefix(stderr[at[0]:], "panic: ") { // the program may print one and recover
		if text, rest, ok := Crash(stderr[at[1]:]); ok && !strings.Contains(text, "DATA RACE") {
			return text, rest, true
		}
	}
	return strings.TrimSuffix(stderr[at[0]:at[1]], " [recovered, repanicked]"), stderr[at[1]:], true
}

// Crash is the function Crash for a process that has ended. It ignores what the program has printed before it exited,
// such as a panic that it has recovered.
func (e Exit) Crash() (text, rest string, ok bool) {
	const status = 2 // of the runtime
	text, rest, ok = Crash(e.Stderr)
	if !strings.Contains(text, "DATA RACE") && (e.Code >= 0 && e.Code != status || e.recovered(text, rest)) {
		return "", "", false
	}
	return text, rest, ok
}

// recovered reports whether the program has printed a panic: without a traceback, or with that of a deferred call. If
// the runtime prints such a traceback, its message says that the panic was recovered, or has a second one.
func (e Exit) recovered(text, rest string) bool {
	lines, tracebacks, traced := strings.Cut(rest, "\ngoroutine ")
	first, _, _ := strings.Cut(tracebacks, "\n\n")
	before := strings.TrimSuffix(e.Stderr, rest)
	whole := before[strings.LastIndexByte(before, '\n')+1:] + lines
	return strings.HasPrefix(text, "panic: ") &&
		(!traced || inDeferredCall.MatchString(first) && !continued.MatchString(whole))
}

// Frames lists the calls of a traceback, the innermost first.
func Frames(traceback string) []Frame {
	var frames []Frame
	for _, f := range frame.FindAllStringSubmatch(traceback, -1) {
		function := majorVersion.ReplaceAllString(typeArguments.ReplaceAllString(f[1], "[...]"), ".")
		frames = append(frames, Frame{Function: function[strings.LastIndex(function, "/")+1:], Place: f[2]})
	}
	return frames
}

// A Goroutine is one entry of a dump of goroutines.
type Goroutine struct {
	State     string        // such as "running" or "chan receive"
	Simulated bool          // it is in a synctest bubble
	Durable   bool          // it is blocked in a way that lets simulated time advance
	Node      string        // the value of its label "node", if any
	Waited    time.Duration // the simulated time for which it has been blocked, if the dump says so
	Traceback string
}

// Busy reports whether the goroutine is running or ready to run.
func (g Goroutine) Busy() bool { return g.State == "running" || g.State == "runnable" }

var nodeLabel = regexp.MustCompile(`\bnode"?: "?([^",}]+)`)

// Goroutines splits a dump into its goroutines.
func Goroutines(dump string) []Goroutine {
	var all []Goroutine
	for _, at := range header.FindAllStringSubmatchIndex(dump, -1) {
		status := dump[at[2]:at[3]]
		g := Goroutine{Simulated: strings.Contains(status, "synctest bubble")}
		g.State, _, _ = strings.Cut(status, ",")
		g.State, _, _ = strings.Cut(g.State, " labels:")
		g.State, g.Durable = strings.CutSuffix(g.State, " (durable)")
		if m := nodeLabel.FindStringSubmatch(dump[at[0]:at[1]]); m != nil {
			g.Node = m[1]
		}
		if _, rest, ok := strings.Cut(status, ", waited "); ok {
			waited, _, _ := strings.Cut(rest, ",")
			g.Waited, _ = time.ParseDuration(waited)
		}
		g.Traceback, _, _ = strings.Cut(dump[at[1]:], "\n\n")
		all = append(all, g)
	}
	return all
}

// LastLine returns the last line of text.
func LastLine(text string) string { return text[strings.LastIndex(text, "\n")+1:] }
