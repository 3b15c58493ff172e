package bank

import (
	"database/sql"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"modernc.org/ql"

	"github.com/mcheck/mcheck/checktest"
)

// view is the part of the state that is compared. Its fields name variables of the model.
type view struct{ Balance [2]int }

func driver(bug Bug) checktest.Driver[*Bank, view] {
	ql.RegisterMemDriver()
	return checktest.Driver[*Bank, view]{
		New: func(t testing.TB) *Bank {
			db, err := sql.Open("ql-mem", t.TempDir())
			must(err)
			t.Cleanup(func() { must(db.Close()) })
			b, err := Create(db, bug, 2, 1)
			must(err)
			return b
		},
		Actions: map[string]any{
			"Hold":   func(b *Bank, id, payer, amount int) error { return b.Hold(id, payer, 1-payer, amount) },
			"Settle": (*Bank).Settle,
			"Cancel": (*Bank).Cancel,
		},
		Read: func(b *Bank) (v view) {
			for account := range v.Balance {
				balance, err := b.Balance(account)
				must(err)
				v.Balance[account] = balance
			}
			return v
		},
		Refuses: []string{"Hold", "Settle", "Cancel"},
	}
}

func must(err error) {
	if err != nil {
		panic(err) // Drive reports it with its step
	}
}

func TestBank(t *testing.T) {
	coverage := checktest.Drive(t, model, driver(Bug(os.Getenv("BUG"))))
	if !coverage.Complete() {
		t.Error("some transitions were not tested")
	}
}

// output runs TestBank with a bug, and returns its message without the indentation that go test adds.
func output(t *testing.T, bug Bug) string {
	t.Setenv("BUG", string(bug))
	out, err := exec.CommandContext(t.Context(), os.Args[0], "-test.v", "-test.run=^TestBank$").CombinedOutput()
	message := regexp.MustCompile(`(?s)bank_test.go:\d+: (.*\n)--- `).FindSubmatch(out)
	if message == nil || (err != nil) != (bug != "") {
		t.Fatalf("bug %q: %v\n%s", bug, err, out)
	}
	return strings.ReplaceAll(string(message[1]), "\n        ", "\n")
}

// TestBugs expects a shortest behaviour for each bug.
func TestBugs(t *testing.T) {
	for bug, want := range map[Bug]string{
		Overdraft:    "In step 1, the system accepts a call",
		NoRollback:   "In step 2, the model does not enable the call, but the system's state changes",
		DoubleRefund: "In step 3, the system accepts a call",
	} {
		if got := output(t, bug); !strings.Contains(got, want) {
			t.Errorf("%s: expected %q in\n%s", bug, want, got)
		}
	}
}

// TestOutput checks the file that the guide quotes.
func TestOutput(t *testing.T) {
	want, err := os.ReadFile("testdata/output.txt")
	if got := output(t, "") + output(t, NoRollback); err != nil || got != string(want) {
		t.Errorf("testdata/output.txt (error: %v) should be\n%s", err, got)
	}
}
