package follow

import (
	"math"
	"regexp"
	"slices"
	"strconv"
)

var decimal = regexp.MustCompile(`^[+-]?\d+(?:\.\d*)?(?:[eE][+-]?\d{1,2})?$`)

// canonical returns the usual spelling of an integer, such as 1 for 1.0, 01 or 1e0. Other text is unchanged.
func canonical(text string) string {
	if !decimal.MatchString(text) {
		return text
	}
	f, err := strconv.ParseFloat(text, 64)
	if err != nil || f != math.Trunc(f) || math.Abs(f) >= 1<<53 {
		return text
	}
	return strconv.FormatInt(int64(f), 10)
}

// rebase converts the indexes of a Raft log that counts entries from 0 to those of the model, which counts from 1.
// Such a log has -1 as the index before the first entry, or an entry with a real term at index 0.
func (l *Log) rebase() {
	var negative, negativeCommit, entryAtZero, emptyAtZero bool
	for _, line := range l.Lines {
		for _, name := range []string{"prevLog", "lastLog"} {
			index, term := line.fact(name+"Index"), line.fact(name+"Term")
			negative = negative || index == "-1"
			if index == "0" && term != "" {
				empty := term == "0" || term == "-1"
				emptyAtZero, entryAtZero = emptyAtZero || empty, entryAtZero || !empty
			}
		}
		negativeCommit = negativeCommit || line.fact("leaderCommit") == "-1" || line.fact("commitIndex") == "-1"
	}
	l.ZeroBased = negative || (negativeCommit || entryAtZero) && !emptyAtZero
	for _, line := range l.Lines {
		for k, f := range line.Facts {
			n, err := strconv.Atoi(f.Value)
			isCommit := f.Name == "leaderCommit" || f.Name == "commitIndex"
			switch {
			case err != nil:
			case n == -1 && (f.Name == "prevLogTerm" || f.Name == "lastLogTerm"), n == -1 && isCommit:
				line.Facts[k].Value = "0"
			case !l.ZeroBased:
			case isCommit && !negativeCommit: // it may be an index or a count, so it is dropped
				line.Facts[k].Name = ""
			case isCommit, slices.Contains([]string{"prevLogIndex", "lastLogIndex", "index"}, f.Name):
				line.Facts[k].Value = strconv.Itoa(n + 1)
			}
		}
		line.Facts = slices.DeleteFunc(line.Facts, func(f Fact) bool { return f.Name == "" })
	}
}
