package inside

import (
	"fmt"
	"os"
	"runtime/debug"
	"strings"
	"sync/atomic"

	"github.com/mcheck/mcheck/internal/lab/task"
)

var (
	// running is set while a call of os.Exit would be the lab's and would go unexplained.
	running atomic.Bool

	// fatalMessage is what log.Fatal has written, if mcheck receives the lab's log.
	fatalMessage atomic.Pointer[string]

	// atExit lets os.Exit call a function, if the build permits it.
	atExit = func(func()) {}
)

// explainExit is called by os.Exit. It prints what the runtime would print of a panic: a message and the stack.
func explainExit() {
	if !running.Load() {
		return
	}
	stack, text := string(debug.Stack()), "os.Exit was called"
	if message := fatalMessage.Load(); message != nil {
		text = fatalText(*message)
	} else if strings.Contains(stack, "\nlog.Fatal") || strings.Contains(stack, "\nlog.(*Logger).Fatal") {
		text = "log.Fatal was called"
	}
	fmt.Fprintf(os.Stderr, "\n%s%s\n\n%s\n", task.ExitMark, text, stack)
}

func fatalText(message string) string {
	return "log.Fatal: " + strings.Join(strings.Fields(message), " ")
}

// exit ends the process for a reason that mcheck reports otherwise.
func exit(status int) {
	running.Store(false)
	os.Exit(status)
}
