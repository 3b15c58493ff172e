package explorer

import (
	"path"
	"regexp"
	"runtime/debug"
	"strings"
)

// frames finds the calls of a goroutine's stack, innermost first: the function, and its file and line.
var frames = regexp.MustCompile(`(?m)^(\S.*)\n\t(\S+:\d+).*\n?`)

// ofEngine tells the functions that call the model's code, or that this code has called.
var ofEngine = regexp.MustCompile(`^github\.com/mcheck/mcheck/(explorer|internal/engine/(machine|steps|reduction))\.`)

// modelStack returns the part of the stack that belongs to the model's code, which has panicked: from where it did so up to
// where the engine called it. It is to be called by the deferred function that has recovered.
func modelStack() []byte {
	all := debug.Stack()
	_, after, _ := strings.Cut(string(all), "\npanic(")
	var own strings.Builder
	for k, call := range frames.FindAllStringSubmatch("panic("+after, -1) {
		switch {
		case ofEngine.MatchString(call[1]):
			if own.Len() > 0 {
				return []byte(own.String())
			}
			return all
		case k > 0 && !strings.HasPrefix(call[1], "runtime."):
			own.WriteString(call[0])
		}
	}
	return all
}

// place returns the file and the line where the model's code panicked, or "" if the stack does not say.
func place(stack []byte) string {
	for _, call := range frames.FindAllSubmatch(stack, -1) {
		if f := string(call[1]); !strings.HasPrefix(f, "github.com/mcheck/mcheck/spec.") && !strings.HasPrefix(f, "runtime") {
			return path.Base(string(call[2]))
		}
	}
	return ""
}
