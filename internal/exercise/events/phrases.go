package events

// This file reads events that are written in several words.

import (
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/exercise/rowtext"
)

const anyVerb = `(?i)\b(` + sendVerbs + `|` + recvVerbs + `)`

var (
	localEvent = rowtext.Pattern(`(?i)\b(?:(?:local|internal) +)?event +(\w)`)
	// These have the groups: a verb, a message, and the other process, which may be empty.
	addressed = []func() *regexp.Regexp{
		rowtext.Pattern(anyVerb + ` *\( *(\w+) *(?:->|→|←|,| to | from ) *(\w+) *\)`),
		rowtext.Pattern(anyVerb + ` +(m\d+)\b(?: +\((?:to|from) +(\w+)\)| +(?:to|from) +(\w+))?`),
	}
	// labelled has the groups: the name of an event, and what it does, as in "b (send m1)".
	labelled = rowtext.Pattern(`^(` + namePattern + `)\((.+\))\)$`)
	nextRow  = rowtext.Pattern(`; *(\w+) *:`)
	phrase   = rowtext.Pattern(`(^|,) *(\pL{4,} +[^\s,(][^,]*|[^\s,][^,]* \pL{4,} *)(,|$)`)
)

// shortened rewrites "local event a" as "a", and "send m1 to P2" as "send(m1)".
func shortened(text string) string {
	for _, form := range addressed {
		text = form().ReplaceAllString(text, "$1($2)")
	}
	return localEvent().ReplaceAllString(text, "$1")
}

// partsOf returns the label of an event, and the groups of its transfer or nil.
func partsOf(word string) (label string, groups []string) {
	if m := labelled().FindStringSubmatch(word); m != nil && transfer().MatchString(m[2]) {
		return m[1], transfer().FindStringSubmatch(m[2])
	}
	return word, transfer().FindStringSubmatch(word)
}

func isTransfer(word string) bool {
	_, groups := partsOf(word)
	return groups != nil
}

// checkPhrases rejects a row in which commas separate the events, and one of them has several words.
func checkPhrases(l rowtext.Line) error {
	text := shortened(l.Text)
	if m := phrase().FindStringSubmatch(text); m != nil && strings.Contains(text, ",") {
		return l.Errorf(`%.40q may be one event or several: expected one word for each, as in "P1: a, send(m)"`,
			l.Typed(m[2]))
	}
	return nil
}

// checkPeers rejects "send m1 to P2" if m1 does not pass between that process and the row's.
func (r *reader) checkPeers(p Process) error {
	for _, form := range addressed {
		for _, m := range form().FindAllStringSubmatch(p.Line.Text, -1) {
			k, peer := rowtext.Find(r.messageNames(), m[2]), strings.Join(m[3:], "")
			if k < 0 || peer == "" || r.d.Messages[k].To == nil {
				continue
			}
			atPeer := func(event int) bool { return strings.EqualFold(r.d.Processes[r.d.Events[event].Process].Name, peer) }
			if message := r.d.Messages[k]; !atPeer(message.From) && !slices.ContainsFunc(message.To, atPeer) {
				return p.Line.Errorf("%s neither sends nor receives %s: expected send(%[2]s) or recv(%[2]s) in its row", peer, m[2])
			}
		}
	}
	return nil
}

// regrouped turns a line such as "P1: a; P2: b; P1: c" into a row for each process.
func regrouped(lines []rowtext.Line) (all []rowtext.Line) {
	for _, l := range lines {
		names := nextRow().FindAllStringSubmatch(l.Text, -1)
		if l.Kind != rowtext.Row || names == nil || rowtext.HasArrow(shortened(l.Text)) {
			all = append(all, l)
			continue
		}
		first := len(all)
		for k, text := range nextRow().Split(strings.TrimSuffix(l.Text, "."), -1) {
			if k > 0 {
				l.Name = names[k-1][1]
			}
			if at := slices.IndexFunc(all[first:], func(row rowtext.Line) bool { return row.Name == l.Name }); at >= 0 {
				all[first+at].Text += " ; " + text
			} else {
				l.Text = text
				all = append(all, l)
			}
		}
	}
	return all
}
