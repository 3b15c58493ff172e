package fork

// This file recognises the unedited files of copies that earlier releases wrote.

import (
	"crypto/sha256"
	_ "embed" // for releasedCopies
	"fmt"
	"io/fs"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/model/builtin"
)

// releasedCopies has a line "RELEASE MODEL DIGEST" for each model of each release.
//
//go:embed released.txt
var releasedCopies string

// oldestChecking is the oldest release whose copies may run new checks.
const oldestChecking = "aa94685f"

// copyHeader matches the comment with which every release begins a copy's main.go. It captures the copy's first name.
var copyHeader = regexp.MustCompile(`^// Command (\S+) checks an editable copy of mcheck's model `)

// RefuseOutdated returns an error if an adopted entry is a copy that is older than oldestChecking. Such a copy lacks
// properties and declarations on which today's verdicts rely, so it may only repeat what its release has found.
func RefuseOutdated(e *catalog.Entry) error {
	if e.Original == nil || !builtin.Is(e.Original) || !outdated(e) {
		return nil
	}
	return fmt.Errorf("%s is a copy from a release before %s, so it can only verify its reports and replay its traces; "+
		"to check it, run \"mcheck new NAME --from %s\", and repeat your edit in that new copy",
		e.Name, oldestChecking, e.Original.Name)
}

func outdated(e *catalog.Entry) bool {
	files := variant.Of(e)
	if files == nil { // the first copies kept no unedited files, but neither does a variant that was written by hand
		if e.Sources == nil {
			return false
		}
		main, _ := fs.ReadFile(e.Sources, "main.go") // a missing file has no header
		return copyHeader.Match(main)
	}
	header := copyHeader.FindStringSubmatch(files.Unedited["main.go"])
	if header == nil {
		return false
	}
	earlier, _, _ := strings.Cut(releasedCopies, "\n"+oldestChecking+" ")
	return strings.Contains(earlier, " "+e.Original.Name+" "+Digest(header[1], files.Unedited))
}

// Release returns a release that writes these files for a copy of the model with the given name, or "".
func Release(model, name string, unedited map[string]string) string {
	suffix := " " + model + " " + Digest(name, unedited)
	for line := range strings.Lines(releasedCopies) {
		if release, found := strings.CutSuffix(strings.TrimSpace(line), suffix); found {
			return release
		}
	}
	return ""
}

// Digest hashes those files of a copy whose changes are reported. It does not depend on the copy's name.
func Digest(name string, files map[string]string) string {
	named := regexp.MustCompile(`(\bName: +"|^// Command )` + regexp.QuoteMeta(name) + `("| checks)`)
	var all []byte
	for _, file := range slices.Sorted(maps.Keys(files)) {
		if PartOf(file) != "" {
			text := named.ReplaceAllString(files[file], "${1}NAME${2}")
			all = fmt.Appendf(all, "%s %d\n%s", file, len(text), text)
		}
	}
	return fmt.Sprintf("%x", sha256.Sum256(all))
}
