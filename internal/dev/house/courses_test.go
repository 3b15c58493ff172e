package house

import (
	"cmp"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/models"
)

var course = regexp.MustCompile("(?m)^\\| (?:(\\w+) )?\\|.*\\| `(mcheck (\\w+)[^`]*)` \\|")

// TestCourses: docs/reference/courses.md has all models under their topics, and each command answers what it is
// there for.
func TestCourses(t *testing.T) {
	slowtest.Skip(t)
	bin, topics := programs(t), map[string]string{}
	var topic string
	for _, row := range course.FindAllStringSubmatch(read(t, filepath.Join(root, "docs/reference/courses.md")), -1) {
		topic = cmp.Or(row[1], topic) // only the first row of a topic names it
		command, model := row[2], row[3]
		topics[model] = topic
		want := "\nHOLDS: "
		switch {
		case strings.Contains(command, " --bug "):
			want = "\nVIOLATED: "
		case strings.Contains(command, " --show "):
			want = "\nSHOWN: "
		}
		if out := execute(t, bin, t.TempDir(), command); !strings.Contains("\n"+out, want) {
			t.Errorf("%s: want%s\n%s", command, want, out)
		}
	}
	for _, e := range models.All() {
		if topics[e.Name] != e.Topic {
			t.Errorf("%s is under %q, want %q", e.Name, topics[e.Name], e.Topic)
		}
	}
}
