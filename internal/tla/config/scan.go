package config

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/mcheck/mcheck/internal/base/source"
)

// tokens splits a file into words, strings and symbols. The last token is empty.
func tokens(file *source.File) (all []Name, err error) {
	text := file.Text
	for at := 0; at < len(text); {
		rest := text[at:]
		r, n := utf8.DecodeRuneInString(rest)
		skip := false
		switch {
		case unicode.IsSpace(r):
			skip = true
		case strings.HasPrefix(rest, `\*`):
			if skip, n = true, strings.IndexAny(rest, "\r\n"); n < 0 {
				n = len(rest)
			}
		case strings.HasPrefix(rest, "(*"):
			if skip, n = true, commentLength(rest); n < 0 {
				return nil, source.Errorf(source.Pos{File: file, Start: at, End: at + 2}, "the comment has no closing *)")
			}
		case r == '"':
			if n = stringLength(rest); n < 0 {
				return nil, source.Errorf(source.Pos{File: file, Start: at, End: at + 1}, "the string has no closing quote")
			}
		case strings.HasPrefix(rest, "<-"):
			n = 2
		case isWord(rest), r == '-' && len(rest) > 1 && isDigit(rest[1]), r == '\\' && isWord(rest[1:]):
			for isWord(rest[n:]) {
				n++
			}
		case r != '=' && isSymbol(rest):
			for isSymbol(rest[n:]) {
				n++
			}
		}
		if !skip {
			all = append(all, Name{rest[:n], source.Pos{File: file, Start: at, End: at + n}})
		}
		at += n
	}
	end := len(strings.TrimRightFunc(text, unicode.IsSpace))
	return append(all, Name{At: source.Pos{File: file, Start: end, End: end}}), nil
}

func isDigit(c byte) bool { return '0' <= c && c <= '9' }

// isWord reports whether text starts with a character of an identifier or a number.
func isWord(text string) bool {
	if text == "" {
		return false
	}
	c := text[0]
	return c == '_' || isDigit(c) || 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z'
}

// isSymbol reports whether text starts with a character of an operator symbol, such as ++.
func isSymbol(text string) bool {
	return text != "" && strings.IndexByte(`+-*/|&%^#$@?:<>~\.=`, text[0]) >= 0 &&
		!strings.HasPrefix(text, "<-") && !strings.HasPrefix(text, `\*`)
}

// commentLength returns the length of the comment with which text starts, or -1. Comments nest.
func commentLength(text string) int {
	for at, depth := 0, 0; at < len(text); at++ {
		switch {
		case strings.HasPrefix(text[at:], "(*"):
			depth, at = depth+1, at+1
		case strings.HasPrefix(text[at:], "*)"):
			if depth, at = depth-1, at+1; depth == 0 {
				return at + 1
			}
		}
	}
	return -1
}

// stringLength returns the length of the string with which text starts, or -1.
func stringLength(text string) int {
	for at := 1; at < len(text) && text[at] != '\n'; at++ {
		switch text[at] {
		case '\\':
			at++
		case '"':
			return at + 1
		}
	}
	return -1
}
