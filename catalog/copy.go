package catalog

import (
	"io/fs"
	"slices"
)

// Copy is what is known of an edited copy that has kept its unedited files. Copies from early releases have not.
type Copy struct {
	fs.FS            // all files, without their directories
	Changes []Change // those of the rules come first
	// ChangesWithIgnored also counts Go files that are not compiled, as the reports of earlier releases do.
	ChangesWithIgnored func() []Change

	Argument string // the author's own, as Markdown
	// Twins locates the unedited actions that have the name of an edited one, as in "phase2b of liveness.go".
	Twins         []string
	Unedited      map[string]string
	SameCode      bool // the changes of the rules are only in comments and layout
	InheritsProof bool // the entry's written proof is that of its original
	NoShortcuts   bool // the constructors of the entry and of its original get constants that are Edited
	ChecksMore    bool // it also checks its original's optional properties, unlike a copy from an earlier release
}

// Part says what a file of a copy is for. The values appear in JSON.
type Part string

// Change is a group of neighbouring lines that differ from the unedited file.
type Change struct {
	Part   Part     `json:"part"`
	File   string   `json:"file"`
	Line   int      `json:"line"`
	Within string   `json:"within,omitempty"` // the function or operator
	Lines  []string `json:"lines"`            // each begins with "+", "-" or " "
}

// In returns the changes of one part.
func (c *Copy) In(part Part) []Change {
	return slices.DeleteFunc(slices.Clone(c.Changes), func(change Change) bool { return change.Part != part })
}

// CopyOf returns what SetCopy has recorded, or nil.
func CopyOf(e *Entry) *Copy { return e.copied }

// SetCopy marks e as an edited copy of e.Original.
func SetCopy(e *Entry, c *Copy) { e.copied = c }
