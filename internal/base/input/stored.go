package input

import (
	"bytes"
	"fmt"
	"io"
	"regexp"
	"strconv"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// The newest formats that this version reads and writes. Adding a field to a result does not change its version.
const (
	ResultFormat   = "mcheck result 1"
	EvidenceFormat = "mcheck evidence 13"
	ErrorFormat    = "mcheck error 1" // of a command on a TLA+ module that has no result
)

// Limits on JSON. Together with a limit on the file size they bound the memory that decoding takes.
const (
	MaxNesting = 100
	MaxValues  = 2_000_000
)

// UTF8 converts text that starts with a byte order mark, as Windows tools write it, to UTF-8 without one.
func UTF8(r io.Reader) io.Reader { return transform.NewReader(r, unicode.BOMOverride(transform.Nop)) }

// Decoded is UTF8 for a file that is already in memory.
func Decoded(file []byte) []byte {
	text, _ := io.ReadAll(UTF8(bytes.NewReader(file))) // the decoder replaces what is invalid, and does not fail
	return text
}

// CheckShape returns an error if a JSON text exceeds MaxNesting or MaxValues. It does not check the syntax.
func CheckShape(text []byte) error {
	depth, values, quoted := 0, 1, false
	for k := 0; k < len(text); k++ {
		switch c := text[k]; {
		case c == '"':
			quoted = !quoted
		case quoted:
			if c == '\\' {
				k++
			}
		case c == '[' || c == '{':
			depth++
			values++
		case c == ']' || c == '}':
			depth--
		case c == ',':
			values++
		}
		if depth > MaxNesting {
			return fmt.Errorf("the JSON is nested more than %d levels deep", MaxNesting)
		}
		if values > MaxValues {
			return fmt.Errorf("the JSON has more than %d million values", MaxValues/1_000_000)
		}
	}
	return nil
}

// NewerError reports a file whose format is newer than this version can read.
type NewerError struct{ Format, Supported string }

func (e *NewerError) Error() string {
	return fmt.Sprintf("format %q is newer than this version supports (%q); upgrade mcheck", e.Format, e.Supported)
}

var versioned = regexp.MustCompile(`^(mcheck [a-z]+) ([0-9]{1,9})$`)

// CheckFormat returns a *NewerError if format, the value of a file's "format" field, names a later version of one of
// the formats above. Files without the field predate it and are version 1.
func CheckFormat(format any) error {
	text, _ := format.(string)
	name, version := split(text)
	for _, supported := range []string{ResultFormat, EvidenceFormat} {
		if known, latest := split(supported); name == known && version > latest {
			return &NewerError{Format: text, Supported: supported}
		}
	}
	return nil
}

func split(format string) (name string, version int) {
	match := versioned.FindStringSubmatch(format)
	if match == nil {
		return "", 0
	}
	version, _ = strconv.Atoi(match[2]) // at most nine digits
	return match[1], version
}
