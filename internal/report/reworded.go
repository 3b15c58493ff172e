package report

import (
	_ "embed"
	"strings"
)

//go:embed reworded.txt
var rewordedSources string

// reworded reports whether two source hashes are of the same built-in model, with the same behaviour. A report with
// the released hash that does not verify is then wrong, and not merely old.
func reworded(released, current string) bool {
	for line := range strings.Lines(rewordedSources) {
		if f := strings.Fields(line); len(f) == 3 && f[1] == released && f[2] == current {
			return released != current // a model that has not changed yet has a line too
		}
	}
	return false
}

// SameModel reports whether two results of [Sources] are known to be of the same model: they are equal, or the first is
// that of a released built-in model which has changed only in wording.
func SameModel(stored, current string) bool { return stored == current || reworded(stored, current) }
