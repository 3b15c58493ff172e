package report

// This file checks that the PDF of a report was written together with its evidence.

import (
	"os"

	"github.com/mcheck/mcheck/internal/base/userfile"
)

// pdfOf compares the PDF and the evidence in dir with their manifest. It returns nothing unless dir has all three.
// Anyone can rewrite a manifest, so this detects a mix-up but not a forgery. A difference accuses no one: the author
// may have compiled the PDF from LaTeX.
func pdfOf(dir string) []Finding {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil
	}
	defer func() { _ = root.Close() }()
	manifest := userfile.ReadManifest(root)
	info, err := root.Lstat(pdfFile)
	if err != nil || !manifest.Has(pdfFile) {
		return nil
	}
	f := Finding{What: pdfFile}
	plausible := info.Mode().IsRegular() && info.Size() > 0 && info.Size() <= maxPDFBytes
	switch {
	case !plausible || manifest.Foreign(root, pdfFile):
		f = f.skip("not the PDF that was written with this evidence; it may give another answer")
	case manifest.Foreign(root, EvidenceFile):
		f = f.skip(EvidenceFile + " is not the file that was written with this PDF, which may give another answer")
	default:
		f.Note = "listed in " + userfile.ManifestFile + " with this evidence, which rules out a mix-up but not a forgery"
	}
	f.Unrelated = f.Skipped
	return []Finding{f}
}
