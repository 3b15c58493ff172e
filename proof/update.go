package proof

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/induct"
	"github.com/mcheck/mcheck/internal/machine"
)

// The list of lemmas is generated between these comments.
const (
	lemmasBegin = "<!-- generated: the lemmas of the model -->"
	lemmasEnd   = "<!-- end of generated text -->"
)

// The phrases of a NEEDS paragraph.
const (
	needsNothing  = "no lemma"
	needsItself   = "no lemma but the one being preserved"
	needsUnknown  = "not known for an instance of this size"
	needsPerhaps  = "; perhaps others"
	needsPreserve = " to preserve "
)

var (
	codeSpan = regexp.MustCompile("`[^`]*`")
	// These match generated text without its code spans. Any other text is the author's, and is never replaced.
	generatedNeeds = regexp.MustCompile(`^(` +
		strings.Join([]string{needsItself, needsNothing, needsUnknown, needsPerhaps, needsPreserve}, "|") + `|[ ,:;.])*$`)
	generatedCheck = regexp.MustCompile(`^(|\.|on I\d+(, I\d+)*\.|: [^.]*\.)$`)
)

// needs returns the text of the NEEDS paragraph of an obligation that holds by induction, a clause per line.
func needs(r *induct.Result, o catalog.Obligation) string {
	if !r.Supported {
		return needsUnknown + "."
	}
	var parts []string
	preserved := map[string][]string{} // by part
	none, perhaps := needsNothing, ""
	if r.Source != "" { // a lemma that all derived states satisfy is never found to be needed
		perhaps = needsPerhaps
	}
	// An invariant may also be a lemma. The step is then about the implication.
	implied := o.Action == "" && slices.ContainsFunc(r.Obligations, func(row induct.Row) bool {
		return row.Kind == induct.ImpliedRow && row.Name == o.Property
	})
	for _, row := range r.Obligations {
		if !covers(o, row) || implied && row.Kind != induct.ImpliedRow {
			continue
		}
		var names []string
		for _, cell := range obligationsOf(row, r.Actions, o.Action) {
			if !cell.Exact && cell != row.Initial {
				perhaps = needsPerhaps
			}
			for _, name := range cell.Support {
				if name == row.Name && row.Kind == induct.LemmaRow {
					none = needsItself
				} else if quoted := "`" + name + "`"; !slices.Contains(names, quoted) {
					names = append(names, quoted)
				}
			}
		}
		if list := strings.Join(names, ", "); list != "" {
			if preserved[list] == nil {
				parts = append(parts, list)
			}
			preserved[list] = append(preserved[list], "`"+row.Name+"`")
		}
	}
	for k, list := range parts {
		if o.Property == catalog.Inv {
			parts[k] += needsPreserve + strings.Join(preserved[list], ", ")
		}
	}
	return cmp.Or(strings.Join(parts, ";\n"), none) + perhaps + "."
}

var markup = regexp.MustCompile(`[\\*_]|<[A-Za-z/!]|\]\(`)

// literal returns Markdown that shows a text of the model on one line.
func literal(text string) string {
	return markup.ReplaceAllString(oneLine(text), `\$0`)
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

func lemmaList(lemmas []machine.LemmaInfo) string {
	var b strings.Builder
	for _, l := range lemmas {
		fmt.Fprintf(&b, "- `%s`", l.Name)
		if l.Doc != "" {
			b.WriteString(": " + literal(l.Doc))
		}
		b.WriteByte('\n')
	}
	return "\n\n" + b.String() + "\n"
}

// lemmaRange returns the range of the generated list of lemmas, if the write-up has one.
func (d *Document) lemmaRange() (begin, end int, ok bool) {
	before, rest, _ := bytes.Cut(d.source, []byte(lemmasBegin))
	list, _, ok := bytes.Cut(rest, []byte(lemmasEnd))
	begin = len(before) + len(lemmasBegin)
	return begin, begin + len(list), ok
}

// refresh compares the NEEDS paragraphs and the list of lemmas with what was found, and records the differences.
func (c *checker) refresh(r *Result) {
	d := c.document
	if begin, end, ok := d.lemmaRange(); ok && c.invariant != nil {
		says, found := oneLine(string(d.source[begin:end])), lemmaList(c.invariant.Lemmas)
		if says != oneLine(found) {
			r.Stale = append(r.Stale, Stale{Step: "the lemmas", Obligation: catalog.Inv, Says: says, Found: oneLine(found)})
			r.edits = append(r.edits, edit{begin, end, found})
		}
	}
	var done *Step
	for _, at := range d.citations() {
		o, _ := obligation(c.entry, at.Obligation)
		if at.step == nil || at.step == done || at.step.needs == nil || o.Claim != catalog.ClaimInductive {
			continue
		}
		done = at.step
		run := c.inductions[c.words(o.Scopes[0])]
		if run == nil || run.Verdict != induct.Proved {
			continue
		}
		if found := needs(run, o); oneLine(found) != at.step.Needs {
			r.Stale = append(r.Stale, Stale{Step: at.at, Obligation: at.Obligation, Says: at.step.Needs, Found: oneLine(found)})
			e := *at.step.needs
			indent := d.source[bytes.LastIndexByte(d.source[:e.begin], '\n')+1 : e.begin]
			e.text = markNeeds + " " + strings.ReplaceAll(found, "\n", "\n"+string(indent))
			r.edits = append(r.edits, e)
		}
	}
}

// ErrNotHeld is the error of [Result.Updated] if a check failed or did not finish.
var ErrNotHeld = errors.New("not all checks hold")

// Updated returns the write-up that [Check] read, with its generated text brought up to date: the CHECKED and NEEDS
// paragraphs, the list of lemmas and the appendix. It fails rather than replace text that the author wrote.
func (r *Result) Updated() ([]byte, error) {
	d := r.document
	if d == nil || len(r.Rows) == 0 || slices.ContainsFunc(r.Rows, func(row Row) bool { return row.Verdict != Holds }) {
		return nil, ErrNotHeld
	}
	const advice = "has text that is not generated; move it to a paragraph of its own"
	for _, at := range d.citations() {
		if !generatedCheck.MatchString(codeSpan.ReplaceAllString(at.Found, "")) {
			return nil, fmt.Errorf("%s: the %s paragraph %s", at.at, markChecked, advice)
		}
		if at.step != nil && !generatedNeeds.MatchString(codeSpan.ReplaceAllString(at.step.Needs, "")) {
			return nil, fmt.Errorf("%s: the %s paragraph %s", at.at, markNeeds, advice)
		}
	}
	if d.appendix != nil && d.appendix.foreign != "" {
		return nil, fmt.Errorf("the appendix has text that is not generated, %.40q; give it a heading of its own",
			d.appendix.foreign)
	}
	if begin, end, ok := d.lemmaRange(); ok {
		for line := range strings.SplitSeq(string(d.source[begin:end]), "\n") {
			if strings.TrimSpace(line) != "" && !strings.HasPrefix(line, "- `") && !strings.HasPrefix(line, "  ") {
				return nil, fmt.Errorf("the list of lemmas has text that is not generated, %.40q; move it below the list", line)
			}
		}
	}
	return d.compose(r.Found, slices.Clone(r.edits)), nil
}

// Refreshed records that the text of [Result.Updated] was stored. What remains stale is the results of obligations that
// were checked on only some of their instances.
func (r *Result) Refreshed() {
	r.Stale = slices.DeleteFunc(r.Stale, func(s Stale) bool {
		_, complete := r.Found[s.Obligation]
		return complete || !strings.HasPrefix(s.Found, ": ")
	})
}
