// Package input enforces limits on the size and nesting of input files, and checks their encodings and format
// versions.
package input

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/dustin/go-humanize"

	"github.com/mcheck/mcheck/internal/base/safe"
)

// MaxDepth is the deepest nesting of values in a history or a log. It is also the limit of encoding/json.
const MaxDepth = 10_000

// LimitError reports input that exceeds a limit.
type LimitError string

func (e LimitError) Error() string { return string(e) }

// IsLimit reports whether err is or wraps a LimitError.
func IsLimit(err error) bool {
	_, ok := errors.AsType[LimitError](err)
	return ok
}

// TooLarge returns the error for a part of the input, such as "line", that exceeds limit bytes.
func TooLarge(part string, limit int) error {
	size := strings.Replace(humanize.IBytes(uint64(limit)), ".0 ", " ", 1)
	return LimitError(fmt.Sprintf("%s exceeds the size limit of %s", part, size))
}

// TooDeep returns the error for values that are nested more than limit levels deep.
func TooDeep(limit int) error {
	return LimitError(fmt.Sprintf("values are nested more than %s levels deep", humanize.Comma(int64(limit))))
}

// Limits are the largest accepted sizes, in bytes.
type Limits struct{ File, Line int }

// Reader returns a reader that fails as soon as r exceeds a limit or ctx is done.
func (l Limits) Reader(ctx context.Context, r io.Reader) io.Reader {
	return &reader{ctx: ctx, source: r, limits: l, line: 1}
}

type reader struct {
	ctx    context.Context
	source io.Reader
	limits Limits
	total  int // bytes read so far
	line   int // number of the current line
	column int // bytes read of the current line
}

func (r *reader) Read(b []byte) (int, error) {
	if r.ctx.Err() != nil {
		return 0, context.Cause(r.ctx)
	}
	n, err := r.source.Read(b)
	if r.total += n; r.total > r.limits.File {
		return 0, TooLarge("file", r.limits.File)
	}
	for rest, ended := b[:n], true; ended; {
		var part []byte
		part, rest, ended = bytes.Cut(rest, []byte{'\n'})
		if r.column += len(part); r.column > r.limits.Line {
			return 0, TooLarge(fmt.Sprint("line ", r.line), r.limits.Line)
		}
		if ended {
			r.line, r.column = r.line+1, 0
		}
	}
	return n, err
}

// ReadAll reads all of r within the limits.
func (l Limits) ReadAll(ctx context.Context, r io.Reader) (string, error) {
	text, err := io.ReadAll(l.Reader(ctx, r))
	if err != nil {
		return "", err
	}
	return string(text), nil
}

// CheckDepth rejects JSON text whose arrays and objects are nested more than limit levels deep.
// It examines only the first array or object, and does not check syntax.
func CheckDepth(text string, limit int) error {
	depth, inString := 0, false
	for k := 0; k < len(text); k++ {
		switch c := text[k]; {
		case c == '\\':
			k++
		case c == '"':
			inString = !inString
		case inString:
		case c == '[' || c == '{':
			if depth++; depth > limit {
				return TooDeep(limit)
			}
		case c == ']' || c == '}':
			if depth--; depth == 0 {
				return nil
			}
		}
	}
	return nil
}

// FormatKey is the JSON key that holds the format version of a trace log or a recorded history.
const FormatKey = "mcheck_format"

// CheckVersion rejects a format version other than 1 to newest. The kind names the format, such as "map file".
func CheckVersion(kind, version string, newest int) error {
	switch n, err := strconv.Atoi(version); {
	case err != nil || n < 1:
		return fmt.Errorf("invalid %s format %q; expected %d", kind, Excerpt(version, 40), newest)
	case n > newest:
		return fmt.Errorf("%s format %d is newer than the supported format %d; upgrade mcheck", kind, n, newest)
	}
	return nil
}

// Excerpt returns untrusted text as one printable line. Text of more than about limit bytes loses its middle.
func Excerpt(text string, limit int) string {
	if len(text) <= limit {
		return safe.Line(text)
	}
	head, tail := limit/2, len(text)-limit/2
	for head > 0 && !utf8.RuneStart(text[head]) {
		head--
	}
	for tail < len(text) && !utf8.RuneStart(text[tail]) {
		tail++
	}
	return safe.Line(text[:head] + "..." + text[tail:])
}

// Printable wraps an error that may quote input, so that its text is one printable line of moderate length.
func Printable(err error) error {
	if err == nil {
		return nil
	}
	return printable{err}
}

type printable struct{ error }

func (e printable) Error() string { return Excerpt(e.error.Error(), 1000) }

func (e printable) Unwrap() error { return e.error }
