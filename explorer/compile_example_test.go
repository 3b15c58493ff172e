package explorer_test

import (
	"context"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

// A compiled model can be searched, and can replay a list of steps.
func ExampleCompile() {
	type clock struct{ Hour int8 }
	model := spec.Model[clock]{
		Name: "clock",
		Init: slices.Values([]clock{{Hour: 11}}),
		Actions: []spec.Action[clock]{spec.Do("Tick", func(c *clock) bool {
			c.Hour = c.Hour%12 + 1
			return true
		})},
		Properties: []spec.Property[clock]{spec.Reachable("One", func(c *clock) bool { return c.Hour == 1 })},
	}
	machine, err := explorer.Compile(model, explorer.CompileOptions{})
	if err != nil {
		fmt.Println(err)
		return
	}
	result, err := explorer.Run(context.Background(), machine, explorer.Options{})
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(result.Distinct, "states")

	anyState := func(int, explorer.Value) bool { return true }
	replayed, err := explorer.Replay(machine, []string{"Init", "Tick", "Tick"}, nil, anyState)
	if err != nil {
		fmt.Println(err)
		return
	}
	for _, step := range replayed.Steps {
		fmt.Println(step.Label, step.State)
	}
	// Output:
	// 12 states
	// Init [hour: 11]
	// Tick [hour: 12]
	// Tick [hour: 1]
}
