package toolchain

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
)

// This file lets the go command run its tools through this program, which hands the compiler other files. An overlay
// would reach neither the module cache nor the output of cgo.

// toolMark is the first argument of such a process.
const toolMark = "-mcheck-toolexec"

func init() {
	if len(os.Args) < 3 || os.Args[1] != toolMark {
		return
	}
	err := runTool(os.Args[2:])
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && exit.Exited() {
		os.Exit(exit.ExitCode())
	} else if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	os.Exit(0)
}

// toolexec returns the value of -toolexec that runs the tools through this program, and then through the user's.
func toolexec(user string) (string, error) {
	self, err := os.Executable()
	quote := "'"
	if strings.Contains(self, quote) {
		quote = `"`
	}
	return strings.TrimSpace(quote + self + quote + " " + toolMark + " " + user), err
}

func runTool(args []string) error {
	args, err := addVariables(args)
	if err == nil {
		err = replaceSources(args)
	}
	if err != nil {
		return err
	}
	c := exec.CommandContext(context.Background(), args[0], args[1:]...)
	c.Stdin, c.Stdout, c.Stderr = os.Stdin, os.Stdout, os.Stderr
	return c.Run()
}

// replaceSources changes a command line that compiles a package outside the standard library. The files that it writes
// are in the work directory of the go command, and keep the positions of the originals.
func replaceSources(args []string) error {
	compiles := func(arg string) bool { return strings.TrimSuffix(filepath.Base(arg), ".exe") == "compile" }
	output := slices.Index(args, "-o")
	if output < 0 || !slices.ContainsFunc(args[:output], compiles) || slices.Contains(args, "-std") {
		return nil
	}
	for i := len(args) - 1; strings.HasSuffix(args[i], ".go"); i-- {
		source, err := os.ReadFile(args[i])
		if err != nil {
			return err
		}
		changed := withAtomicPoints(bytes.TrimPrefix(source, []byte("\ufeff")))
		if changed == nil {
			continue
		}
		original, err := filepath.Abs(args[i])
		if err != nil {
			return err
		}
		args[i] = filepath.Join(filepath.Dir(args[output+1]), "mcheck-"+filepath.Base(original))
		if err := os.WriteFile(args[i], fmt.Appendf(nil, "//line %s:1:1\n%s", original, changed), 0o666); err != nil {
			return err
		}
	}
	return nil
}
