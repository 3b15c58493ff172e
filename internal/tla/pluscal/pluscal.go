// Package pluscal tells whether the translation of a PlusCal algorithm is out of date.
//
// The translator records a CRC-32 of the algorithm's syntax tree, printed after it has expanded macros, added labels,
// renamed what is ambiguous, and rewritten some statements in place. This package builds and prints the same tree, so
// comments and most changes of layout do not count as edits.
package pluscal

import (
	"fmt"
	"hash/crc32"
	"regexp"
	"strings"
)

var (
	header    = regexp.MustCompile(`----[ \t]*MODULE\b`)
	footer    = regexp.MustCompile(`(?m)^====+\s*$`)
	beginning = regexp.MustCompile(`--(fair\s+)?algorithm\b`)
	recorded  = regexp.MustCompile(`\\\* BEGIN TRANSLATION\s+\(\s*` +
		`(?i:ch(?:ec)?ksum\(p(?:lus)?cal\))\s*=\s*"([0-9a-fA-F]+)"`)
	oldSyntax = regexp.MustCompile(`PlusCal\s+options\s*\([^)]*version\s+1\.[0-4]\b`) // whose tree is another
	labelRoot = regexp.MustCompile(`\b([A-Za-z_]\w*?)1(?:\(self\))? ==`)
)

// Stale reports whether the module in a file has a translation whose checksum is not that of its algorithm, and the
// offset of that checksum. Translators after 1.7.4 give every "--fair algorithm" the same checksum, which shows
// no edit.
func Stale(text string) (at int, stale bool) {
	start := header.FindStringIndex(text)
	if start == nil || !strings.Contains(text, "BEGIN TRANSLATION") || oldSyntax.MatchString(text) {
		return 0, false
	}
	text = text[start[0]:]
	if end := footer.FindStringIndex(text); end != nil {
		text = text[:end[0]]
	}
	sum, begin := recorded.FindStringSubmatchIndex(text), beginning.FindStringSubmatchIndex(text)
	if sum == nil || begin == nil {
		return 0, false
	}
	at, want := start[0]+sum[2], strings.ToLower(text[sum[2]:sum[3]])
	if begin[2] >= 0 && want == checksum("fair") {
		return at, false
	}
	// The file need not record the translator's options, or its version, so any of them may explain the checksum.
	roots := []string{"Lbl_"}
	for _, m := range labelRoot.FindAllStringSubmatch(text[sum[1]:], maxRoots) {
		roots = append(roots, m[1])
	}
	tokens := scan(text, begin[1])
	for _, root := range roots {
		a, err := parse(tokens, root)
		if err != nil {
			return at, err != errTooLarge // the translator would not have accepted it either
		}
		for _, fairness := range []string{"unfair", "wf", "sf"} {
			for _, columns := range []bool{true, false} {
				if checksum(a.text(fairness, columns)) == want {
					return at, false
				}
			}
		}
		if a.added == 0 {
			break
		}
	}
	return at, true
}

// maxRoots limits the prefixes that are tried for the labels that the translator adds.
const maxRoots = 8

func checksum(text string) string { return fmt.Sprintf("%x", crc32.ChecksumIEEE([]byte(text))) }
