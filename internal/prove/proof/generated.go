package proof

import (
	"crypto/sha256"
	"fmt"
	"regexp"
	"strings"
)

// This file tells generated text from the author's, which an update never replaces.

var (
	codeSpan = regexp.MustCompile("`[^`]*`")
	// The following patterns match generated text in which each code span is replaced by @.
	generatedNeeds = regexp.MustCompile(`^(` +
		strings.Join([]string{needsItself, needsNothing, needsUnknown, needsPerhaps, needsPreserve}, "|") + `|[@ ,:;.])*$`)
	generatedInstance = regexp.MustCompile(`^` + instancePattern + `$`)
	generatedCheck    = regexp.MustCompile(
		`^(|\.|on I\d+(, I\d+)*\.|: ` + outcomePattern + `(; ` + outcomePattern + `)*\.)$`)
)

const (
	notePattern     = `(up to symmetry|with message abstraction|confluent sends|` + derivedTypes + `)`
	instancePattern = `(@|I\d+)( \(` + notePattern + `(, ` + notePattern + `)*\))?`
	statesPattern   = `(all|the) [\d,]+ (type-correct )?states of ` + instancePattern
	outcomePattern  = `((true in|true of every step from|true of all fair behaviours in) ` + statesPattern +
		`|every step from ` + statesPattern + ` is an abstract step or a stuttering step` +
		`|checked from ` + statesPattern + `( that satisfy all lemmas)?( \(` + derivedTypes + `\))?` +
		`(` + assumedRanges + `)?(, with @(, @)*)?` +
		`|reached in ` + instancePattern + ` by a (shortest )?trace of [\d,]+ steps?` +
		`|a (shortest )?counterexample in @ has [\d,]+ (steps? and ends with @|states and then repeats forever))`
)

// generated reports whether the text matches one of the patterns above.
func generated(pattern *regexp.Regexp, text string) bool {
	return pattern.MatchString(codeSpan.ReplaceAllString(text, "@"))
}

// The list of lemmas is generated between two comments. It is free text, so the first comment has its checksum.
const (
	lemmasBegin = "<!-- generated: the lemmas of the model"
	lemmasEnd   = "<!-- end of generated text -->"
)

var lemmasPattern = regexp.MustCompile(`(?s)` + lemmasBegin + `(?:, checksum (\w+))? -->(.*?)` + lemmasEnd)

// checksum ignores white space, which editors and Git may change.
func checksum(list string) string {
	return fmt.Sprintf("%.4x", sha256.Sum256([]byte(oneLine(list))))
}

// framed returns a list of lemmas with its comments.
func framed(list string) string {
	return lemmasBegin + ", checksum " + checksum(list) + " -->" + list + lemmasEnd
}

// storedLemmas is the list of lemmas in a write-up.
type storedLemmas struct {
	begin, end     int // including the comments
	checksum, list string
}

// lemmas returns the list of lemmas, or nil if the write-up has none.
func (d *Document) lemmas() *storedLemmas {
	at := lemmasPattern.FindSubmatchIndex(d.source)
	if at == nil {
		return nil
	}
	m := lemmasPattern.FindSubmatch(d.source)
	return &storedLemmas{begin: at[0], end: at[1], checksum: string(m[1]), list: string(m[2])}
}

// lostBy returns a line that the author may have written and that the new list lacks, or "" if there is none.
func (s *storedLemmas) lostBy(list string) string {
	if s.checksum == checksum(s.list) {
		return ""
	}
	for line := range strings.Lines(s.list) {
		if line = oneLine(line); !strings.Contains(oneLine(list), line) {
			return line
		}
	}
	return ""
}

// authorsText returns an error if an update would replace text that is not generated.
func (r *Result) authorsText() error {
	d := r.document
	if d.appendix != nil && d.appendix.foreign != "" {
		return fmt.Errorf("the appendix has text that is not generated, %.60q; give it a heading of its own",
			d.appendix.foreign)
	}
	const advice = "has text that is not generated; move it to a paragraph of its own"
	for _, at := range d.citations() {
		if !generated(generatedCheck, upgrade(at.Found)) {
			return fmt.Errorf("%s: the %s paragraph %s", at.at, markChecked, advice)
		}
		if at.step != nil && !generated(generatedNeeds, at.step.Needs) {
			return fmt.Errorf("%s: the %s paragraph %s", at.at, markNeeds, advice)
		}
	}
	if r.edited != "" {
		return fmt.Errorf("the list of lemmas was edited, and the line %.40q would be lost; "+
			"move your text below the list, and delete its items", r.edited)
	}
	return nil
}
