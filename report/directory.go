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

	"github.com/mcheck/mcheck/internal/show/pdf"
)

// figureFile matches the files that a report can have in figureDir. Its group is the name without the suffix.
var figureFile = regexp.MustCompile(
	`^((?:sequence|states)(?:-\d+)?|sketch|trace|levels|actions|history)\.(?:dot|svg|png)$`)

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
	var names []string
	complete := starts(EvidenceFile, evidenceStart)
	if !complete { // in a complete report, the PDF may also have been compiled from report.tex
		if content, err := readIn(root, pdfFile, maxPDFBytes); err != nil || !pdf.IsOurs(content) {
			names = append(names, pdfFile)
		}
		names = append(names, EvidenceFile, latexFile, exploreFile)
	}
	earlier := complete || starts(pageFile, pageStart)
	if !earlier {
		names = append(names, pageFile, markdownFile)
	}
	// A figure is part of an earlier report if that shows it, or was cut short before its Markdown was written.
	markdown, err := readIn(root, markdownFile, maxEvidenceBytes)
	figures, _ := fs.ReadDir(root.FS(), figureDir) // writing reports a directory that cannot be read
	for _, f := range figures {
		if m := figureFile.FindStringSubmatch(f.Name()); m != nil && (!earlier || err == nil && !shows(markdown, m[1])) {
			names = append(names, filepath.Join(figureDir, f.Name()))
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

// maxPDFBytes limits how much of an existing PDF is read to identify it.
const maxPDFBytes = 64 << 20

// shows reports whether the Markdown of a report includes a figure.
func shows(markdown []byte, figure string) bool {
	return bytes.Contains(markdown, []byte("]("+link(figure)+")"))
}

// save writes the PDF, the page, the Markdown and the document's other files into a directory, and returns their paths.
func (d *document) save(ctx context.Context, dir string) (paths []string, err error) {
	if d.err != nil {
		return nil, d.err
	}
	d.files[markdownFile], d.files[pageFile] = d.Markdown(), d.page()
	density := pdf.Regular
	if d.subject.Short {
		density = pdf.OnePage
	} else if d.violation != nil {
		density = pdf.Compact
	}
	if d.files[pdfFile], err = pdf.Render(&d.Document, density); err != nil {
		return nil, err
	}
	if err := CheckDir(dir); err != nil {
		return nil, err
	}
	modules, err := obsoleteModules(dir, d.files)
	if err != nil {
		return nil, err
	}
	if err := writeFiles(ctx, dir, d.files, modules); err != nil {
		return nil, fmt.Errorf("writing the report to %s: %w", dir, err)
	}
	first := []string{pdfFile, pageFile, exploreFile, markdownFile, latexFile, EvidenceFile}
	for _, name := range slices.Concat(first, slices.Sorted(maps.Keys(d.files))) {
		if path := filepath.Join(dir, name); d.files[name] != nil && !slices.Contains(paths, path) {
			paths = append(paths, path)
		}
	}
	return paths, nil
}

// writeFiles replaces the report in dir, whole or not at all, without following symbolic links out of it.
func writeFiles(ctx context.Context, dir string, files map[string][]byte, obsolete []string) error {
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return err
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer func() { _ = root.Close() }()
	old, err := readIn(root, markdownFile, maxEvidenceBytes)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s: %w", markdownFile, err)
	}
	// The figures of an earlier report could contradict the new one.
	figures, err := fs.ReadDir(root.FS(), figureDir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	for _, f := range figures {
		if m := figureFile.FindStringSubmatch(f.Name()); m != nil && shows(old, m[1]) {
			obsolete = append(obsolete, filepath.Join(figureDir, f.Name()))
		}
	}
	return replaceFiles(ctx, root, files, obsolete)
}
