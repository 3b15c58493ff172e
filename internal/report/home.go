package report

import (
	"os"
	"path/filepath"
	"regexp"
)

// withoutHome writes the user's home directory as ~ in the output of a program, such as a stack trace. A report is
// handed to others, and that path often has its author's name.
func withoutHome(text string) string {
	home, err := os.UserHomeDir()
	if home = filepath.Clean(home); err != nil || home == filepath.Dir(home) {
		return text
	}
	spellings := regexp.QuoteMeta(home) + "|" + regexp.QuoteMeta(filepath.ToSlash(home))
	return regexp.MustCompile(`(^|[^\w.-])(?:`+spellings+`)($|[^\w-])`).ReplaceAllString(text, "$1~$2")
}
