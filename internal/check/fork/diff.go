package fork

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/check/variant"
)

// contextLines is the number of unchanged lines on each side of a change.
const contextLines = 2

var (
	// definition matches the first line of a Go declaration or a TLA+ definition.
	definition = regexp.MustCompile(`^(?:func (?:\([^)]*\) )?|type |var )(\w+)|^(\w+)(?:\(.*\))? *==`)
	// ofProof matches the modules and configurations that only a proof reads.
	ofProof = regexp.MustCompile(`(Proof|History|Convergence|Rules)\.(tla|cfg)$`)
)

// PartOf says what a file of a copy is for. It returns "" if its changes are not reported.
func PartOf(name string) variant.Part {
	switch {
	case strings.HasSuffix(name, "_test.go"), name == variant.ArgumentFile:
		return ""
	case path.Ext(name) == ".md", strings.HasPrefix(name, proofPrefix), ofProof.MatchString(name):
		return variant.Proof
	case name == "lemmas.go", name == "induction.go": // some models need a part of them for every check
		return variant.Proof
	case path.Dir(name) == variant.ModuleDir:
		return variant.Module
	}
	return variant.Rules
}

// changes compares two sets of files.
func changes(before, after map[string]string) (all []variant.Change) {
	names := slices.AppendSeq(slices.Collect(maps.Keys(before)), maps.Keys(after))
	slices.Sort(names)
	names = slices.Compact(names)
	for _, part := range []variant.Part{variant.Rules, variant.Module, variant.Proof} {
		for _, name := range names {
			if PartOf(name) != part || before[name] == after[name] {
				continue
			}
			for _, c := range group(align(linesOf(before[name]), linesOf(after[name]))) {
				c.Part, c.File = part, name
				if path.Ext(name) == ".md" {
					c.Within = ""
				}
				all = append(all, c)
			}
		}
	}
	return all
}

// sameCode reports whether the changes of the rules leave the tokens of every file as they are.
func sameCode(changed []variant.Change, before, after map[string]string) bool {
	return !slices.ContainsFunc(changed, func(c variant.Change) bool {
		return c.Part == variant.Rules && (!isCode(c.File) || tokensOf(before[c.File], nil) != tokensOf(after[c.File], nil))
	})
}

func linesOf(text string) (lines []string) {
	for line := range strings.Lines(text) {
		lines = append(lines, strings.TrimRight(line, " \t\n"))
	}
	return lines
}

// align marks each line as kept, removed or added, keeping a longest common subsequence.
func align(a, b []string) (marked []string) {
	common := make([][]int32, len(a)+1) // of a[i:] and b[j:]
	for i := range common {
		common[i] = make([]int32, len(b)+1)
	}
	for i := range slices.Backward(a) {
		for j := range slices.Backward(b) {
			common[i][j] = max(common[i+1][j], common[i][j+1])
			if a[i] == b[j] {
				common[i][j] = common[i+1][j+1] + 1
			}
		}
	}
	for i, j := 0, 0; i < len(a) || j < len(b); {
		switch {
		case i < len(a) && j < len(b) && a[i] == b[j]:
			marked = append(marked, " "+b[j])
			i++
			j++
		case j == len(b) || i < len(a) && common[i+1][j] >= common[i][j+1]:
			marked = append(marked, "-"+a[i])
			i++
		default:
			marked = append(marked, "+"+b[j])
			j++
		}
	}
	return marked
}

// group collects the changed lines with their context. Empty lines are not changes.
func group(marked []string) (all []variant.Change) {
	changed := func(line string) bool { return line[0] != ' ' && len(line) > 1 }
	number, within, open := 1, "", false
	for k, line := range marked {
		if m := definition.FindStringSubmatch(line[1:]); m != nil {
			within = m[1] + m[2]
		} else if len(line) == 1 && k > 0 && marked[k-1] == " }" {
			within = ""
		}
		near := slices.ContainsFunc(marked[max(0, k-contextLines):min(len(marked), k+contextLines+1)], changed)
		if near && !open {
			all = append(all, variant.Change{})
		}
		open = near
		if near {
			c := &all[len(all)-1]
			c.Lines = append(c.Lines, line)
			if changed(line) && c.Line == 0 {
				c.Line = number
			}
			if changed(line) && c.Within == "" {
				c.Within = within
			}
		}
		if line[0] != '-' {
			number++
		}
	}
	return all
}

// twins finds the unedited actions that have the name of an edited one.
func twins(changed []variant.Change, files map[string]string) (found []string) {
	for _, c := range changed {
		action := regexp.MustCompile(`(?m)^func \(c \*?\w*Config\) ` + c.Within + `\(\w+ \*.*\) bool {`)
		call := regexp.MustCompile(`c\.\w*Config\.` + c.Within + `\b`) // of the edited action, or of another twin
		for _, name := range slices.Sorted(maps.Keys(files)) {
			edited := slices.ContainsFunc(changed, func(o variant.Change) bool { return o.File == name && o.Within == c.Within })
			edited = edited || call.MatchString(files[name])
			twin := c.Within + " of " + name
			if c.Part == variant.Rules && !edited && action.MatchString(files[name]) && !slices.Contains(found, twin) {
				found = append(found, twin)
			}
		}
	}
	return found
}
