package sim

import (
	"regexp"
	"strings"
)

const recovered = " [recovered]"

// furtherPanic matches the beginning of each message of the runtime after the first, which deferred calls have caused.
var furtherPanic = regexp.MustCompile(`\n\t(?:panic|fatal error): `)

// namePanic adds the value of a panic that was under way to a problem that may be its consequence. p may be nil.
func (p *Problem) namePanic(value string) {
	if line, _, _ := strings.Cut(value, "\n"); p != nil && line != "" && (p.Kind == Assertion || p.Kind == Deadlock) {
		p.Message = "during a panic (" + line + "): " + p.Message
	}
}

// fatalPanic returns the message and the calls of the panic that is to blame for a crash. That is the first one, unless
// it was recovered and a further one follows that does not just repeat it. A fatal error names both, since the panic
// may have caused it, or may have been expected.
func fatalPanic(message, traceback string) (string, string) {
	if first, last, ok := strings.Cut(message, "\n\tfatal error: "); ok && !strings.HasSuffix(first, recovered) {
		first, _, _ = strings.Cut(strings.TrimPrefix(first, "panic: "), "\n")
		last, _, _ = strings.Cut(last, "\n")
		return "fatal error: " + last + " (during a panic: " + first + ")", traceback
	}
	starts := []int{0}
	for _, m := range furtherPanic.FindAllStringIndex(message, -1) {
		starts = append(starts, m[0]+len("\n\t"))
	}
	blamed, headline := 0, message
	for i := 1; i < len(starts); i++ {
		earlier, ok := strings.CutSuffix(strings.TrimSpace(message[starts[i-1]:starts[i]]), recovered)
		earlier = strings.TrimPrefix(earlier, "panic: ")
		if later := message[starts[i]:]; ok && !strings.Contains(later, earlier) {
			line, more, _ := strings.Cut(later, "\n")
			earlier, _, _ = strings.Cut(earlier, "\n")
			blamed, headline = i, strings.TrimSpace(line+" (after recovering from: "+earlier+")\n"+more)
		}
	}
	from := len(traceback)
	for range blamed + 1 { // the calls of panic are in reverse order, and the runtime omits the last
		from = max(0, strings.LastIndex(traceback[:from], "\npanic("))
	}
	return headline, traceback[from:]
}
