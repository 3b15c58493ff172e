// Command suites decides which tests a change can break. It compares the working tree with the commit in .ci/base, and
// follows the imports of the tests and the table in .ci/suites. .ci/select runs it in the root of the repository.
//
// It prints the names of the selected suites. The argument all selects every suite. With the argument plan, it prints
// what .ci/run needs, in these lines:
//
//	suite NAME            the suite is selected
//	slow SUITE PACKAGE    all tests of the package are to run
//	quick PACKAGE         only its quick tests are to run
//	changed PACKAGE       the static checks are to read it
//	models WORD...        the value of MCHECK_CHANGED, if the tests of unchanged models may be left out
//
// With the argument due, it prints "Go's version" if that differs from the one in .ci/base.
package main

import (
	"fmt"
	"log"
	"maps"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"
)

const baseFile = ".ci/base"

func main() {
	log.SetFlags(0)
	args := os.Args[1:]
	isUnknown := func(word string) bool { return word != "all" && word != "plan" && word != "due" }
	if slices.ContainsFunc(args, isUnknown) {
		log.Fatal("usage: .ci/select [plan] [all] | due")
	}
	recorded, _ := os.ReadFile(baseFile) // without a base, everything is selected
	base, version, _ := strings.Cut(strings.TrimSpace(string(recorded)), " ")
	if slices.Contains(args, "due") {
		if version != runtime.Version() {
			fmt.Println("Go's version")
		}
		return
	}

	t, err := loadTree(".")
	if err != nil {
		log.Fatal(err)
	}
	p := t.wholePlan()
	if files, known := changedSince(".", base); known && !slices.Contains(args, "all") {
		p = t.planFor(files)
	}
	if slices.Contains(args, "plan") {
		p.print(t)
		return
	}
	for _, name := range slices.Sorted(maps.Keys(p.suites)) {
		fmt.Println(name)
	}
}

// changedSince lists the files that differ from a commit, including uncommitted changes and new files. It reports false
// if Git does not know the commit.
func changedSince(root, commit string) (files []string, known bool) {
	for _, args := range [][]string{
		{"diff", "-z", "--name-only", "--no-renames", commit + "^{commit}", "--"},
		{"ls-files", "-z", "--others", "--exclude-standard"},
	} {
		out, err := exec.Command("git", append([]string{"-C", root}, args...)...).Output()
		if err != nil {
			return nil, false
		}
		files = append(files, strings.FieldsFunc(string(out), func(r rune) bool { return r == 0 })...)
	}
	return slices.DeleteFunc(files, func(file string) bool { return file == baseFile }), true
}

func (p *plan) print(t *tree) {
	for _, name := range slices.Sorted(maps.Keys(p.suites)) {
		fmt.Println("suite", name)
	}
	for _, dir := range slices.Sorted(maps.Keys(t.packages)) {
		name := t.packages[dir].importPath
		switch p.tiers[dir] {
		case slow:
			fmt.Println("slow", t.suiteOf(dir), name)
		case quick:
			fmt.Println("quick", name)
		}
		if p.changed[dir] {
			fmt.Println("changed ./" + dir)
		}
	}
	if !p.everyRow {
		fmt.Println("models", strings.Join(slices.Sorted(maps.Keys(p.models)), " "))
	}
}
