package examrows

// This file recognizes the ways in which courses write a message.

import (
	"strings"

	"github.com/mcheck/mcheck/internal/exercise/rowtext"
)

const (
	numberForm = `(\d{1,9}(?:\.\d{1,9})?)`
	valueForm  = `['"]?([\pL\pN_]+|\?+)['"]?`
	crashWord  = `crash(?:es|ed)?`
	rebootWord = `(?:` + crashWord + `[-+/&]?)?(?:reboot|restart|recover)(?:s|ed)?`
)

var (
	prepareForm = rowtext.Pattern(`(?i)^p(?:repare)?_?\(?` + numberForm + `(?:[(,]` + valueForm + `)?\)?$`)
	// acceptForm has the value in one of two groups. The second is for a1X.
	acceptForm = rowtext.Pattern(`(?i)^a(?:ccept)?_?\(?` + numberForm +
		`(?:[v(,=:]` + valueForm + `|\?+|['"]?(\pL[\pL\pN_]*)['"]?)?\)?$`)
	// decidedForm matches dA, by which a proposer announces the result. The model has no such message.
	decidedForm = rowtext.Pattern(`^(d\d*v?\p{Lu}\w*|(?i:d|decided?)\(\w+\))$`)
	crashForm   = rowtext.Pattern(`(?i)^[(\[]?(` + crashWord + `|dead|dies)[)\]]?$`)
	rebootForm  = rowtext.Pattern(`(?i)^[(\[]?` + rebootWord + `[)\]]?$`)
	// failure matches a word and a following "(crash)", which rowtext takes for its argument.
	failure    = rowtext.Pattern(`(?i)^(.+)\((` + crashWord + `|` + rebootWord + `)\)$`)
	verb       = rowtext.Pattern(`(?i)^(p|prepare|a|accept)$`)
	numberWord = rowtext.Pattern(`^\d`)
	// spaced matches an accept that a value may follow after a space. After a1, an X may mark a crash instead.
	spaced = rowtext.Pattern(`(?i)^(a|accept)( \d+(\.\d+)?|\d+\.\d+)$`)
	// mention matches a message in prose, where P1 and A2 alone are more often a proposer and an acceptor.
	mention = rowtext.Pattern(`\b[pa]\d|\b[PA] ?\d+\.\d|\bA\d+[(=?\pL]|(?i:\b(prepare|accept|promise) ?\(?\d)|` +
		`\b[PApa]\(\d|^\s*\pL+\s+([PA]\d+[ ,]*){2,}$`)
)

var notation = rowtext.Notation{Example: example, Holds: holdsMessage, Begins: beginsWithEvent}

func holdsMessage(text string) bool { return mention().MatchString(text) }

func beginsWithEvent(text string) bool {
	words, _ := rowtext.Split(text, 0) // rowtext.Read rejects an open bracket
	events := eventsIn(words)
	return len(events) > 0 && isEvent(events[0])
}

func isEvent(text string) bool {
	return prepareForm().MatchString(text) || acceptForm().MatchString(text) ||
		crashForm().MatchString(text) || rebootForm().MatchString(text)
}

// eventsIn returns a text without spaces for each event of a row. It joins the words of "A 3.1 X".
func eventsIn(words []rowtext.Word) (events []string) {
	var texts []string
	for _, w := range words {
		text := strings.Trim(strings.Join(strings.Fields(w.Text), ""), "->|.…") // these only fill the row
		if m := failure().FindStringSubmatch(text); m != nil {
			texts = append(texts, m[1], m[2])
		} else if text != "" {
			texts = append(texts, text)
		}
	}
	isVerb := func(k int) bool {
		return k+1 < len(texts) && verb().MatchString(texts[k]) && numberWord().MatchString(texts[k+1])
	}
	for k := 0; k < len(texts); k++ {
		text := texts[k]
		if isVerb(k) {
			k++
			text += " " + texts[k]
		}
		if spaced().MatchString(text) && k+1 < len(texts) && !isVerb(k+1) && !isEvent(texts[k+1]) {
			k++
			text += "(" + texts[k] + ")"
		}
		events = append(events, strings.ReplaceAll(text, " ", ""))
	}
	return events
}
