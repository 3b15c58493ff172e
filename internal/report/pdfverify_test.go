package report

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/base/userfile"
	"github.com/mcheck/mcheck/internal/show/doc"
	"github.com/mcheck/mcheck/internal/show/pdf"
)

func TestPDFOfAnotherReport(t *testing.T) {
	const own, other = "{\n \"verdict\": \"holds\"\n}\n", `{"verdict": "violated"}`
	render := func(title, stamp string) string {
		content, err := pdf.Render(&doc.Document{Title: title, Stamp: stamp}, pdf.Regular)
		if err != nil {
			t.Fatal(err)
		}
		return string(content)
	}
	stamped, old := render("own", stampOf([]byte(own))), render("own", "") // earlier releases wrote no stamp
	for name, test := range map[string]struct {
		written, pdf, evidence string
		wrong, skipped         bool
	}{
		"same":                {stamped, stamped, own, false, false},
		"other line ends":     {stamped, stamped, strings.ReplaceAll(own, "\n", "\r\n"), false, false},
		"annotated":           {stamped, stamped + "a note\n%%EOF\n", own, false, true},
		"compiled from LaTeX": {stamped, "%PDF-1.5", own, false, true},
		"other PDF":           {stamped, render("other", stampOf([]byte(other))), own, true, false},
		"other evidence":      {stamped, stamped, other, true, false},
		"old":                 {old, old, own, false, false},
		"old, other PDF":      {old, render("other", ""), own, true, false},
		"old, other evidence": {old, old, other, true, false},
		"old, other manifest": {old, render("other", ""), other, false, true},
	} {
		dir := t.TempDir()
		manifest := userfile.EncodeManifest(map[string][]byte{pdfFile: []byte(test.written), EvidenceFile: []byte(own)})
		for file, content := range map[string]string{
			pdfFile: test.pdf, EvidenceFile: test.evidence, userfile.ManifestFile: string(manifest),
		} {
			if err := os.WriteFile(filepath.Join(dir, file), []byte(content), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		found := pdfOf(dir, []byte(test.evidence))
		if len(found) != 1 || (found[0].Wrong != nil) != test.wrong || found[0].Skipped != test.skipped {
			t.Errorf("%s: %+v", name, found)
		}
	}
}
