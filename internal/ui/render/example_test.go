package render_test

import (
	"context"
	"fmt"
	"os"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/spec"
)

type lamp struct {
	Lit     bool
	Presses spec.Seq[string]
}

// A lamp that breaks when it is pressed twice: its counterexample, without the
// ledger that Text adds.
func ExampleCounterexamples() {
	m := spec.Model[lamp]{
		Name: "lamp",
		Init: spec.Only(lamp{}),
		Actions: []spec.Action[lamp]{
			spec.Do("Press", func(s *lamp) bool {
				s.Lit = !s.Lit
				s.Presses.Append("click")
				return true
			}).Cites("the manual, page 1"),
		},
		Properties: []spec.Property[lamp]{
			spec.Invariant("AtMostOnce", func(s *lamp) error {
				if n := s.Presses.Len(); n > 1 {
					return fmt.Errorf("pressed %d times", n)
				}
				return nil
			}),
		},
	}
	result, err := explorer.Check(context.Background(), m, explorer.CheckOptions{})
	if err != nil {
		fmt.Println(err)
		return
	}
	if err := display.Counterexamples(os.Stdout, display.Run{Result: result}); err != nil {
		fmt.Println(err)
	}
	// Output:
	//   0  initial state: lit = false, presses = <<>>
	//   1  Press  (the manual, page 1)
	//        lit false -> true, presses <<>> -> <<click>>
	//   2  Press
	//        lit true -> false, presses <<click>> -> <<click, click>>
	//
	// VIOLATED: AtMostOnce, after 2 steps (shortest trace)
	//   model          lamp
	//   found          in state 2, pressed 2 times
	//   last step      2, Press (the manual, page 1)
}
