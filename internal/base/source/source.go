// Package source holds the text of TLA+ modules and configurations, positions in them, and errors that point to a
// position.
package source

import (
	"fmt"
	"strings"
	"unicode/utf8"
)

// File is a module or a configuration.
type File struct {
	Name string // as shown in messages
	Text string
}

// Pos is a range of bytes in a file. The zero value is no position.
type Pos struct {
	File       *File
	Start, End int
}

// Text returns the source text of the range.
func (p Pos) Text() string {
	if p.File == nil {
		return ""
	}
	return p.File.Text[p.Start:p.End]
}

// LineColumn returns the line and the column, in characters, at which the range starts. Both count from 1.
func (p Pos) LineColumn() (line, column int) {
	if p.File == nil {
		return 0, 0
	}
	before := p.File.Text[:p.Start]
	line = 1 + strings.Count(before, "\n") + strings.Count(before, "\r") - strings.Count(before, "\r\n")
	return line, 1 + utf8.RuneCountInString(before[strings.LastIndexAny(before, "\r\n")+1:])
}

// String returns file:line:column, or "" if there is no position.
func (p Pos) String() string {
	if p.File == nil {
		return ""
	}
	line, column := p.LineColumn()
	return fmt.Sprintf("%s:%d:%d", p.File.Name, line, column)
}

// Error is a fault in a module or a configuration.
type Error struct {
	Pos     Pos
	Message string
	// Unsupported reports that the input is valid TLA+ that mcheck does not implement.
	Unsupported bool
	// MissingModule reports that a module was not found.
	MissingModule bool
	// Semantic reports a fault in the names or levels of a module that could be parsed.
	Semantic bool
}

// Error returns one line: the position and the message.
func (e *Error) Error() string {
	if e.Pos.File == nil {
		return e.Message
	}
	return e.Pos.String() + ": " + e.Message
}

// Errorf returns an error at a position.
func Errorf(at Pos, format string, args ...any) *Error {
	return &Error{Pos: at, Message: fmt.Sprintf(format, args...)}
}

// Unsupported returns the error that refuses a construct, which what names.
func Unsupported(at Pos, what string) *Error {
	return &Error{Pos: at, Message: what + " is not supported", Unsupported: true}
}

// Catch turns a panic with an *Error into the error result of the function that defers it.
func Catch(err *error) {
	switch r := recover().(type) {
	case nil:
	case *Error:
		*err = r
	default:
		panic(r)
	}
}
