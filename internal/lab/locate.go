package lab

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// maxDepth is how many directories below its start Locate looks.
const maxDepth = 6

// Locate returns the directory of the Raft package in or below dir. If there is none and upwards is set, it searches
// the checkout that contains dir. The result is relative if dir is.
func Locate(dir string, upwards bool) (string, error) {
	start, err := realPath(dir)
	if err != nil {
		return "", err
	}
	var found []string
	for _, root := range ancestors(start) {
		checkout := slices.ContainsFunc([]string{".git", "go.mod", "labrpc", "src/labrpc"}, func(name string) bool {
			return exists(root, name)
		})
		if len(found) == 0 && (root == start || upwards && checkout) {
			found = raftsBelow(root)
		}
	}
	named := slices.DeleteFunc(slices.Clone(found), func(dir string) bool {
		return filepath.Base(dir) != "raft" && filepath.Base(dir) != "raft1"
	})
	if len(named) > 0 {
		found = named
	}
	for i := range found {
		if rel, err := filepath.Rel(start, found[i]); err == nil {
			found[i] = filepath.Join(dir, rel)
		}
	}
	switch len(found) {
	case 0:
		return "", fmt.Errorf("no package in %s defines %s", dir, makeSignature)
	case 1:
		return found[0], nil
	}
	return "", fmt.Errorf("found several Raft packages; specify one of %s", strings.Join(found, ", "))
}

func realPath(dir string) (string, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return "", err
	}
	return filepath.EvalSymlinks(dir)
}

// raftsBelow lists the directories that define Make.
func raftsBelow(root string) (found []string) {
	_ = filepath.WalkDir(root, func(name string, d fs.DirEntry, err error) error { // unreadable parts are skipped
		switch {
		case err != nil:
		case d.IsDir() && name != root:
			depth := strings.Count(name[len(root):], string(filepath.Separator))
			if strings.HasPrefix(d.Name(), ".") || d.Name() == "testdata" || depth > maxDepth {
				return fs.SkipDir
			}
		case d.Type().IsRegular() && strings.HasSuffix(name, ".go") && definesMake(name):
			found = append(found, filepath.Dir(name))
		}
		return nil
	})
	slices.Sort(found)
	return slices.Compact(found)
}

func definesMake(name string) bool {
	source, err := os.ReadFile(name)
	if err != nil || !strings.Contains(string(source), "func Make(") {
		return false
	}
	file, err := parser.ParseFile(token.NewFileSet(), name, source, parser.SkipObjectResolution)
	// A syntax error is reported when the package is loaded.
	return err != nil || slices.ContainsFunc(file.Decls, func(d ast.Decl) bool { return diskOfMake(d) != nil })
}

// HasTests reports whether dir contains Go tests.
func HasTests(dir string) bool {
	files, _ := os.ReadDir(dir)
	return slices.ContainsFunc(files, func(f os.DirEntry) bool { return strings.HasSuffix(f.Name(), "_test.go") })
}
