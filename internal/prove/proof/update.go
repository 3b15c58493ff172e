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
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/prove/induct"
)

// The phrases of a NEEDS paragraph.
const (
	needsNothing  = "no lemma"
	needsItself   = "no lemma but the one being preserved"
	needsUnknown  = "not known for an instance of this size"
	needsPerhaps  = "; perhaps others"
	needsPreserve = " to preserve "
)

// needs returns the text of the NEEDS paragraph of an obligation that holds by induction, a clause per line.
func needs(r *induct.Result, o catalog.Obligation) string {
	if !r.Supported {
		return needsUnknown + "."
	}
	var parts []string
	preserved := map[string][]string{} // by part
	none, perhaps := needsNothing, ""
	if limited(r) { // a lemma that all derived states satisfy is never found to be needed
		perhaps = needsPerhaps
	}
	// An invariant may also be a lemma. The step is then about the implication.
	implication := o.Action == "" && slices.Contains(implied(r), o.Property)
	for _, row := range r.Obligations {
		if !covers(o, row) || implication && row.Kind != induct.ImpliedRow {
			continue
		}
		var names []string
		for _, cell := range obligationsOf(row, r.Actions, o.Action) {
			if !cell.Exact && cell != row.Initial {
				perhaps = needsPerhaps
			}
			if len(cell.Support) > 0 {
				none = needsItself
			}
			for _, name := range cell.Others {
				if quoted := "`" + name + "`"; !slices.Contains(names, quoted) {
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
		if o.Property == catalog.Inv && !implication {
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

// refresh compares the NEEDS paragraphs and the list of lemmas with what was found, and records the differences.
func (c *checker) refresh(r *Result) {
	d := c.document
	switch stored := d.lemmas(); {
	case stored == nil && bytes.Contains(d.source, []byte(lemmasBegin)):
		r.Defects = append(r.Defects, "the list of lemmas does not end with "+lemmasEnd)
	case stored != nil && c.invariant != nil:
		found := lemmaList(c.invariant.Lemmas)
		if says := oneLine(stored.list); says != oneLine(found) {
			r.Stale = append(r.Stale, Stale{Step: "the lemmas", Obligation: catalog.Inv, Says: says, Found: oneLine(found)})
		}
		if stored.checksum != checksum(found) || stored.checksum != checksum(stored.list) {
			r.edits, r.edited = append(r.edits, edit{stored.begin, stored.end, framed(found)}), stored.lostBy(found)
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
	if err := r.authorsText(); err != nil {
		return nil, err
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
