package display

import (
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// withoutRenamings drops the changes of pointers that a step has left alone. A state shows a shared object at one
// place, and the other pointers name that place. So they all look different when a step overwrites or moves it.
func withoutRenamings(all []Change) (kept []Change) {
	for _, c := range all {
		was, is := placeOf(c.From), placeOf(c.To)
		some := func(test func(Change) bool) bool {
			return slices.ContainsFunc(all, func(other Change) bool { return other.Path != c.Path && test(other) })
		}
		changed := func(place string) bool {
			return place != "" && some(func(o Change) bool { return isWithin(place, o.Path) || isWithin(o.Path, place) })
		}
		// It still shares its object with the pointer at which that is shown now, or was shown before.
		inCompany := was != "" && is != "" && some(func(o Change) bool {
			return o.Path == is && placeOf(o.From) == was || o.Path == was && placeOf(o.To) == is
		})
		switch {
		case c.Op != Replaced || !changed(was) && !changed(is):
			kept = append(kept, c)
		case inCompany || c.From.Followed().Equal(c.To.Followed()):
		case is == "" && sameShape(*c.From.Target, c.To): // the object has lost its place, and has changed too
			kept = append(kept, changes(c.Path, c.From.Followed(), c.To.Followed())...)
		default:
			kept = append(kept, c)
		}
	}
	return kept
}

// placeOf returns where the object of a shared pointer is shown, or "" for any other value.
func placeOf(pointer machine.Value) string {
	if pointer.Target == nil {
		return ""
	}
	return strings.TrimPrefix(pointer.String(), "&")
}

// isWithin reports whether a path is the outer one, or leads to a part of it.
func isWithin(path, outer string) bool {
	rest, found := strings.CutPrefix(path, outer)
	return found && (rest == "" || rest[0] == '.' || rest[0] == '[')
}
