package lab

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

func writeFile(t *testing.T, name, content string) {
	t.Helper()
	if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o777), os.WriteFile(name, []byte(content), 0o666)); err != nil {
		t.Fatal(err)
	}
}

// withoutModule removes the example's go.mod and gives its imports another prefix.
func withoutModule(t *testing.T, source, prefix string) {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(source, "*", "*.go"))
	if err := errors.Join(err, os.Remove(filepath.Join(source, "go.mod"))); err != nil {
		t.Fatal(err)
	}
	for _, name := range files {
		edit(t, name, "//go:build go1.22\n\n", `"example.com/lab/`, `"`+prefix)
	}
}

// contentsOf returns the names and contents of all files below dir.
func contentsOf(t *testing.T, dir string) string {
	t.Helper()
	var all strings.Builder
	if err := filepath.WalkDir(dir, func(name string, _ fs.DirEntry, err error) error {
		content, _ := os.ReadFile(name) // none for a directory
		all.WriteString(name + "\n" + string(content))
		return err
	}); err != nil {
		t.Fatal(err)
	}
	return all.String()
}

func TestLayouts(t *testing.T) {
	slowtest.Skip(t)
	for name, prefix := range map[string]string{"GOPATH": "", "relative": "../", "module per package": "course/"} {
		t.Run(name, func(t *testing.T) {
			source := copyExample(t)
			withoutModule(t, source, prefix)
			if prefix == "course/" { // with the Go version of the other layouts, so that our packages are compiled once
				for _, p := range []string{"labrpc", "raft1", "raftapi", "tester1"} {
					writeFile(t, filepath.Join(source, p, "go.mod"), "module course/"+p+"\n\ngo 1.21\n\n"+
						"require course/labrpc v0.0.0\n\nreplace course/labrpc => ../labrpc\n")
				}
			}
			writeFile(t, filepath.Join(source, "raft1", "files_test.go"), `package raft

import ("os"; "testing")

func TestFiles(t *testing.T) {
	if _, err := os.Stat("../labrpc/labrpc.go"); err != nil { t.Fatal(err) }
	if err := os.WriteFile("raft.go", nil, 0o666); err != nil { t.Fatal(err) }
}
`)
			before := contentsOf(t, source)
			p := buildPackage(t, source, "./raft1")
			results, err := p.RunTests(t.Context(), []string{"TestFiles"}, 1, Options{Workers: 1}, nil)
			if err != nil || results[0].Runs != 1 || results[0].Failed != 0 {
				t.Errorf("%+v, %v", results, err)
			}
			if contentsOf(t, source) != before {
				t.Error("the checkout was changed")
			}
		})
	}
}

func TestLocate(t *testing.T) {
	root := t.TempDir()
	const raft = "package raft\n\nfunc Make(a, b int, p *Persister, c chan int) {}\n"
	writeFile(t, filepath.Join(root, ".git", "HEAD"), "")
	writeFile(t, filepath.Join(root, "src", "raft", "raft.go"), raft)
	writeFile(t, filepath.Join(root, "src", "backup", "raft.go"), raft)
	writeFile(t, filepath.Join(root, "docs", "notes", "a.go"), "package notes\n\nfunc Make() {}\n")
	for _, from := range []string{".", "src", "src/raft", "docs/notes"} {
		if got, err := Locate(filepath.Join(root, from), true); got != filepath.Join(root, "src", "raft") {
			t.Errorf("from %s: %q, %v", from, got, err)
		}
	}
	if got, err := Locate(filepath.Join(root, "docs"), false); err == nil {
		t.Errorf("a directory without Raft leads to %s", got)
	}
	writeFile(t, filepath.Join(root, "old", "raft", "raft.go"), raft)
	if got, err := Locate(root, true); err == nil {
		t.Errorf("%s was chosen from two packages", got)
	}
}

// A test that never ends fails at the limit of simulated time, and later tests still run.
func TestEndlessTest(t *testing.T) {
	slowtest.Skip(t)
	p := build(t, func(source string) {
		writeFile(t, filepath.Join(source, "raft1", "endless_test.go"), `package raft

import ("testing"; "time")

func TestEndless(t *testing.T) { for { time.Sleep(time.Second) } }
func TestLong(t *testing.T) { time.Sleep(2 * time.Minute) }
`)
	})
	results, err := p.RunTests(t.Context(), []string{"TestEndless", "TestLong"}, 2, Options{Workers: 1}, nil)
	if err != nil || results[0].Failed != 2 || !strings.Contains(results[0].Text, "5m0s of simulated time") ||
		results[1].Runs != 2 || results[1].Failed != 0 {
		t.Errorf("%+v, %v", results, err)
	}
}

// Only code that go test rejects is said not to compile.
func TestBlame(t *testing.T) {
	slowtest.Skip(t)
	for added, want := range map[string]error{"func Extra() {}": ErrHarness, "": ErrCompile} {
		source := copyExample(t)
		writeFile(t, filepath.Join(source, "labrpc", "extra.go"), "package labrpc\n\n"+added+"\n")
		writeFile(t, filepath.Join(source, "raft1", "extra.go"),
			"package raft\n\nimport \"example.com/lab/labrpc\"\n\nvar _ = labrpc.Extra\n")
		target, err := Find(t.Context(), source, "./raft1")
		if err == nil {
			_, err = target.Build(t.Context(), t.TempDir())
		}
		if !errors.Is(err, want) || !strings.Contains(err.Error(), "labrpc.Extra") {
			t.Errorf("got %v, expected %v", err, want)
		}
	}
}

// A correct Raft whose Persister has other method names is crashed, and is not accused.
func TestRenamedPersister(t *testing.T) {
	slowtest.Skip(t)
	found := exploreRuns(t, build(t, func(source string) {
		edit(t, filepath.Join(source, "tester1", "persister.go"), "", ") Save(", ") Store(")
		edit(t, filepath.Join(source, "raft1", "raft.go"), "", "disk.Save(", "disk.Store(")
	}), 20)
	if !found.Persists || len(found.Unobserved) > 0 || found.Failure != nil || len(found.Departures) > 0 {
		t.Errorf("%+v", found)
	}
}

func TestWhosePanic(t *testing.T) {
	p := &Program{module: "/m", labrpc: "/m/src/labrpc"}
	const again = "panic: boom [recovered, repanicked]\n\ngoroutine 7 [running]:\n" +
		"m/mcheck/simnet.(*Node).Do.func1()\n\t/m/mcheck/simnet/goroutine.go:40 +0x1\n" +
		"panic({0x1, 0x2})\n\t/go/src/runtime/panic.go:860 +0x1\n"
	const student, ours = "m/raft.f()\n\t/m/src/raft/raft.go:5 +0x1\n", "m/labrpc.g()\n\t/m/src/labrpc/end.go:9 +0x1\n"
	if err := p.harnessPanic(again + student + ours); err != nil {
		t.Errorf("the student's panic is ours: %v", err)
	}
	if err := p.harnessPanic(again + ours + student); !errors.Is(err, ErrHarness) {
		t.Errorf("our panic is the student's: %v", err)
	}
}
