package story

// This file restates a pasted situation without its prose, for commands and captions.

import "github.com/mcheck/mcheck/catalog"

// plainForms is written only while packages are initialized.
var plainForms = map[*catalog.Notation]func(string) string{}

// WithPlainForm declares how a value of n is rewritten as one line with the same meaning, and returns n.
func WithPlainForm(plain func(string) string, n *catalog.Notation) *catalog.Notation {
	plainForms[n] = plain
	return n
}

// Plain returns a question whose situation is in its plain form. It returns nil for nil.
func Plain(a *catalog.Asked) *catalog.Asked {
	if a == nil || a.Question.Situation == "" || plainForms[a.Base.Questions.Notation] == nil {
		return a
	}
	plain := *a
	plain.Question.Situation = plainForms[a.Base.Questions.Notation](a.Question.Situation)
	return &plain
}

// Words describes the situation s of a question, without saying which lines were prose.
func Words(a *catalog.Asked, s *catalog.Situation) string {
	q := Plain(a).Question
	if q.Situation == a.Question.Situation {
		return s.Words
	}
	plain, err := a.Base.Questions.Notation.Read(q.Situation, s.Constants, q.Assumes())
	if err != nil {
		return s.Words
	}
	return plain.Words
}
