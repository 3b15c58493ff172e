package fork_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/fork"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/models"
	"github.com/mcheck/mcheck/models/paxos"
)

func TestBugsAreEvaluated(t *testing.T) {
	const frame = `package toy
type Config struct {
	N      int
	Bug    string
	logged bool
}
const A, B = "a", "b"
var Protocol = Config{}.act
func (c Config) act(x, y bool) int {
%s
}
`
	for _, test := range []struct{ body, want string }{
		{"if x && c.Bug != A {\nreturn 1\n}\nreturn 0", "if x { return 1 } return 0"},
		{"if (x || c.Bug == A) && y {\nreturn 1\n}\nreturn 0", "if x && y { return 1 } return 0"},
		{"if (x || y || c.Bug == A) && y {\nreturn 1\n}\nreturn 0", "if (x || y) && y { return 1 } return 0"},
		{"if c.Bug == A {\nreturn 1\n} else if y {\nreturn 2\n}\nreturn 0", "if y { return 2 } return 0"},
		{"if y {\nreturn 1\n} else if c.Bug == A {\nreturn 2\n}\nreturn 0", "if y { return 1 } return 0"},
		{"if c.Bug == \"\" {\nreturn 1\n}\nreturn 0", "return 1"},
		{"n := 1\nif c.Bug != A {\nn := 2\nc.N = n\n}\nreturn n", "n := 1 { n := 2 c.N = n } return n"},
		{"n := c.N\nif c.Bug == A {\nreturn n\n}\nreturn 0", "return 0"},
		{"if c.N++; c.Bug == A {\nreturn 1\n}\nreturn c.N", "c.N++ return c.N"},
		{"switch c.Bug {\ncase A, B:\nreturn 1\ndefault:\nreturn 2\n}", "return 2"},
		{
			"switch {\ncase c.Bug == A, x:\nreturn 1\ncase c.Bug != B:\nreturn 2\ndefault:\nreturn 3\n}",
			"switch { case x: return 1 default: return 2 }",
		},
		{"on := c.Bug == A\non = on || y\nif on {\nreturn 1\n}\nreturn 0",
			"on := false on = on || y if on { return 1 } return 0"},
		{"for k := range 3 {\nc.N++\nif c.Bug == A {\nc.N = k\n}\n}\nreturn c.N", "for range 3 { c.N++ } return c.N"},
		{"if (c.N == 0) == (c.Bug == A) {\nreturn 1\n}\nreturn 0", "if c.N != 0 { return 1 } return 0"},
		{"if (c.N == 0) != (c.Bug == A) {\nreturn 1\n}\nreturn 0", "if c.N == 0 { return 1 } return 0"},
		{"if (c.Bug != A) != (c.N != 0) {\nreturn 1\n}\nreturn 0", "if c.N == 0 { return 1 } return 0"},
		{"if (x || y) == (c.Bug == A) {\nreturn 1\n}\nreturn 0", "if !(x || y) { return 1 } return 0"},
		{"if x == (c.Bug == A) && y == (c.Bug != A) {\nreturn 1\n}\nreturn 0", "if !x && y { return 1 } return 0"},
		{"old := c.N\nfor c.Bug == A && old > 0 {\nc.N--\n}\nreturn 0", "return 0"},
		{"if c.logged {\nreturn 1\n}\nreturn 0", "return 0"},
	} {
		c, err := fork.New(&catalog.Entry{
			Name: "toy", Symbol: "github.com/mcheck/mcheck/models/toy.Protocol",
			Sources: fstest.MapFS{"toy.go": {Data: fmt.Appendf(nil, frame, test.body)}},
		}, "mine", nil)
		if err != nil {
			t.Errorf("%s: %v", test.body, err)
			continue
		}
		_, got, _ := strings.Cut(strings.Join(strings.Fields(c.Files["toy.go"]), " "), "bool) int { ")
		if got != test.want+" }" {
			t.Errorf("%s\nbecame %q, want %q", test.body, got, test.want)
		}
	}
}

func TestOtherModelsAreRefused(t *testing.T) {
	if _, err := fork.New(&catalog.Entry{Name: "own", Sources: fstest.MapFS{}}, "mine", nil); err == nil {
		t.Error("a model that is not built in was copied")
	}
}

// TestCopies compiles copies and compares their states with the originals', at the default constants and at those of
// each bug. Only MCHECK_FULL covers all models.
func TestCopies(t *testing.T) {
	slowtest.Skip(t)
	root, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	sums, err := os.ReadFile(filepath.Join(root, "go.sum"))
	if err != nil {
		t.Fatal(err)
	}
	driver, err := os.ReadFile("testdata/compare.go")
	if err != nil {
		t.Fatal(err)
	}
	files := map[string]string{
		"go.sum": string(sums), "compare.go": string(driver),
		"go.mod": fmt.Sprintf("module copies\ngo 1.26.0\nrequire %s v0.0.0\nreplace %[1]s => %q\n",
			"github.com/mcheck/mcheck", root),
	}
	leftovers := regexp.MustCompile(`\.Bug\b|\.Guards\(`)
	var imports, calls string
	for _, e := range models.All() {
		if os.Getenv("MCHECK_FULL") == "" && !slices.Contains(strings.Fields("raft paxos twopc crdt pbft"), e.Name) {
			continue
		}
		c, err := fork.New(&e, "mine", nil)
		if err != nil {
			t.Fatal(err)
		}
		if slices.Index(c.Rules, "actions.go") > 0 {
			t.Errorf("%s: the rules are in %v; expected actions.go first", e.Name, c.Rules)
		}
		if len(c.Rules) == 0 {
			t.Errorf("%s: no file is said to hold the rules", e.Name)
		}
		for name, text := range c.Files {
			if filepath.Ext(name) != ".go" {
				continue
			}
			if found := leftovers.FindString(text); found != "" {
				t.Errorf("%s/%s still has %s", e.Name, name, found)
			}
			if name != "main.go" && name != "main_test.go" {
				files[e.Name+"/"+name] = strings.Replace(text, "package main", "package mine", 1)
			}
		}
		imports += fmt.Sprintf("import copy%s \"copies/%[1]s\"\nimport \"github.com/mcheck/mcheck/models/%[1]s\"\n", e.Name)
		calls += fmt.Sprintf("compare(&copy%s.Protocol, &%[1]s.Protocol)\n", e.Name)
	}
	files["main.go"] = "package main\n" + imports + "func main() {\n" + calls + "}\n"
	dir := t.TempDir()
	for name, text := range files {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	cmd := exec.CommandContext(t.Context(), "go", "run", "-mod=mod", ".")
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	if err != nil || strings.Count(string(out), ": same\n") != strings.Count(calls, "\n") {
		t.Errorf("%v\n%s", err, out)
	}
}

// A student who edits the learners' rule must thereby change every property that is about it.
func TestPaxosStatesWhatIsChosenOnce(t *testing.T) {
	c, err := fork.New(&paxos.Protocol, "mine", nil)
	if err != nil {
		t.Fatal(err)
	}
	uses := 0
	for _, text := range c.Sources() {
		uses += strings.Count(text, "c.learners()")
	}
	if uses != 1 {
		t.Errorf("the learners' quorums are used in %d places; expected only chosenAt", uses)
	}
}
