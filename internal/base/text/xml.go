package text

import "strings"

// EscapeXML makes text safe in XML and in an HTML-like label of Graphviz: expat accepts neither markup characters nor
// control characters nor invalid UTF-8.
func EscapeXML(text string) string {
	text = strings.Map(func(r rune) rune {
		if r < ' ' || r == 0xFFFE || r == 0xFFFF {
			return '\uFFFD'
		}
		return r
	}, strings.ToValidUTF8(text, "\uFFFD"))
	return strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;", `"`, "&quot;").Replace(text)
}
