package report

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// figureNames lists the figures that a report can have.
var figureNames = []string{"sequence", "trace", "levels", "actions"}

// The start of the evidence and of the page identifies an earlier report of any version. The report of a lab run has a
// page but no evidence.
var (
	evidenceStart = regexp.MustCompile(`^\s*\{\s*"format":\s*"mcheck evidence \d+"`)
	pageStart     = regexp.MustCompile(`content="default-src 'none'; img-src data:; style-src 'unsafe-inline'; ` +
		`script-src 'unsafe-inline'">\s*<link rel="icon" href="data:,">`)
)

// CheckDir returns an error if writing a report to dir could overwrite a file that is not part of an earlier report.
// A directory that does not exist, or that contains only files with other names, is accepted.
func CheckDir(dir string) error {
	root, err := os.OpenRoot(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	defer func() { _ = root.Close() }()
	starts := func(name string, pattern *regexp.Regexp) bool {
		head, err := readIn(root, name, 1024)
		return err == nil && pattern.Match(head)
	}
	if starts(EvidenceFile, evidenceStart) {
		return nil
	}
	names := []string{EvidenceFile, latexFile, exploreFile}
	if !starts(pageFile, pageStart) {
		names = append(names, pageFile, markdownFile)
		for _, figure := range figureNames {
			for _, suffix := range []string{".dot", ".svg", ".png"} {
				names = append(names, filepath.Join(figureDir, figure+suffix))
			}
		}
	}
	for _, name := range names {
		if _, err := root.Lstat(name); err == nil {
			return fmt.Errorf("%s exists and is not part of an earlier report; move it or use another directory",
				filepath.Join(dir, name))
		}
	}
	return nil
}

// save writes the page, its Markdown version, the figures and the given files into a directory.
func (d *document) save(ctx context.Context, dir string, files map[string][]byte) (err error) {
	if err := d.draw(ctx); err != nil {
		return err
	}
	files[markdownFile] = []byte(d.markdown())
	for _, f := range d.Figures {
		for suffix, content := range f.files {
			files[filepath.Join(figureDir, f.Name+"."+suffix)] = content
		}
	}
	if files[pageFile], err = d.page(); err != nil {
		return err
	}
	if err := CheckDir(dir); err != nil {
		return err
	}
	if err := writeFiles(dir, files); err != nil {
		return fmt.Errorf("writing the report to %s: %w", dir, err)
	}
	return nil
}

// writeFiles writes files into dir without following symbolic links out of it.
func writeFiles(dir string, files map[string][]byte) error {
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return err
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer func() { _ = root.Close() }()
	if err := root.MkdirAll(figureDir, 0o777); err != nil {
		return err
	}
	if err := removeFigures(root); err != nil {
		return err
	}
	// The evidence sorts first, so CheckDir recognizes a report whose writing failed halfway.
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if err := root.WriteFile(name, files[name], 0o666); err != nil {
			return err
		}
	}
	return nil
}

// removeFigures removes the figures of an earlier report, which could contradict the new one.
func removeFigures(root *os.Root) error {
	old, err := readIn(root, markdownFile, maxEvidenceBytes)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return fmt.Errorf("%s: %w", markdownFile, err)
	}
	figures, err := fs.ReadDir(root.FS(), figureDir)
	for _, f := range figures {
		name, _, _ := strings.Cut(f.Name(), ".")
		if slices.Contains(figureNames, name) && bytes.Contains(old, []byte("]("+link(name)+")")) {
			err = errors.Join(err, root.Remove(filepath.Join(figureDir, f.Name())))
		}
	}
	return err
}
