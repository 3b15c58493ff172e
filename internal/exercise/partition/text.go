package partition

// This file recognizes the ways in which a partition is written. Package rowtext has removed labels and comments.

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/exercise/rowtext"
)

const network = `(?i)^(?:(?:the )?network )?`

var (
	divider = rowtext.Pattern(`(?i)\|+|[/;]|\s(?:vs\.?|from)\s|[})\]]\s*(?:,|and)?\s*[{(\[]`)
	// member also matches the dots of a range that has not been expanded, so that they are rejected.
	member = rowtext.Pattern(`(?i)(?:leader of|proposer(?: of)?) (\d+(?:\.\d+)?)|[^\s,.{}()\[\]'"]+|\.{2,}`)
	// shortName matches the names that are not words, and so are not a part of a title.
	shortName = rowtext.Pattern(`(?i)^(\pL\d*|\pL+ ?\d+|TM|others|rest|` + Proposer + `.*)$`)
	cutLine   = rowtext.Pattern(network + `(?:partition|splits?)\b(?: into)? ?:? ?(.*)$`)
	healLine  = rowtext.Pattern(network + `(?:(?:the )?partition )?heal(?:s|ed)?(?: (?:the )?(?:partition|network))?` +
		`[^\pL\pN?]*$`)
	mention = rowtext.Pattern(`(?i)\b(partition|heal(s|ed|ing)?\b|reconnect|disconnect|rejoin|isolate|split)`)
)

// Proposer begins the name of the proposer of a ballot.
const Proposer = "leader of "

func isRest(name string) bool {
	return strings.EqualFold(name, "others") || strings.EqualFold(name, "rest")
}

// split returns the names on each side.
func split(text string) (sides [][]string) {
	text = oneWayArrow().ReplaceAllString(twoWayArrow().ReplaceAllString(rowtext.Plain(text), " "), " ")
	for _, side := range divider().Split(rowtext.Expand(text), -1) {
		var names []string
		for _, m := range member().FindAllStringSubmatch(side, -1) {
			if m[1] != "" {
				names = append(names, Proposer+m[1])
			} else if m[0] != "and" && m[0] != "the" {
				names = append(names, m[0])
			}
		}
		sides = append(sides, names)
	}
	return sides
}

// sidesIn returns the sides of a line that cuts the network, or "". Titles have slashes and "from" too, as in
// "Partition: a leader from the minority", so these divide sides only between names.
func sidesIn(line string) string {
	m := cutLine().FindStringSubmatch(line)
	if m == nil {
		return ""
	}
	sides := split(m[1])
	names := slices.Concat(sides...)
	isWord := func(name string) bool { return !shortName().MatchString(name) }
	beginsWithName := len(names) > 0 && !isWord(names[0]) && len([]rune(names[0])) > 1 // a letter may be an article
	dividesNames := len(sides) > 1 && (beginsWithName || !slices.ContainsFunc(names, isWord))
	linksNames := hasArrow(m[1]) && len(names) > 1 && !slices.ContainsFunc(names, isWord)
	if dividesNames || linksNames || strings.ContainsAny(m[1], "|{") {
		return m[1]
	}
	return ""
}

// IsChange reports whether a line cuts or heals the network. It is the Directs of a story's notation.
func IsChange(line string) bool { return healLine().MatchString(line) || sidesIn(line) != "" }

// Change is a line of a story that begins or heals a partition.
type Change struct {
	Line int    // 0 for the flag, which follows the story
	Text string // the sides; empty for a healing

	strict   bool // a text with two readings is an error; a stored question keeps the reading that it had
	ownNames bool // nothing else in the question names the nodes, so the text may
}

// Precedes reports whether the change comes before a line.
func (c Change) Precedes(line rowtext.Line) bool { return c.Line > 0 && c.Line < line.Number }

// Names returns the nodes that the change names.
func (c Change) Names() []string { return slices.DeleteFunc(slices.Concat(split(c.Text)...), isRest) }

// HasRest reports whether a side has a word such as "others".
func (c Change) HasRest() bool { return slices.ContainsFunc(slices.Concat(split(c.Text)...), isRest) }

// Read returns the network after the change. An error says where that is written.
func (c Change) Read(nodes, roaming []string) (p Partition, err error) {
	if c.Text == "" {
		return p, nil
	}
	text, meant := c.Text, map[string]string(nil)
	if c.ownNames {
		if text, meant, err = c.inModelNames(nodes); err != nil {
			return p, c.Locate(err)
		}
	}
	if p, err = Read(text, nodes, roaming); err == nil && c.strict && p.Partial() {
		err = p.links.checkArrows()
	}
	p.Legend, p.meant = legendOf(meant), meant
	return p, c.Locate(err)
}

// Locate adds to an error where the change is written. It returns nil for nil.
func (c Change) Locate(err error) error {
	switch {
	case err == nil:
		return nil
	case c.Line == 0:
		return fmt.Errorf("--partition: %w", err)
	}
	return fmt.Errorf("line %d: %w", c.Line, err)
}

// Changes returns those of a question: the ones in its story, and then that of its flag.
func Changes(q asking.Question) (all []Change) {
	for _, l := range rowtext.Directives(q.Story, IsChange) {
		all = append(all, Change{Line: l.Number, Text: sidesIn(l.Text), strict: q.Method >= asking.Literal})
	}
	if q.Partition != "" {
		all = append(all, Flag(q))
	}
	return all
}

// Flag returns the change that --partition gives.
func Flag(q asking.Question) Change {
	isNew := q.Method >= asking.Literal
	return Change{Text: q.Partition, strict: isNew, ownNames: isNew && q.Story == "" && q.Situation == ""}
}

// In reports whether a question has a partition, in its flag or in its story.
func In(q asking.Question) bool { return Changes(q) != nil }

const forms = `expected "partition a b | c" or "heal"`

// Check rejects a healing without a partition, and prose that may mean a further change.
func Check(changes []Change, sheet *rowtext.Sheet) error {
	for k, c := range changes {
		if c.Text == "" && (k == 0 || changes[k-1].Text == "") {
			return fmt.Errorf(`line %d: nothing to heal; expected an earlier line such as "partition a b | c"`, c.Line)
		}
	}
	for _, l := range sheet.Remarks {
		follows := changes != nil && !l.IsTitle
		if follows && !l.Comment && mention().MatchString(l.Whole) {
			return l.Errorf("cannot read %.50q: %s; %s", strings.TrimSpace(l.Whole), forms, rowtext.Advice)
		}
	}
	return nil
}

// CheckSides rejects prose that lists the sides of a partition in a form that IsChange does not know, even as the
// title. The names of the story's nodes tell it from other prose.
func CheckSides(sheet *rowtext.Sheet, nodes []string) error {
	isOther := func(name string) bool { return !isRest(name) && !rowtext.Mentions(name, nodes) }
	for _, l := range sheet.Remarks {
		text, listsNodes := strings.Join(strings.Fields(l.Whole), " "), false
		if m := cutLine().FindStringSubmatch(text); m != nil && len([]rune(m[1])) > 1 { // "Partition A" is a title
			listsNodes = !slices.ContainsFunc(slices.Concat(split(m[1])...), isOther)
		}
		hasSides := l.Framed || strings.Contains(text, "|") || strings.Count(text, "{") > 1
		if !l.Comment && (listsNodes || hasSides) && rowtext.Mentions(text, nodes) {
			return l.Errorf("cannot read the sides of a partition here: %s; %s", forms, rowtext.Advice)
		}
	}
	return nil
}
