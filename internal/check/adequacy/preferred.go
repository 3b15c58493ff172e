package adequacy

import (
	"maps"

	"github.com/mcheck/mcheck/catalog"
)

// Preferred returns the constants that the command line selects for a bug, or for none, where a link or a file that
// omits them means others. Whatever is stored must therefore name them.
func Preferred(e *catalog.Entry, bug string) map[string]int {
	current, err := e.Stable().Current().Constants(nil, bug)
	stable, stableErr := e.Stable().Constants(nil, bug)
	if err != nil || stableErr != nil { // an unknown bug, which the caller reports
		return map[string]int{}
	}
	maps.DeleteFunc(current.Values, func(name string, v int) bool { return v == stable.Values[name] })
	return current.Values
}

// Lesson returns the lesson that applies to a bug, or to none. It may be nil.
func Lesson(e *catalog.Entry, bug string) *catalog.Lesson {
	for _, b := range e.Bugs {
		if b.Name == bug && b.Lesson != nil {
			return b.Lesson
		}
	}
	return e.Lesson
}
