// Command apicheck reports changes that break the exported API or the JSON fields of a release.
//
//	apicheck [-write] BASELINE MODULE
//
// BASELINE is a directory that holds api.txt and json.txt, and MODULE is the root directory of a Go module.
// With -write, apicheck creates the baseline from the module. Otherwise it prints one line per incompatible
// change and exits with status 1 if there is any. It is a module of its own, so that programs that use mcheck
// do not depend on apidiff.
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
)

func main() {
	write := flag.Bool("write", false, "create the baseline instead of checking against it")
	flag.Parse()
	if flag.NArg() != 2 {
		fmt.Fprintln(os.Stderr, "usage: apicheck [-write] BASELINE MODULE")
		os.Exit(2)
	}
	var breaks []string
	current, err := load(flag.Arg(1))
	if err == nil && *write {
		err = record(flag.Arg(0), current)
	} else if err == nil {
		breaks, err = check(flag.Arg(0), current)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "apicheck:", err)
		os.Exit(2)
	}
	for _, line := range breaks {
		fmt.Println(line)
	}
	if len(breaks) > 0 {
		os.Exit(1)
	}
}

// record writes the baseline of a module to dir.
func record(dir string, t *tree) error {
	api, err := writeBaseline(t)
	if err != nil {
		return err
	}
	return errors.Join(
		os.MkdirAll(dir, 0o777),
		os.WriteFile(filepath.Join(dir, "api.txt"), api, 0o666),
		os.WriteFile(filepath.Join(dir, "json.txt"), writeJSONList(t), 0o666),
	)
}

// check returns the incompatible changes since the baseline in dir.
func check(dir string, current *tree) ([]string, error) {
	api, err := os.ReadFile(filepath.Join(dir, "api.txt"))
	if err != nil {
		return nil, err
	}
	fields, err := os.ReadFile(filepath.Join(dir, "json.txt"))
	if err != nil {
		return nil, err
	}
	breaks, err := apiBreaks(withPresentPaths(api), current)
	return append(breaks, jsonBreaks(withPresentPaths(fields), current)...), err
}
