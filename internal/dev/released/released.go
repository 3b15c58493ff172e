// Package released gives tests the files that earlier releases of mcheck wrote.
//
// Each release has one archive, with the directories reports, traces, shards, checkpoints and programs. Since
// aa94685f, the directory manual has the programs and names that the release documents. Every later version must open
// these files, so never regenerate or edit one. docs/releasing.md says how to add a release.
//
// A path in this package begins with the name of a release, as in "46b9b1c0/reports/holds".
package released

import (
	"archive/zip"
	"bytes"
	"embed"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

//go:embed *.zip
var archives embed.FS

// names lists the releases from the oldest to the newest.
var names = []string{
	"d54c5a79", "d95bc500", "d332c90d", "09c773e6", "88116df6", "4e825de2", "b825f81d", "b0b143c2", "87561458",
	"46b9b1c0", "21337234", "6eec7609", "aa94685f", "4d877989",
}

// Since returns the name of a release, followed by those of all later ones.
func Since(first string) []string {
	return slices.Clone(names[slices.Index(names, first):])
}

// open returns the archive that holds a path, and the rest of the path.
func open(t testing.TB, name string) (archive fs.FS, rest string) {
	t.Helper()
	release, rest, _ := strings.Cut(name, "/")
	data, err := archives.ReadFile(release + ".zip")
	check(t, err)
	archive, err = zip.NewReader(bytes.NewReader(data), int64(len(data)))
	check(t, err)
	return archive, path.Clean(rest)
}

// Read returns the contents of a file.
func Read(t testing.TB, file string) []byte {
	t.Helper()
	data, err := fs.ReadFile(open(t, file))
	check(t, err)
	return data
}

// Files returns the files of a directory, without unpacking them.
func Files(t testing.TB, dir string) fs.FS {
	t.Helper()
	files, err := fs.Sub(open(t, dir))
	check(t, err)
	return files
}

// Unpack writes a directory to a temporary one with the same last name, and returns its path.
func Unpack(t testing.TB, dir string) string {
	t.Helper()
	target := filepath.Join(t.TempDir(), path.Base(dir))
	check(t, os.CopyFS(target, Files(t, dir)))
	return target
}

// Glob returns the paths in the given releases that match a pattern such as "reports/*". It fails if there is none.
func Glob(t testing.TB, pattern string, releases ...string) (paths []string) {
	t.Helper()
	for _, release := range releases {
		matches, err := fs.Glob(Files(t, release), pattern)
		check(t, err)
		for _, match := range matches {
			paths = append(paths, release+"/"+match)
		}
	}
	if len(paths) == 0 {
		t.Fatalf("none of the releases %v has %s", releases, pattern)
	}
	return paths
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
