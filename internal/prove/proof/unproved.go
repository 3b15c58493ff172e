package proof

import (
	"regexp"
	"strings"
)

var (
	comment = regexp.MustCompile(`(?s)<!--.*?-->`)
	// placeholder matches an argument without words, or one that says that it is still to be written.
	placeholder = regexp.MustCompile(`(?is)^[^\pL\pN]*((todo|tbd|fixme)\b.*|(omitted|sorry|admitted)[^\pL\pN]*)?$`)
)

// Unproved reports whether the step has a PROOF paragraph that is empty or a placeholder, such as TODO.
func (s *Step) Unproved() bool {
	return len(s.Proof) > 0 && placeholder.MatchString(strings.TrimSpace(comment.ReplaceAllString(s.Argument, "")))
}

// Unproved returns the paths of the steps whose PROOF paragraph is still to be written.
func (d *Document) Unproved() (paths []string) {
	for _, claim := range d.Claims {
		claim.all(func(s *Step) {
			if s.Unproved() {
				paths = append(paths, s.Path())
			}
		})
	}
	return paths
}
