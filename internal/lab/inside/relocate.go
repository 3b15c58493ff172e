package inside

import (
	"fmt"
	"os"
	"strconv"
	"strings"
)

// An Excerpt is the code around a line at which a plan stalls a goroutine, as it was when the plan was made.
type Excerpt struct {
	Site  string   // as in the plan: import path, file name and line
	File  string   // the path of the file
	Line  int      // the line in Site
	First int      // the line of Lines[0]
	Lines []string // without indentation
}

// Relocate returns a plan, which is JSON, with its stalls at the lines to which edits have moved them. A stall whose
// line is gone stays where it was. A wrong guess does no harm, because correct code tolerates a stall anywhere.
func Relocate(plan string, excerpts ...Excerpt) string {
	var moves []string
	for _, e := range excerpts {
		source, err := os.ReadFile(e.File)
		if err != nil {
			continue
		}
		file := strings.TrimSuffix(e.Site, strconv.Itoa(e.Line))
		moves = append(moves, `"`+e.Site+`"`, fmt.Sprintf(`"%s%d"`, file, e.find(strings.Split(string(source), "\n"))))
	}
	return strings.NewReplacer(moves...).Replace(plan)
}

// find returns the number of the line that has the text of e.Line and the most similar surroundings. Of several, it
// returns the one that has moved least.
func (e Excerpt) find(lines []string) int {
	best, most, at := e.Line, -1, e.Line-e.First
	distance := func(line int) int { return max(line-e.Line, e.Line-line) }
	for i, text := range lines {
		if strings.TrimSpace(text) != e.Lines[at] {
			continue
		}
		// The windows are twice as long as the old ones, so that there is room for inserted lines.
		score := common(e.Lines[:at], lines[max(0, i-2*at):i]) +
			common(e.Lines[at+1:], lines[i+1:min(len(lines), i+1+2*(len(e.Lines)-at-1))])
		for j, old := range e.Lines {
			if k := i + j - at; k >= 0 && k < len(lines) && strings.TrimSpace(lines[k]) == old {
				score++
			}
		}
		if score > most || score == most && distance(i+1) < distance(best) {
			best, most = i+1, score
		}
	}
	return best
}

// common returns the length of the longest common subsequence of old and lines, whose indentation is ignored.
func common(old, lines []string) int {
	row := make([]int, len(old)+1)
	for _, line := range lines {
		diagonal := 0
		for j, text := range old {
			if text == strings.TrimSpace(line) {
				diagonal++
			}
			diagonal, row[j+1] = row[j+1], max(diagonal, row[j], row[j+1])
		}
	}
	return row[len(old)]
}
