package main

import (
	"context"
	"fmt"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

// compare prints "MODEL: same" if the copy has the original's first states and steps.
func compare(copied, original *catalog.Entry) {
	seen := map[string]bool{}
	for _, b := range append([]catalog.Bug{{}}, original.Bugs...) {
		c, err := original.Current().Constants(nil, b.Name)
		if err != nil {
			panic(err)
		}
		if c.Bug = ""; seen[fmt.Sprint(c)] {
			continue
		}
		seen[fmt.Sprint(c)] = true
		got, want := summary(copied, c), summary(original, c)
		if got != want {
			fmt.Printf("%s at %v:\n got %s\nwant %s\n", original.Name, c, got, want)
			return
		}
	}
	fmt.Printf("%s: same\n", original.Name)
}

func summary(e *catalog.Entry, c catalog.Constants) string {
	var model spec.Checkable
	model, err := e.New(c)
	if err != nil {
		return "rejected"
	}
	if name := model.Untyped().Name; name != e.Name {
		return "named " + name
	}
	r, err := explorer.Check(context.Background(), model,
		explorer.CheckOptions{Options: explorer.Options{MaxStates: 5000, Workers: 1}, NoReduction: true})
	if err != nil {
		panic(fmt.Sprint(e.Name, c, err))
	}
	return fmt.Sprint(r.AsSearched().Verdict, r.Distinct, r.Generated, r.Ledger.Properties, r.Coverage.Digests)
}
