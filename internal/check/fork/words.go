package fork

import (
	"sync"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/variant"
)

// WithCurrentWords returns describe, which gets a copy's own sentences only if a new copy would have them too. Those
// of an earlier release may state what only a guard guarantees, such as that a server is the primary.
func WithCurrentWords(e catalog.Entry, describe func(variant.Changed) string) func(variant.Changed) string {
	const file = "sentences.go"
	current := sync.OnceValue(func() bool {
		files, _ := read(&e) // Adopt reports the error
		fresh, err := New(e.Original, e.Name, nil)
		return err == nil && files != nil && files.Unedited[file] == fresh.Files[file]
	})
	return func(step variant.Changed) string {
		if !current() {
			step.Own = ""
		}
		return describe(step)
	}
}
