package rowtext

// This file tells the names of nodes from headings.

import (
	"slices"
	"strconv"
	"strings"
)

const (
	headingWords = `exercise|question|problem|figure|fig|homework|hw|exam|quiz|example|ex|scenario|case|part|title|` +
		`note|remark|hint|answer|solution|result|output|expected|order|history|schedule|execution|diagram|` +
		`setup|timeline|trace|(?:in)?valid`
	nodeWords = `server|acceptor|client|process|processor|node|replica|peer|follower|leader|thread|transaction|site`
	// nodeForm matches S1, A, PA, P_2 and "Server 1".
	nodeForm = `(?i:(?:` + nodeWords + `)(?: ?[A-Z]?\d+| [A-Z])?)|[\p{Latin}\p{Greek}\p{Cyrillic}]{1,3}_?\d+|` +
		`\p{Lu}{1,2}|\pL_\pL`
)

var (
	headingName = Pattern(`(?i)^(` + headingWords + `)(\b|\d)`)
	nodeName    = Pattern(`^(` + nodeForm + `|\pL|\d+)'?$`)
	groupName   = Pattern(`(?i)^((` + nodeWords + `)e?s|events|messages|arrows|logs|operations)$`)
	questionTag = Pattern(`^Q\d+$`)
	// counter matches the end by which similar names differ.
	counter  = Pattern(`[ _]?\d+$|[ _]\pL$`)
	sentence = Pattern(`(?i)\b(the|is|are|at|of|to|and|in|with|for|what|which|can|does)\b|[?.]$`)
)

func isNode(name string) bool {
	return nodeName().MatchString(name) && !headingName().MatchString(name)
}

// IsHeading reports whether a text begins with a word such as "Exercise".
func IsHeading(text string) bool { return headingName().MatchString(strings.TrimSpace(text)) }

// Alike reports whether two names follow one pattern, as S1 and S2, A and B, or Alice and Bob do.
func Alike(a, b string) bool { return shape(a) == shape(b) }

var (
	wordOrName = Pattern(`[\pL\pN_]+`)
	numbered   = Pattern(`^\pL+\d+$`)
	// nameRange matches "s1..s3", "s1..3", "s1, ..., s3" and "A..C". Its groups are a stem and an end, twice.
	nameRange = Pattern(`(\pL*?)(\d{1,2}|\pL)[ ,]*(?:\.{2,3}|…)[ ,]*(\pL*?)(\d{1,2}|\pL)([^\pL\pN]|$)`)
)

// Mentions reports whether a text has one of the names, or a further numbered one like them, as s4 is like s1.
func Mentions(text string, names []string) bool {
	words := wordOrName().FindAllString(text, -1)
	spaced := " " + strings.ToLower(strings.Join(words, " ")) + " "
	return slices.ContainsFunc(names, func(name string) bool {
		if width(name) == 1 { // in the other case, it is more likely a word
			return slices.Contains(words, name)
		}
		further := func(word string) bool { return numbered().MatchString(word) && Alike(word, name) }
		return strings.Contains(spaced, " "+strings.ToLower(name)+" ") || slices.ContainsFunc(words, further)
	})
}

// Expand writes out the ranges of names in a text. It leaves one as it is if its ends are unlike, or descend.
func Expand(text string) string {
	return nameRange().ReplaceAllStringFunc(text, func(written string) string {
		m := nameRange().FindStringSubmatch(written)
		stem, first, otherStem, last, after := m[1], m[2], m[3], m[4], m[5]
		low, badLow := strconv.Atoi(first)
		high, badHigh := strconv.Atoi(last)
		name := func(k int) string { return stem + strconv.Itoa(k) }
		alike := badLow == nil && badHigh == nil && (otherStem == "" || strings.EqualFold(stem, otherStem))
		if badLow != nil && badHigh != nil && stem+otherStem == "" {
			const letters = 26
			low, high = int([]rune(first)[0]), int([]rune(last)[0])
			name, alike = func(k int) string { return string(rune(k)) }, high-low < letters
		}
		if !alike || low > high {
			return written
		}
		var names []string
		for k := low; k <= high; k++ {
			names = append(names, name(k))
		}
		return strings.Join(names, " ") + after
	})
}

func shape(name string) string {
	name = strings.TrimRight(name, "'")
	switch stem := counter().ReplaceAllString(name, ""); {
	case stem != name:
		return strings.ToLower(stem) + "#"
	case width(name) <= 2:
		return "letter"
	case strings.Contains(name, " "):
		return name
	}
	return "word"
}

// settleIdleRows keeps a row that holds no operation only if it is named like a row that has one.
func (r *reader) settleIdleRows() error {
	peers := r.peers()
	var kept []Line
	for _, l := range r.Lines {
		if l.Kind != Row || l.Cell || r.Holds(l.Whole) {
			kept = append(kept, l)
			continue
		}
		alike := slices.ContainsFunc(peers, func(peer string) bool { return Alike(peer, l.Name) })
		node, active := isNode(l.Name), r.Begins(l.Text)
		isProse := !active && sentence().MatchString(l.Text)
		empty := strings.TrimSpace(l.Text) == ""
		// A node without events may stand anywhere, but a heading does not end the rows.
		aboveRows := !slices.ContainsFunc(kept, func(k Line) bool { return k.Kind == Row && r.Begins(k.Text) })
		isTag := questionTag().MatchString(l.Name) || len(strings.Fields(l.Text)) > 2 && aboveRows // as in "HW1: ..."
		introduces := (isTag && !alike || groupName().MatchString(l.Name)) && !active
		// Any word is like Alice and Bob, so above their rows it may as well be a heading.
		doubtful := !node && (isProse || empty && aboveRows)
		switch {
		case introduces, !alike && !node && !active && (aboveRows || !empty):
			r.Remarks = append(r.Remarks, l)
		case alike && !doubtful, node && active:
			kept = append(kept, l)
		default:
			const text = "%.30q may be a heading, a remark or a node: begin a remark with #, " +
				"or name the node like the others, as in %q, with - if it is idle"
			if r.Message != "" && !empty {
				return l.Errorf(text+"; write a message as %q", l.Name, r.Example, r.Message)
			}
			return l.Errorf(text, l.Name, r.Example)
		}
	}
	r.Lines = kept
	return nil
}

// peers returns the names that set the pattern: those of the rows that take part, preferably the usual ones for nodes.
func (r *reader) peers() []string {
	var active, activeNodes, nodes []string
	for _, l := range r.Of(Row) {
		if isMessage := HasArrow(l.Text) && strings.HasPrefix(l.Name, "m"); isMessage { // such as "m1: a -> b"
			continue
		}
		begins := r.Begins(l.Text)
		if begins {
			active = append(active, l.Name)
		}
		if begins && isNode(l.Name) {
			activeNodes = append(activeNodes, l.Name)
		}
		if isNode(l.Name) && !questionTag().MatchString(l.Name) {
			nodes = append(nodes, l.Name)
		}
	}
	switch {
	case activeNodes != nil:
		return activeNodes
	case active != nil:
		return active
	}
	return nodes
}
