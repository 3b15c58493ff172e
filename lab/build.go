package lab

import (
	"context"
	"errors"
	"fmt"
	"go/ast"
	"path/filepath"
	"strings"

	"github.com/mcheck/mcheck/internal/testproc"
)

// ErrHarness marks a failure of mcheck itself, or code that it does not support. It says nothing about the lab.
var ErrHarness = errors.New("this is a limitation of mcheck, not a finding about the lab")

// ErrCompile marks code that go test does not compile either.
var ErrCompile = testproc.ErrCompile

// Build compiles the tests of the target with our packages into a program in dir, where
// the program may also write.
func (t *Target) Build(ctx context.Context, dir string) (*Program, error) {
	program := filepath.Join(dir, "lab.exe") // Windows starts no program of another name
	skip := map[string]string{}
	for _, name := range t.measuring {
		skip[name] = "the test measures memory, which would include that of the simulator"
	}
	problems, err := t.buildWith(ctx, dir, program, t.daemonFile != "")
	if problems != "" && t.daemonFile != "" { // random runs do not need the tester
		for _, name := range t.Tests {
			skip[name] = "this tester starts servers as processes in a way that mcheck cannot replace"
		}
		problems, err = t.buildWith(ctx, dir, program, false)
	}
	if err != nil {
		return nil, err
	}
	if problems != "" {
		return nil, t.blame(ctx, dir, problems)
	}
	work, err := t.copyModule(dir)
	if err != nil {
		return nil, err
	}
	return &Program{
		path: program, dir: dir, work: work, module: filepath.ToSlash(t.Package.Module.Dir),
		labrpc: filepath.ToSlash(t.labrpc.Dir), service: t.Raft.Dir != t.Package.Dir, skip: &skip,
	}, nil
}

// buildWith compiles the target with our packages, and with in-process servers if daemons is set.
func (t *Target) buildWith(ctx context.Context, dir, program string, daemons bool) (problems string, err error) {
	o := &overlay{dir: dir, Replace: map[string]string{}}
	if err := errors.Join(o.addModule(t), o.addPackages(t), o.addHarness(t)); err != nil {
		return "", err
	}
	if daemons {
		if err := o.addDaemons(t); err != nil {
			return err.Error(), nil
		}
	}
	return t.compile(ctx, o, program)
}

// blame compiles the target without our packages, to tell whose fault the problems of the build with them are.
func (t *Target) blame(ctx context.Context, dir, problems string) error {
	o := &overlay{dir: dir, Replace: map[string]string{}}
	err := o.addModule(t)
	for _, p := range t.module {
		err = errors.Join(err, o.rewrite(p, func(file *ast.File) []insertion { return t.importing(p, file) }))
	}
	if err != nil {
		return err
	}
	own, err := t.compile(ctx, o, filepath.Join(dir, "plain.exe"))
	switch {
	case err != nil:
		return err
	case own != "":
		return fmt.Errorf("%s %w: %s", t.Package.ImportPath, ErrCompile, own)
	case strings.Contains(problems, "labrpc.") || strings.Contains(problems, ".Call"):
		return fmt.Errorf("the changes to package labrpc are not supported, because mcheck replaces it: %s; %w",
			problems, ErrHarness)
	}
	return fmt.Errorf("%s compiles with go test, but not with the simulator: %s; %w",
		t.Package.ImportPath, problems, ErrHarness)
}

// compile builds the test binary and returns the errors of the compiler, if any.
func (t *Target) compile(ctx context.Context, o *overlay, program string) (problems string, err error) {
	file, err := o.write()
	if err != nil {
		return "", err
	}
	b := testproc.Build{
		Dir: t.Package.Dir, Output: program, TempDir: o.dir, Env: []string{"GO111MODULE=on"}, Replace: o.Replace,
		Flags: append(flags(file), "-ldflags=-checklinkname=0 -s -w"), // without debug tables it links in half the time
	}
	if t.Race {
		b.Flags = append(b.Flags, "-race")
	}
	if t.layout.synthetic {
		b.Flags, b.Env = append(b.Flags, "-mod=readonly"), append(b.Env, "GOWORK=off")
	}
	return b.Compile(ctx)
}
