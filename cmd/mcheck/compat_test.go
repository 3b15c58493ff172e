package main

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/check/original"
)

const constantsFile = "testdata/constants.list"

var recordConstants = flag.String("record-constants", "", "add the constants of `RELEASE` to "+constantsFile)

// A stored file relies on the values of the constants that it omits. A copy has the constants of its release, and can
// be compared with its original only if all later ones are optional.
func TestReleasedConstants(t *testing.T) {
	content, err := os.ReadFile(constantsFile)
	check(t, err)
	text := string(content)
	if *recordConstants != "" {
		text += "# Release " + *recordConstants + "\n" + unrecordedConstants(text)
		check(t, os.WriteFile(constantsFile, []byte(text), 0o666))
	}
	for line := range strings.Lines(text) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		words := strings.Fields(line)
		kind, model, recorded := words[0], words[1], words[2:]
		k := slices.IndexFunc(program.Models, func(e catalog.Entry) bool { return e.Name == model })
		if k < 0 {
			t.Fatalf("the released model %s is gone", model)
		}
		e := &program.Models[k]
		if kind == "required" {
			if added := missingFrom(recorded, requiredConstants(e)); len(added) > 0 {
				t.Errorf("released copies of %s lack the constants %v: set Optional", model, added)
			}
		} else if lost := missingFrom(omittedFlags(e, strings.TrimPrefix(recorded[0], "--bug=")), recorded); len(lost) > 0 {
			t.Errorf("stored files of %s %s no longer get %v: set Preferred, and not Default", model, recorded[0], lost)
		}
	}
}

// unrecordedConstants returns the lines about today's models that the text of constantsFile lacks.
func unrecordedConstants(text string) (lines string) {
	for _, e := range program.Models {
		if start := "required " + e.Name + " "; !strings.Contains(text, "\n"+start) {
			lines += start + strings.Join(requiredConstants(&e), " ") + "\n"
		}
		for _, b := range slices.Concat([]catalog.Bug{{}}, e.Bugs) {
			line := "omitted " + e.Name + " " + strings.Join(omittedFlags(&e, b.Name), " ") + "\n"
			if !strings.Contains(text, line) {
				lines += line
			}
		}
	}
	return lines
}

func requiredConstants(e *catalog.Entry) (names []string) {
	for _, p := range e.Params {
		if !p.Optional {
			names = append(names, p.Name)
		}
	}
	return names
}

// missingFrom returns those of the wanted words that are not present.
func missingFrom(present, wanted []string) []string {
	return slices.DeleteFunc(slices.Clone(wanted), func(word string) bool { return slices.Contains(present, word) })
}

// omittedFlags spells out a bug, or none, and the constants that it selects. It returns nil for an unknown bug.
func omittedFlags(e *catalog.Entry, bug string) []string {
	constants, err := e.Constants(nil, bug)
	if err != nil {
		return nil
	}
	flags := []string{"--bug=" + bug}
	for _, p := range e.Params {
		flags = append(flags, fmt.Sprintf("--%s=%v", p.Name, p.Value(constants.Int(p.Name))))
	}
	return flags
}

// A copy has only the constants of its release. To verify its reports, mcheck must still build its original.
func TestOriginalOfCopyWithoutOptionalConstants(t *testing.T) {
	for _, e := range program.Models {
		old := catalog.Entry{Original: &e}
		old.Params = slices.DeleteFunc(slices.Clone(e.Params), func(p catalog.Param) bool { return p.Optional })
		c, err := old.Constants(nil, "")
		check(t, err)
		c, err = original.Constants(&old, c)
		check(t, err)
		if panicked := limit.Call(func() { _, err = e.New(c) }); panicked != nil || err != nil {
			t.Errorf("%s: panic %v, error %v", e.Name, panicked, err)
		}
	}
}
