package text

import "strings"

// Graphviz expands or drops sequences such as \N and \E in every kind of label, and prints a doubled backslash as one.
var (
	dotBackslashes = strings.NewReplacer(`\`, `\\`)
	dotQuotes      = strings.NewReplacer(`"`, `\"`, "&", "&amp;")
)

// EscapeDOTMarkup escapes a line of text for an HTML-like label of Graphviz.
func EscapeDOTMarkup(line string) string { return EscapeXML(dotBackslashes.Replace(line)) }

// EscapeDOTString escapes a line of text for a label of Graphviz that stands between double quotes.
func EscapeDOTString(line string) string { return dotQuotes.Replace(dotBackslashes.Replace(line)) }
