package history_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/history"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// TestPorcupinesData: the histories that Porcupine is tested with have the verdicts that its tests demand.
func TestPorcupinesData(t *testing.T) {
	slowtest.Skip(t)
	out, err := exec.CommandContext(t.Context(), "go", "list", "-m", "-f", "{{.Dir}}", "github.com/anishathalye/porcupine").Output()
	dir := strings.TrimSpace(string(out))
	if err != nil || dir == "" {
		t.Skip("the sources of Porcupine are not here")
	}
	tests, err := os.ReadFile(filepath.Join(dir, "porcupine_test.go"))
	if err != nil {
		t.Fatal(err)
	}
	var register, kv history.Specification
	for _, s := range history.Specifications() {
		switch s.Name {
		case "register":
			register = s
		case "kv":
			kv = s
		}
	}
	demanded := regexp.MustCompile(`check(Jepsen|Kv)\(t, ("?[\w-]+"?), (true|false)`).FindAllStringSubmatch(string(tests), -1)
	judged := 0
	for _, m := range demanded {
		spec, path := kv, filepath.Join(dir, "test_data", "kv", strings.Trim(m[2], `"`)+".txt")
		if m[1] == "Jepsen" {
			spec, path = register, filepath.Join(dir, "test_data", "jepsen", fmt.Sprintf("etcd_%03s.log", m[2]))
		}
		f, err := os.Open(path)
		if err != nil {
			t.Fatal(err)
		}
		operations, _, err := history.Read(f)
		_ = f.Close()
		if err != nil {
			t.Errorf("%s: %v", path, err)
			continue
		}
		r, err := history.Check(t.Context(), spec, operations, history.Options{})
		if err != nil {
			t.Errorf("%s: %v", path, err)
		} else if (r.Verdict == history.Holds) != (m[3] == "true") {
			t.Errorf("%s: %s, Porcupine demands %s", path, r.Verdict, m[3])
		}
		judged++
	}
	t.Log(judged, "histories")
}
