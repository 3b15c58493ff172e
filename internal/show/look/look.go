// Package look has the colours and the fonts of our pages, light and dark.
package look

import _ "embed" // the style sheet

// CSS is the style sheet that each page begins with.
//
//go:embed look.css
var CSS string
