package lab

import (
	"context"
	"errors"
	"fmt"
	"go/ast"
	"path/filepath"
	"strings"

	"github.com/mcheck/mcheck/internal/lab/internal/splice"
	"github.com/mcheck/mcheck/internal/sim/testproc"
	"github.com/mcheck/mcheck/internal/sim/toolchain"
)

// ErrHarness marks a failure of mcheck itself, or code that it does not support. It says nothing about the lab.
var ErrHarness = errors.New("this is a limitation of mcheck, not a finding about the lab")

// ErrCompile marks code that go test does not compile either.
var ErrCompile = testproc.ErrCompile

// Build compiles the tests of the target with our packages into a program in dir, where
// the program may also write.
func (t *Target) Build(ctx context.Context, dir string) (*Program, error) {
	if err := t.prepare(ctx); err != nil {
		return nil, err
	}
	program := filepath.Join(dir, "lab.exe") // Windows starts no program of another name
	if t.IsMapReduce() {
		return t.buildMapReduce(ctx, dir, program)
	}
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

// prepare edits a copy of the runtime of the Go toolchain, so that a seed decides the schedule.
func (t *Target) prepare(ctx context.Context) (err error) {
	o := toolchain.Options{Dir: t.Package.Dir, Env: t.goEnv(), Race: t.Race, Compiling: t.Compiling}
	t.setup, err = toolchain.Prepare(ctx, o)
	return err
}

// goEnv returns the variables that the go command needs for the layout of the target.
func (t *Target) goEnv() []string {
	if t.layout.synthetic {
		return []string{"GO111MODULE=on", "GOWORK=off"}
	}
	return []string{"GO111MODULE=on"}
}

// Warning returns why a seed does not decide the schedule of the program that Build has compiled, or "" if it does.
func (t *Target) Warning() string {
	if t.setup == nil {
		return ""
	}
	return t.setup.Warning
}

// buildWith compiles the target with our packages, and with in-process servers if daemons is set.
func (t *Target) buildWith(ctx context.Context, dir, program string, daemons bool) (problems string, err error) {
	o := &overlay{dir: dir, Replace: map[string]string{}}
	if err := errors.Join(o.addModule(t), o.addPackages(t), o.addHarness(t), o.addStore(t)); err != nil {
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
		err = errors.Join(err, o.rewrite(p, func(file *ast.File) []splice.Change { return t.importing(p, file) }))
	}
	if err != nil {
		return err
	}
	own, err := t.compilePlainly(ctx, o)
	switch {
	case err != nil:
		return err
	case own != "":
		return t.compileError(own)
	case t.Warning() != "":
		problems += "; " + t.Warning()
	case strings.Contains(problems, "labrpc.") || strings.Contains(problems, ".Call"):
		return fmt.Errorf("the changes to package labrpc are not supported, because mcheck replaces it: %s; %w",
			problems, ErrHarness)
	}
	return fmt.Errorf("%s compiles with go test, but not with the simulator: %s; %w",
		t.Package.ImportPath, problems, ErrHarness)
}

// compilePlainly is compile as go test does it: with the user's own toolchain, and none of our edits or flags.
func (t *Target) compilePlainly(ctx context.Context, o *overlay) (problems string, err error) {
	file, err := o.write(&toolchain.Setup{})
	if err != nil {
		return "", err
	}
	b := testproc.Build{
		Dir: t.Package.Dir, Output: filepath.Join(o.dir, "plain.exe"), TempDir: o.dir, Replace: o.Replace,
		Flags: []string{"-vet=off", "-overlay=" + file}, Env: t.goEnv(),
	}
	if t.layout.synthetic {
		b.Flags = append(b.Flags, "-mod=readonly")
	}
	return b.Compile(ctx)
}

// compile builds the test binary and returns the errors of the compiler, if any.
func (t *Target) compile(ctx context.Context, o *overlay, program string) (problems string, err error) {
	file, err := o.write(t.setup)
	if err != nil {
		return "", err
	}
	b := testproc.Build{
		Dir: t.Package.Dir, Output: program, TempDir: o.dir, Replace: o.Replace, Flags: t.flags(file), Go: t.setup.Command,
	}
	if t.layout.synthetic {
		b.Flags = append(b.Flags, "-mod=readonly")
	}
	return b.Compile(ctx)
}
