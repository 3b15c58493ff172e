package catalog_test

import (
	"fmt"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

// With cli.Main(entry), this entry is a program that has the flag --hours.
func ExampleEntry() {
	entry := catalog.Entry{
		Name:   "clock",
		Params: []catalog.Param{{Name: "hours", Doc: "hours on the dial", Min: 2, Max: 24, Default: 12}},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			hours := c.Int("hours")
			tick := func(hour *int) bool {
				*hour = (*hour + 1) % hours
				return true
			}
			return spec.Model[int]{Name: "clock", Init: spec.Only(0), Actions: []spec.Action[int]{spec.Do("Tick", tick)}}, nil
		},
	}
	defaults, err := entry.Constants(nil, "")
	fmt.Println(defaults.Int("hours"), err)
	_, err = entry.Constants(map[string]int{"hours": 25}, "")
	fmt.Println("25 is rejected:", err != nil)
	// Output:
	// 12 <nil>
	// 25 is rejected: true
}
