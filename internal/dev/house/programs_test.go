package house

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	// The programs import these, so CI must run the tests of this package after a change of them.
	_ "github.com/mcheck/mcheck/cli"
	_ "github.com/mcheck/mcheck/mcp"
)

// built is where our programs are, once programs was called.
var built string

func TestMain(m *testing.M) {
	var err error
	if built, err = os.MkdirTemp("", "mcheck-programs-"); err != nil {
		panic(err)
	}
	status := m.Run()
	_ = os.RemoveAll(built)
	os.Exit(status)
}

var buildOnce = sync.OnceValue(func() error {
	cmd := exec.Command("go", "build", "-o", built+string(filepath.Separator), "./cmd/...", "./examples/...")
	cmd.Dir = root
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%w\n%s", err, out)
	}
	return nil
})

// programs builds our programs, and returns their directory.
func programs(t *testing.T) string {
	t.Helper()
	documents(t) // visits every directory, so that Go's test cache notices a change of the programs
	if err := buildOnce(); err != nil {
		t.Fatal(err)
	}
	return built
}
