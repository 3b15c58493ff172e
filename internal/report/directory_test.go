package report_test

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/userfile"
	"github.com/mcheck/mcheck/internal/dev/released"
	"github.com/mcheck/mcheck/internal/report"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/models/twopc"
)

func put(dir, name string, content []byte) string {
	path := filepath.Join(dir, name)
	must(0, os.MkdirAll(filepath.Dir(path), 0o777))
	must(0, os.WriteFile(path, content, 0o666))
	return path
}

func writeReport(t *testing.T, dir string) error {
	constants := must(twopc.Protocol.Constants(map[string]int{"rms": 1}, ""))
	result := must(search(t.Context(), &twopc.Protocol, constants, explorer.CheckOptions{}))
	subject := report.Subject{Entry: &twopc.Protocol, Constants: constants, Short: true}
	return report.Write(t.Context(), dir, subject, result)
}

func TestWriteKeepsOtherFiles(t *testing.T) {
	for _, name := range []string{
		"report.tex", "report.md", "index.html", "explore.html", "evidence.json", "figures/trace.svg",
		"report.pdf", "figures/states-2.png",
	} {
		dir := t.TempDir()
		path := put(dir, name, []byte("mine"))
		if err := writeReport(t, dir); err == nil || !strings.Contains(err.Error(), path) {
			t.Errorf("%s: error %v; want one that names the file", name, err)
		}
		if entries := must(os.ReadDir(dir)); len(entries) != 1 || string(must(os.ReadFile(path))) != "mine" {
			t.Errorf("%s: the directory was modified", name)
		}
	}
}

func TestWriteReplacesEarlierReport(t *testing.T) {
	dir := t.TempDir()
	put(dir, "notes.txt", nil)
	for range 2 {
		if err := writeReport(t, dir); err != nil {
			t.Fatal(err)
		}
	}
	// The report of a lab run has only these pages.
	lab := t.TempDir()
	for _, name := range []string{"index.html", "report.md"} {
		put(lab, name, must(os.ReadFile(filepath.Join(dir, name))))
	}
	if err := report.CheckDir(lab); err != nil {
		t.Error(err)
	}
	put(lab, "report.tex", nil)
	if err := report.CheckDir(lab); err == nil {
		t.Error("report.tex is accepted as part of a lab report")
	}
}

func TestNoFigureStaysBehind(t *testing.T) {
	for _, withManifest := range []bool{true, false} {
		dir := t.TempDir()
		constants := must(twopc.Protocol.Constants(map[string]int{"rms": 1}, ""))
		result := must(search(t.Context(), &twopc.Protocol, constants, explorer.CheckOptions{}))
		must(0, report.Write(t.Context(), dir, report.Subject{Entry: &twopc.Protocol, Constants: constants}, result))
		manifest := filepath.Join(dir, userfile.ManifestFile)
		if withManifest { // it may name figures that this version does not draw
			later := map[string][]byte{"figures/later.svg": []byte("drawn")}
			put(dir, "figures/later.svg", later["figures/later.svg"])
			put(dir, userfile.ManifestFile, append(must(os.ReadFile(manifest)), userfile.EncodeManifest(later)...))
		} else {
			must(0, os.Remove(manifest))
		}
		must(0, writeReport(t, dir))
		for _, e := range must(os.ReadDir(filepath.Join(dir, "figures"))) {
			if _, isCopy := userfile.Original(e.Name()); !isCopy && !strings.HasPrefix(e.Name(), "sketch.") {
				t.Errorf("with a manifest = %v: %s stays behind", withManifest, e.Name())
			}
		}
	}
}

func TestSymbolicLinksStayInside(t *testing.T) {
	good := edited(t, "dfs")
	outside, dir := put(t.TempDir(), report.EvidenceFile, good), t.TempDir()
	if err := os.Symlink(outside, filepath.Join(dir, report.EvidenceFile)); err != nil {
		t.Skip(err)
	}
	if _, err := report.ReadEvidence(dir); err == nil || !strings.Contains(err.Error(), "symbolic link") {
		t.Errorf("reading: error %v; want one about the link", err)
	}
	dir = t.TempDir()
	must(0, writeReport(t, dir))
	must(0, os.Remove(filepath.Join(dir, "report.tex")))
	must(0, os.Symlink(outside, filepath.Join(dir, "report.tex")))
	if err := writeReport(t, dir); err == nil || !bytes.Equal(must(os.ReadFile(outside)), good) {
		t.Errorf("writing: error %v; want an error and an unchanged target", err)
	}
}

func TestEvidenceSizeLimit(t *testing.T) {
	dir := t.TempDir()
	must(0, os.Truncate(put(dir, report.EvidenceFile, nil), 16<<20+1))
	if _, err := report.ReadEvidence(dir); err == nil || !strings.Contains(err.Error(), "limit of 16 MiB") {
		t.Errorf("error %v; want one about the limit", err)
	}
}

func TestWindowsEncodings(t *testing.T) {
	text := bytes.ReplaceAll(released.Read(t, "d95bc500/reports/violated/evidence.json"), []byte("\n"), []byte("\r\n"))
	for _, encoded := range [][]byte{
		text,
		must(unicode.UTF8BOM.NewEncoder().Bytes(text)),
		must(unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().Bytes(text)),
		must(unicode.UTF16(unicode.BigEndian, unicode.UseBOM).NewEncoder().Bytes(text)),
	} {
		dir := t.TempDir()
		put(dir, report.EvidenceFile, encoded)
		wantOutcome(t, realVerifier(), must(report.ReadEvidence(dir)), report.Verified)
		if saved, err := display.ReadTrace(bytes.NewReader(encoded)); err != nil || len(saved.Labels) != 10 {
			t.Errorf("file starting with %x: trace %v, %v; want 10 steps", encoded[:2], saved, err)
		}
	}
}

func TestTextTraceLineEndings(t *testing.T) {
	for _, end := range []string{"\n", "\r\n", "\r"} {
		saved, err := display.ReadTrace(strings.NewReader("# comment" + end + "A" + end + "B"))
		if err != nil || strings.Join(saved.Labels, ",") != "A,B" {
			t.Errorf("line ending %q: trace %v, %v; want A and B", end, saved, err)
		}
	}
}
