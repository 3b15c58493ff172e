package source

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/hbollon/go-edlib"
)

// Excerpt returns two lines, each with a final newline: the numbered source line on which the range starts, and carets
// under the range. A long line is shortened, and unprintable characters are replaced. It returns "" if there is no
// position.
func Excerpt(at Pos) string {
	if at.File == nil {
		return ""
	}
	const lead, width = 80, 110
	text := at.File.Text
	from, to := strings.LastIndexAny(text[:at.Start], "\r\n")+1, len(text)
	if i := strings.IndexAny(text[at.Start:], "\r\n"); i >= 0 {
		to = at.Start + i
	}
	before, rest := printable(text[from:at.Start]), printable(text[at.Start:to])
	if len(before) > lead {
		before = append([]rune("..."), before[len(before)-lead/2:]...)
	}
	carets := min(utf8.RuneCountInString(at.Text()), len(rest), width-len(before))
	if len(before)+len(rest) > width {
		rest = append(rest[:width-len(before)], []rune("...")...)
	}
	line, _ := at.LineColumn()
	number := fmt.Sprintf("%5d", line)
	return fmt.Sprintf("%s | %s%s\n%*s | %*s%s\n", number, string(before), string(rest),
		len(number), "", len(before), "", strings.Repeat("^", max(carets, 1)))
}

func printable(s string) []rune {
	out := []rune(s)
	for i, r := range out {
		if unicode.IsSpace(r) {
			out[i] = ' '
		} else if !unicode.IsPrint(r) {
			out[i] = utf8.RuneError
		}
	}
	return out
}

// Suggest returns "; did you mean X?" for the candidate that is closest to a misspelled name, or "" if none is close.
// The order of the candidates does not matter.
func Suggest(name string, candidates []string) string {
	const longest = 200
	best, least := "", min(len(name)/3, 3)+1
	for _, c := range candidates {
		if c == name || len(c) > longest || max(len(c)-len(name), len(name)-len(c)) > least {
			continue
		}
		d := edlib.OSADamerauLevenshteinDistance(strings.ToLower(name), strings.ToLower(c)) // a swap counts once
		if d < least || d == least && c < best {
			best, least = c, d
		}
	}
	if best == "" {
		return ""
	}
	return "; did you mean " + best + "?"
}
