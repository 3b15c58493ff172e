package cli

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/userfile"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
)

// This file lets --out put the lemmas into the module itself, between two comments.

const (
	foundBegin = `\* Lemmas that mcheck induct --find added.`
	foundEnd   = `\* End of the added lemmas.`
)

var (
	foundBlock = regexp.MustCompile(`(?s)` + regexp.QuoteMeta(foundBegin) + `[^\n]*\n(.*?)` +
		regexp.QuoteMeta(foundEnd) + `\r?\n`)
	moduleBorder = regexp.MustCompile(`(?m)-{4,}\s*MODULE\b|^[ \t]*={4,}`)
	definedName  = regexp.MustCompile(`(?m)^(\w+)\s*==`)
)

// moduleText returns the text of the root module of an entry, or "" for a Go model.
func moduleText(e *catalog.Entry) string {
	files := tlafiles.Of(e)
	if files == nil {
		return ""
	}
	text, _ := fs.ReadFile(files, files.Module) // it is in memory
	return string(text)
}

// isRootModule reports whether a path has the name and the text of the module that was loaded.
func isRootModule(e *catalog.Entry, path string) bool {
	text, err := os.ReadFile(path)
	return err == nil && tlafiles.Of(e) != nil && filepath.Base(path) == e.Name && string(text) == moduleText(e)
}

func defines(module, name string) bool {
	for _, m := range definedName.FindAllStringSubmatch(module, -1) {
		if m[1] == name {
			return true
		}
	}
	return false
}

// withLemmas returns the text of a module in which definitions replace those that were added before.
func withLemmas(path, module, definitions string) (string, error) {
	lf := func(text string) string { return strings.ReplaceAll(text, "\r\n", "\n") }
	// The empty line keeps the first comment out of the first lemma's documentation.
	block := signed(foundBegin, "\n"+definitions) + foundEnd + "\n"
	if strings.Contains(module, "\r\n") {
		block = strings.ReplaceAll(block, "\n", "\r\n")
	}
	before, after := "", ""
	if at := foundBlock.FindStringSubmatchIndex(module); at != nil {
		if signed(foundBegin, lf(module[at[2]:at[3]])) != lf(module[at[0]:at[3]]) {
			return "", usagef("--out %s: the lemmas that --find added were edited; remove them or use another name", path)
		}
		before, after = module[:at[0]], module[at[1]:]
	} else if end := endOfModule(module); end > 0 {
		before, after = module[:end], module[end:]
	} else {
		return "", usagef("--out %s: expected the closing ==== of the module on a line of its own", path)
	}
	for _, m := range definedName.FindAllStringSubmatch(definitions, -1) {
		if defines(before+after, m[1]) {
			return "", usagef("--out %s: the module already defines %s; remove that or use another name", path, m[1])
		}
	}
	return before + block + after, nil
}

// endOfModule returns the offset of the line that closes the outermost module, or 0.
func endOfModule(module string) int {
	depth := 0
	for _, at := range moduleBorder.FindAllStringIndex(module, -1) {
		switch {
		case module[at[0]] == '-':
			depth++
		case depth == 1:
			return at[0]
		case depth > 1:
			depth--
		}
	}
	return 0
}

// addLemmas writes definitions into the module of an entry, which is in the given file.
func addLemmas(e *catalog.Entry, path, definitions string) error {
	if !isRootModule(e, path) {
		return usagef("--out %s: the file changed during the search; run the command again", path)
	}
	text, err := withLemmas(path, moduleText(e), definitions)
	if err != nil {
		return err
	}
	return userfile.Update(path, []byte(text))
}

// foundLemmas returns the name of the invariant that --find wrote, if the module of an entry defines it.
func foundLemmas(e *catalog.Entry) []string {
	if defines(moduleText(e), allsizes.FoundInvariant) {
		return []string{allsizes.FoundInvariant}
	}
	return nil
}
