package tlc

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/child"
)

// TLC is an installation of TLC.
type TLC struct {
	java      string
	classPath string
}

// Find finds Java and TLC.
func Find() (*TLC, error) {
	classPath := os.Getenv("TLA2TOOLS")
	if classPath == "" {
		return nil, errors.New("TLA2TOOLS is not set; set it to the path of tla2tools.jar " +
			"(from github.com/tlaplus/tlaplus/releases) or to a class path that contains TLC")
	}
	paths := slices.DeleteFunc(filepath.SplitList(classPath), func(path string) bool { return path == "" })
	for k, path := range paths {
		var err error
		if paths[k], err = filepath.Abs(path); err == nil { // Java runs in another directory
			_, err = os.Stat(strings.TrimSuffix(paths[k], "*")) // DIR/* stands for the jars in DIR
		}
		if err != nil {
			return nil, fmt.Errorf("TLA2TOOLS: %w", err)
		}
	}
	classPath = strings.Join(paths, string(filepath.ListSeparator))
	name := "java"
	if home := os.Getenv("JAVA_HOME"); home != "" {
		name = filepath.Join(home, "bin", "java")
	}
	java, err := exec.LookPath(name)
	if err != nil {
		return nil, fmt.Errorf("TLC requires Java, but %s was not found", name)
	}
	return &TLC{java, classPath}, nil
}

// Failure says that TLC exited without a result.
type Failure struct {
	What   string // the first error that it reported, if any
	Output string
}

// Error implements error.
func (f *Failure) Error() string {
	if f.What == "" {
		return "TLC exited without a result"
	}
	return "TLC exited without a result: " + f.What
}

// Run runs TLC on a module, and returns what it found and its version. When ctx is
// done TLC is killed, and the error is that of ctx.
func (t *TLC) Run(ctx context.Context, job *Job) (found Outcome, version string, err error) {
	ctx, dir, end, err := child.Scope(ctx, "mcheck-tlc")
	if err != nil {
		return found, "", err
	}
	defer end()
	if err := job.prepare(dir); err != nil {
		return found, "", err
	}
	out, err := t.start(ctx, dir, "-noGenerateSpecTE")
	if bytes.Contains(out, []byte("unrecognized option")) { // TLC before 1.8 writes no trace specification anyway
		out, err = t.start(ctx, dir)
	}
	if ctx.Err() != nil {
		return found, "", ctx.Err()
	}
	if _, exited := errors.AsType[*exec.ExitError](err); err != nil && !exited {
		return found, "", err
	}
	found, ok := read(nameTemporal(string(out), job.Properties))
	if !ok {
		return found, "", failure(string(out))
	}
	return found, versionOf(string(out)), nil
}

// start runs TLC on the files in dir and returns its output.
func (t *TLC) start(ctx context.Context, dir string, options ...string) ([]byte, error) {
	// One worker: with more, neither the depth nor the trace is sure to be shortest.
	args := append([]string{"-XX:+UseParallelGC", "-cp", t.classPath, "tlc2.TLC", "-workers", "1"}, options...)
	args = append(args, "-metadir", filepath.Join(dir, "states"), "-config", root+".cfg", root+".tla")
	cmd := child.Command(ctx, t.java, args...)
	cmd.Dir = dir
	return cmd.CombinedOutput()
}

func failure(output string) *Failure {
	f := &Failure{Output: output}
	if m := firstError.FindStringSubmatch(output); m != nil {
		f.What = m[1]
	}
	return f
}

// versionOf returns the version in TLC's output. A TLC that was built without one
// gives the time at which it was started, and no revision.
func versionOf(output string) string {
	m := versionFound.FindStringSubmatch(output)
	if m == nil || !strings.Contains(m[1], "rev:") {
		return "TLC2, built without a version"
	}
	return "TLC2 " + m[1]
}
