// Package pluscal translates a PlusCal algorithm, and tells whether the translation in its file is out of date.
//
// Two things can show that. One is a comparison with this package's translation. The other is the translator's CRC-32
// of the algorithm's syntax tree, printed after it has expanded macros, added labels, renamed what is ambiguous, and
// rewritten some statements in place. Neither takes comments or most changes of layout for edits.
package pluscal

import (
	"errors"
	"fmt"
	"hash/crc32"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/syntax"
)

var (
	header    = regexp.MustCompile(`----[ \t]*MODULE\b`)
	beginning = regexp.MustCompile(`--(fair\s+)?algorithm\b`)
	optionSet = regexp.MustCompile(`PlusCal\s+options\s*\(([^)]*)\)`)
	oldSyntax = regexp.MustCompile(`^1\.[0-4]$`)
	markers   = regexp.MustCompile(`(?m)\\\*+ *(BEGIN +TRANSLATION.*)\n((?s:.*?))^.*\bEND +TRANSLATION`)
	ofTree    = regexp.MustCompile(`(?i)ch(?:ec)?ksum\(p(?:lus)?cal\)\s*=\s*"([0-9a-f]+)"`)
	ofText    = regexp.MustCompile(`(?i)ch(?:ec)?ksum\(tla\+?\)\s*=\s*"([0-9a-f]+)"`)
	numbered  = regexp.MustCompile(`(?m)^((\w+?)\d+)(?:\(self\))? ==`)
	wrapped   = regexp.MustCompile(`^ +(?:"` + assertionFailed + `|\w+(?:, \w+)*(?:,| ?>>)?$)`)
)

// options are what a file says about the translation of its algorithm.
type options struct {
	fair           bool   // --fair algorithm
	option         string // wf, sf, wfNext, nof or empty
	root           string // of the labels that are added
	old            bool   // the language before version 1.5
	noDoneDisjunct bool
}

// read returns the first module of a file, and the options and the tokens of its algorithm, if it has one.
func read(file string) (module [2]int, o options, tokens []token) {
	start := header.FindStringIndex(file)
	if start == nil || !strings.Contains(file, "algorithm") {
		return module, o, nil
	}
	module = [2]int{start[0], len(file)}
	if m, err := syntax.Parse(&source.File{Text: file}); err == nil {
		module[1] = m.End
	}
	from := module[0]
	if !beginning.MatchString(file[from:module[1]]) { // it may also come before or after the module
		from = 0
	}
	o = options{root: "Lbl_"}
	words := strings.Fields(strings.NewReplacer(",", " ", "-", " ").Replace(submatch(optionSet, file)))
	for k, word := range words {
		switch previous := words[max(0, k-1)]; {
		case k > 0 && previous == "labelRoot":
			o.root = word
		case previous == "version" && oldSyntax.MatchString(word):
			o.old = true
		case among(word, "wf sf wfNext nof"):
			o.option = word
		case word == "termination" && o.option == "":
			o.option = "wf"
		case word == "noDoneDisjunct":
			o.noDoneDisjunct = true
		}
	}
	for k, begin := range beginning.FindAllStringSubmatchIndex(file[from:], maxMentions) { // prose may mention the word
		its := o
		its.fair = begin[2] >= 0
		found := scan(file, from+begin[1])
		_, err := parse(found, its)
		if k == 0 || err == nil {
			o, tokens = its, found
		}
		if err == nil {
			break
		}
	}
	return module, o, tokens
}

// maxMentions limits the places that are tried as the beginning of the algorithm.
const maxMentions = 8

func submatch(pattern *regexp.Regexp, text string) string {
	if m := pattern.FindStringSubmatch(text); m != nil {
		return m[1]
	}
	return ""
}

// Translate returns the TLA+ translation of the algorithm in a file: the text that belongs between the lines BEGIN
// TRANSLATION and END TRANSLATION. It adds missing labels, and does not reject all that the translator rejects.
func Translate(file string) (string, error) {
	_, o, tokens := read(file)
	a, err := parse(tokens, o)
	if err != nil {
		return "", err
	}
	g := newGenerator(a, o.old)
	all := append(g.definitions(), g.spec(o.option))
	if g.terminates() {
		all = append(all, "Termination == <>("+g.done()+")")
	}
	return layOut(strings.Join(all, newline+newline)) + "\n", nil
}

// Status says how the translation in a file relates to its algorithm.
type Status int

// The results of Check.
const (
	Current       Status = iota // also if there is no algorithm, or only the translation was edited
	OtherFairness               // the fairness was edited, or given on the translator's command line
	StaleFairness               // only the fairness was edited
	Different                   // the algorithm or the translation was edited
	Stale                       // the algorithm was edited
)

// Check returns the status of the translation in a file, and the offset of its first line.
func Check(file string) (at int, status Status) {
	if !strings.Contains(file, "TRANSLATION") {
		return 0, Current
	}
	module, o, tokens := read(file)
	m := markers.FindStringSubmatchIndex(file[module[0]:module[1]])
	if m == nil || tokens == nil {
		return 0, Current
	}
	at, text := module[0]+m[2], file[module[0]:]
	sums, translation := strings.ToLower(text[m[2]:m[3]]), text[m[4]:m[5]]
	tree, untouched := submatch(ofTree, sums), isUntouched(translation, submatch(ofText, sums))
	if o.old || o.fair && tree == checksum("fair") { // which translators after 1.7.4 give every fair algorithm
		tree = ""
	}
	theirs, sameTree := outlineOf(translation), false
	certain := untouched && theirs.definitions != nil
	// The file need not record the translator's options, or its version, so any of them may explain what it has.
	for _, o.root = range roots(o.root, translation, tokens) {
		a, err := parse(tokens, o)
		if errors.Is(err, errTooLarge) {
			return at, Different
		} else if err != nil {
			break // the translator would not have accepted it either
		}
		g := newGenerator(a, theirs.hasPC)
		ours := outlineOf(layOut(strings.Join(g.definitions(), newline)))
		same := ours.definitions != nil && slices.Equal(ours.definitions, theirs.definitions)
		explains := func(option string) bool { return same && outlineOf(layOut(g.spec(option))).spec == theirs.spec }
		if explains(o.option) {
			return at, Current
		}
		sameTree = tree != "" && a.hasChecksum(tree)
		certain = certain && (same || !g.doubtful)
		if sameTree && (!same || !untouched) {
			return at, Current
		}
		if (sameTree || tree == "") && slices.ContainsFunc([]string{"wf", "sf", "wfNext", "nof"}, explains) {
			// Whoever writes fairness in the algorithm does not give it on the command line.
			stated := o.fair || slices.ContainsFunc(tokens, func(t token) bool { return t.text == "fair" })
			if stated && ofTree.MatchString(sums) {
				return at, StaleFairness
			}
			return at, OtherFairness
		}
		if sameTree || a.added == 0 {
			break
		}
	}
	if certain || tree != "" && !sameTree {
		return at, Stale
	}
	return at, Different
}

// maxRoots limits the prefixes that are tried for the labels that the translator adds.
const maxRoots = 8

// roots returns the stated prefix of added labels, and those of the numbered actions that the algorithm does not name.
func roots(stated, translation string, tokens []token) []string {
	all, written := []string{stated}, map[string]bool{}
	for _, t := range tokens {
		written[t.text] = true
	}
	for _, m := range numbered.FindAllStringSubmatch(translation, -1) {
		for _, root := range []string{m[2], m[1][:len(m[1])-1]} { // which may end with a digit
			if !written[m[1]] && !slices.Contains(all, root) && len(all) < maxRoots {
				all = append(all, root)
			}
		}
	}
	return all
}

// isUntouched reports whether a translation has a checksum, perhaps but for the spaces that editors remove: the
// translator leaves one where it breaks a list of variables or an assertion.
func isUntouched(translation, sum string) bool {
	lines := strings.Split(strings.ReplaceAll(translation, "\r", ""), "\n")
	if checksum(strings.Join(lines, "")) == sum {
		return true
	}
	for k := 1; k < len(lines); k++ {
		if strings.HasSuffix(lines[k-1], ",") && wrapped.MatchString(lines[k]) {
			lines[k-1] += " "
		}
	}
	return checksum(strings.Join(lines, "")) == sum
}

func (a *algorithm) hasChecksum(sum string) bool {
	return slices.ContainsFunc([]string{"unfair", "wf", "sf"}, func(fairness string) bool {
		return checksum(a.text(fairness, true)) == sum || checksum(a.text(fairness, false)) == sum
	})
}

func checksum(text string) string { return fmt.Sprintf("%x", crc32.ChecksumIEEE([]byte(text))) }
