package proof

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/ast"

	"github.com/mcheck/mcheck/internal/base/sorting"
)

// A write-up that has a heading with this title stores its results below it. The section is generated.
const appendixTitle = "Appendix: machine checks"

const appendixIntro = "This section is generated. Each result holds for the finite instance that it names, and " +
	"for no other."

// appendix is the parsed section of results.
type appendix struct {
	begin, end int               // of the text below the heading
	instances  map[string]string // by label, such as I1
	results    map[string]string // by obligation, with labels in place of instances
	foreign    string            // the last text in the section that is not generated
}

var (
	instanceItem = regexp.MustCompile(`^(I\d+): (.*)$`)
	resultItem   = regexp.MustCompile("^`([^`]+)`(: .*)$")
	// An instance follows one of these phrases, in full or as a label. Counterexamples name theirs in full.
	fullInstance  = regexp.MustCompile("(states of |reached in )(`[^`]+`(?: \\([a-z, ]+\\))?)")
	shortInstance = regexp.MustCompile(`(states of |reached in )(I\d+)`)
)

// appendixBlock reads a top-level block if it is part of the appendix, and reports whether it is.
func (r *reader) appendixBlock(n ast.Node) bool {
	if h, ok := n.(*ast.Heading); ok && h.Lines().Len() > 0 {
		start := h.Lines().At(0).Start
		if r.inAppendix {
			r.appendix.end, r.inAppendix = strings.LastIndex(string(r.source[:start]), "\n"), false
			if r.appendix.end > r.appendix.begin && r.source[r.appendix.end-1] == '\r' {
				r.appendix.end--
			}
		}
		if r.appendix == nil && plain(h, r.source) == appendixTitle {
			line, _, _ := strings.Cut(string(r.source[start:]), "\n")
			r.appendix = &appendix{
				begin: start + len(strings.TrimSuffix(line, "\r")), end: len(r.source),
				instances: map[string]string{}, results: map[string]string{},
			}
			r.inAppendix = true
		}
	}
	if list, ok := n.(*ast.List); ok && r.inAppendix {
		for item := list.FirstChild(); item != nil; item = item.NextSibling() {
			text := strings.Join(strings.Fields(childMarkdown(item, r.source)), " ")
			known := false
			if m := instanceItem.FindStringSubmatch(text); m != nil {
				r.appendix.instances[m[1]], known = m[2], generated(generatedInstance, m[2])
			} else if m := resultItem.FindStringSubmatch(text); m != nil {
				r.appendix.results[m[1]], known = m[2], generated(generatedCheck, m[2])
			}
			if !known {
				r.appendix.foreign = text
			}
		}
	} else if r.inAppendix && n.Kind() != ast.KindHeading {
		text := oneLine(markdown(n, r.source))
		if !slices.Contains([]string{appendixIntro, "**Instances**", "**Results**"}, text) {
			r.appendix.foreign = text
		}
	}
	return r.inAppendix
}

// resolveMarks replaces each short mark by its result from the appendix. A mark that disagrees with the appendix
// keeps its text, and so is reported as stale.
func (d *Document) resolveMarks() {
	if d.appendix == nil {
		return
	}
	resolve := func(checks []Citation) {
		for k, c := range checks {
			if result, ok := d.appendix.results[c.Obligation]; ok && c.Found == strings.TrimSpace(shortMark(result)) {
				checks[k].Found = d.appendix.expand(result)
			}
		}
	}
	for _, claim := range d.Claims {
		claim.all(func(s *Step) { resolve(s.Checks) })
	}
	for _, b := range d.Bugs {
		resolve(b.Checks)
	}
}

func (a *appendix) expand(result string) string {
	return shortInstance.ReplaceAllStringFunc(result, func(phrase string) string {
		m := shortInstance.FindStringSubmatch(phrase)
		return m[1] + a.instances[m[2]]
	})
}

// shortMark returns the text that follows the obligation's name in a CHECKED paragraph, such as " on I1, I2.".
func shortMark(result string) string {
	var labels []string
	for _, m := range shortInstance.FindAllStringSubmatch(result, -1) {
		labels = append(labels, m[2])
	}
	if len(labels) == 0 {
		return "."
	}
	return " on " + strings.Join(labels, ", ") + "."
}

// edit replaces a range of the source.
type edit struct {
	begin, end int
	text       string
}

// Compose returns the write-up with the given results, by obligation; other obligations keep their stored results.
// If the write-up has the heading "Appendix: machine checks", the results go below it and each CHECKED paragraph is a
// short mark. Otherwise each result follows the obligation's name.
func (d *Document) Compose(found map[string]string) []byte { return d.compose(found, nil) }

// compose is like Compose, and also makes the given edits.
func (d *Document) compose(found map[string]string, edits []edit) []byte {
	var listed listing
	for _, c := range d.citations() {
		result, ok := found[c.Obligation]
		if !ok && d.appendix != nil {
			result, ok = c.Found, strings.HasPrefix(c.Found, ": ")
		}
		if !ok {
			continue
		}
		if d.appendix != nil {
			result = shortMark(listed.add(c.Obligation, result))
		}
		edits = append(edits, edit{c.begin, c.end, fmt.Sprintf("%s `%s`%s", markChecked, c.Obligation, result)})
	}
	if d.appendix != nil {
		edits = append(edits, edit{d.appendix.begin, d.appendix.end, listed.String()})
	}
	sorting.Func(edits, func(a, b edit) int { return a.begin - b.begin })
	var out []byte
	at, crlf := 0, bytes.Contains(d.source, []byte("\r\n"))
	for _, e := range edits {
		if crlf {
			e.text = strings.ReplaceAll(e.text, "\n", "\r\n")
		}
		out = append(append(out, d.source[at:e.begin]...), e.text...)
		at = e.end
	}
	return append(out, d.source[at:]...)
}

// listing collects the contents of an appendix in order of first use.
type listing struct{ instances, results []string }

// add lists a result, and returns it with labels in place of instances.
func (l *listing) add(obligation, result string) string {
	result = fullInstance.ReplaceAllStringFunc(result, func(phrase string) string {
		m := fullInstance.FindStringSubmatch(phrase)
		if !slices.Contains(l.instances, m[2]) {
			l.instances = append(l.instances, m[2])
		}
		return m[1] + "I" + strconv.Itoa(slices.Index(l.instances, m[2])+1)
	})
	if item := "- `" + obligation + "`" + result + "\n"; !slices.Contains(l.results, item) {
		l.results = append(l.results, item)
	}
	return result
}

func (l *listing) String() string {
	var b strings.Builder
	b.WriteString("\n\n" + appendixIntro + "\n\n**Instances**\n\n")
	for k, instance := range l.instances {
		fmt.Fprintf(&b, "- I%d: %s\n", k+1, instance)
	}
	b.WriteString("\n**Results**\n\n" + strings.Join(l.results, ""))
	return b.String()
}
