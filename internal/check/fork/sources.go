package fork

// This file says which files in a copy's directory are its sources, and reads them. The directory is its author's, so
// it may also hold pictures, backups and the files of other tools.

import (
	"go/build"
	"io"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/input"
	"github.com/mcheck/mcheck/internal/check/variant"
)

// sourcePatterns match the sources of a copy. They omit hidden files, such as an editor's locks.
var sourcePatterns = []string{
	"[^.]*.go", variant.ProofDir + "/[^.]*.md", variant.ModuleDir + "/[^.]*.tla", variant.ModuleDir + "/[^.]*.cfg",
}

// embedded returns the patterns of the copy's go:embed directive, each of which must match a file.
func (c *Copy) embedded() string {
	names := slices.Sorted(maps.Keys(c.Files))
	patterns := []string{uneditedFile}
	for _, pattern := range sourcePatterns {
		omitted := func(name string) bool { return !matches(pattern, name) || name == variant.ArgumentFile }
		switch matched := slices.DeleteFunc(slices.Clone(names), omitted); {
		case matches(pattern, variant.ArgumentFile): // writing the argument must not change the executable
			patterns = append(patterns, matched...)
		case len(matched) > 0:
			patterns = append(patterns, pattern)
		}
	}
	return strings.Join(patterns, " ")
}

func matches(pattern, name string) bool {
	ok, err := path.Match(pattern, name)
	return ok && err == nil
}

func isSourceName(name string) bool {
	return slices.ContainsFunc(sourcePatterns, func(pattern string) bool { return matches(pattern, name) })
}

// IsSource reports whether a path leads to an existing file that some copy embeds, other than its Go files. A program
// does not know where it was built, so a copy's directory is recognised by its archive.
func IsSource(file string) bool {
	file, err := filepath.Abs(file)
	if err == nil {
		file, err = filepath.EvalSymlinks(file)
	}
	if err != nil {
		return false
	}
	dir, name := filepath.Dir(file), filepath.Base(file)
	_, err = os.Stat(filepath.Join(filepath.Dir(dir), uneditedFile))
	inCopy := err == nil
	return name == uneditedFile || inCopy && isSourceName(strings.ToLower(path.Join(filepath.Base(dir), name)))
}

// texts reads the sources in a tree as UTF-8 with Unix line ends. Copies from earlier releases embed other files too.
func texts(tree fs.FS) (map[string]string, error) {
	all := map[string]string{}
	return all, fs.WalkDir(tree, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || !isSourceName(name) {
			return err
		}
		text, err := readText(tree, name)
		if err == nil && !isBackup(tree, name, []byte(text)) {
			all[name] = text
		}
		return err
	})
}

// compiled returns the sources without the Go files that the go command has left out of this program, because of their
// name or a build constraint. Those are the usual ways to keep a backup.
func compiled(sources map[string]string) map[string]string {
	c := build.Default
	c.GOOS, c.GOARCH = runtime.GOOS, runtime.GOARCH
	c.OpenFile = func(name string) (io.ReadCloser, error) { return io.NopCloser(strings.NewReader(sources[name])), nil }
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, s := range info.Settings {
			if s.Key == "-tags" {
				c.BuildTags = strings.Split(s.Value, ",")
			}
		}
	}
	kept := maps.Clone(sources)
	maps.DeleteFunc(kept, func(name, _ string) bool {
		built, err := c.MatchFile("", name)
		return isCode(name) && err == nil && !built
	})
	return kept
}

func readText(tree fs.FS, name string) (string, error) {
	raw, err := fs.ReadFile(tree, name)
	return strings.ReplaceAll(string(input.Decoded(raw)), "\r\n", "\n"), err
}

var moduleHeader = regexp.MustCompile(`----\s*MODULE\s+(\w+)`)

// isBackup reports whether a file such as "Paxos copy.tla" declares the module of another file.
func isBackup(tree fs.FS, name string, text []byte) bool {
	header := moduleHeader.FindSubmatch(text)
	if path.Ext(name) != ".tla" || header == nil {
		return false
	}
	proper := path.Join(path.Dir(name), string(header[1])+".tla")
	_, err := fs.Stat(tree, proper)
	return proper != name && err == nil
}
