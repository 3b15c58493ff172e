package report

// This file checks that the PDF of a report was written together with its evidence.

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"os"

	"github.com/mcheck/mcheck/internal/base/userfile"
	"github.com/mcheck/mcheck/internal/show/pdf"
)

// stampPrefix begins the stamp in a PDF.
const stampPrefix = "mcheck-evidence-"

// stampOf identifies evidence, whatever has become of its line ends and indentation.
func stampOf(evidence []byte) string {
	return fmt.Sprintf("%s%x", stampPrefix, sha256.Sum256(bytes.Join(bytes.Fields(evidence), nil)))
}

// pdfOf compares the PDF in dir with the evidence: by its stamp, or by the manifest if it is too old to have one. It
// returns nothing if there is neither. Anyone can rewrite both, so this detects a mix-up but not a forgery.
func pdfOf(dir string, evidence []byte) []Finding {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil
	}
	defer func() { _ = root.Close() }()
	if _, err := root.Lstat(pdfFile); err != nil {
		return nil
	}
	content, _ := readIn(root, pdfFile, maxPDFBytes) // what cannot be read is not the PDF that was written
	manifest := userfile.ReadManifest(root)
	stamped, listed := bytes.Contains(content, []byte("("+stampPrefix)), manifest.Has(pdfFile)
	replaced := listed && (len(content) == 0 || len(content) == maxPDFBytes || manifest.Foreign(root, pdfFile))
	ofAnother := listed && pdf.IsOurs(content) && replaced != manifest.Foreign(root, EvidenceFile)
	if stamped {
		ofAnother = !bytes.Contains(content, []byte(stampOf(evidence)))
	}

	f := Finding{What: pdfFile, Note: "written with this evidence, which rules out a mix-up but not a forgery"}
	switch {
	case ofAnother:
		f.Wrong = []string{"it was written with another " + EvidenceFile + ", so it may give another answer"}
	case replaced: // the author may have annotated it, or compiled it from LaTeX
		f = f.skip("not the PDF that was written with this evidence; it may give another answer")
	case !stamped && !listed:
		return nil
	}
	f.Unrelated = !f.confirmed()
	return []Finding{f}
}
