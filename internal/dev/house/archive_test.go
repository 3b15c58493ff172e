package house

import (
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	archiveList  = regexp.MustCompile(`(?m)^    files:\n((?:      .*\n)+)`)
	archiveEntry = regexp.MustCompile(`(?m)^      - (\S+)`)
	wildcards    = strings.NewReplacer(`\*\*`, `.*`, `\*`, `[^/]*`)
)

// archived returns the files of the repository that a release archive has, and their directories.
func archived(t *testing.T) map[string]bool {
	t.Helper()
	list := archiveList.FindStringSubmatch(read(t, filepath.Join(root, ".goreleaser.yaml")))
	if list == nil {
		t.Fatal(".goreleaser.yaml lists no files: has its layout changed?")
	}
	var files []string
	err := fs.WalkDir(os.DirFS(root), ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case !d.IsDir():
			files = append(files, name)
		case name != "." && strings.HasPrefix(d.Name(), "."):
			return fs.SkipDir
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	has := map[string]bool{}
	for _, entry := range archiveEntry.FindAllStringSubmatch(list[1], -1) {
		if entry[1] == "src:" { // the release generates these files, and no page links to them
			continue
		}
		pattern := regexp.MustCompile("^" + wildcards.Replace(regexp.QuoteMeta(entry[1])) + "$")
		if !slices.ContainsFunc(files, pattern.MatchString) {
			t.Errorf(".goreleaser.yaml lists %s, which matches no file", entry[1])
		}
		for _, name := range files {
			if pattern.MatchString(name) {
				for ; name != "."; name = path.Dir(name) {
					has[name] = true
				}
			}
		}
	}
	return has
}

// TestLinksInArchive: what a page of a release archive links to is in the archive too. TestLinks checks the headings.
func TestLinksInArchive(t *testing.T) {
	has := archived(t)
	if !has["docs/README.md"] {
		t.Fatal("the archive lacks the manual")
	}
	for _, page := range slices.Sorted(maps.Keys(has)) {
		if path.Ext(page) != ".md" {
			continue
		}
		text := fenced.ReplaceAllString(read(t, filepath.Join(root, page)), "")
		for _, m := range link.FindAllStringSubmatch(text, -1) {
			target := m[1]
			if target != "" && !strings.Contains(target, "://") && !has[path.Join(path.Dir(page), target)] {
				t.Errorf("%s links to %s, which the archive lacks: drop the link, or list the file in .goreleaser.yaml",
					page, target)
			}
		}
	}
}
