package cli

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"github.com/mcheck/mcheck/internal/base/safe"
)

// jsonOf returns a printer of v.
func jsonOf(v any) func(io.Writer) error { return func(w io.Writer) error { return writeJSON(w, v) } }

// writeJSON writes v as indented JSON. It also escapes the control characters that encoding/json leaves as they are.
func writeJSON(w io.Writer, v any) error {
	data, err := json.MarshalIndent(v, "", "  ")
	if err != nil {
		return err
	}
	var text strings.Builder
	for _, r := range string(data) {
		if r > '~' && safe.Line(string(r)) != string(r) {
			fmt.Fprintf(&text, `\u%04x`, r)
		} else {
			text.WriteRune(r)
		}
	}
	_, err = fmt.Fprintln(w, text.String())
	return err
}
