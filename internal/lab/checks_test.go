package lab

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

const oldChecker = `package linearizability

import "time"

type (
	Model     struct{}
	Operation struct {
		Input, Output interface{}
		Call, Return  int64
	}
)

func CheckOperationsTimeout(Model, []Operation, time.Duration) bool { return false }
`

const oldCheckerTest = `package kv

import (
	_ "labrpc"
	"linearizability"
	"testing"
)

func TestRead(t *testing.T) {
	read := linearizability.Operation{Input: struct{ Op int; Key, Value string }{}, Output: struct{ Value string }{"x"}}
	if !linearizability.CheckOperationsTimeout(linearizability.Model{}, []linearizability.Operation{read}, 0) {
		t.Fatal("history is not linearizable")
	}
}
`

// The labs of 2018 have no module, and their checker is not Porcupine.
func TestHistoryWithoutModule(t *testing.T) {
	slowtest.Skip(t)
	source := copyExample(t) // only for its place, in which TestLayouts compiles our packages too
	if err := os.RemoveAll(source); err != nil {
		t.Fatal(err)
	}
	for name, text := range map[string]string{
		"labrpc/labrpc.go": "package labrpc\n", "linearizability/check.go": oldChecker,
		"kv/kv.go": "package kv\n", "kv/kv_test.go": oldCheckerTest,
	} {
		name = filepath.Join(source, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o777), os.WriteFile(name, []byte(text), 0o666)); err != nil {
			t.Fatal(err)
		}
	}
	program := buildPackage(t, source, "./kv")
	results, err := program.RunTests(t.Context(), []string{"TestRead"}, 1, Options{Workers: 1, Seed: 1}, nil)
	if err != nil || results[0].Failed != 1 {
		t.Fatalf("%+v, %v", results, err)
	}
	r := Conflict(t.Context(), results[0].First.History)
	if r == nil || r.Conflict.Operations[0].String() != "Get('') -> 'x'" {
		t.Errorf("expected the read as the conflict; got %+v", r)
	}
}
