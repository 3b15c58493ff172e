package repair

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/tla/syntax"
)

var identifier = regexp.MustCompile(`^\w+$`)

// Validate returns an error unless a stored repair only defines lemmas. Other text, such as an ASSUME, would change the
// module that is proved.
func Validate(r allsizes.Repair) error {
	if len(r.Lemmas) == 0 {
		return errors.New("a repair has no lemmas")
	}
	for _, l := range r.Found {
		definition := l.Name + " == " + l.Formula
		m, err := syntax.Parse(&source.File{Name: "M.tla", Text: "---- MODULE M ----\n" + definition + "\n====\n"})
		endsModule := strings.Contains(definition, "====")
		if err != nil || endsModule || len(m.Units) != 1 || !identifier.MatchString(l.Name) {
			return fmt.Errorf("a repair's lemma is not one TLA+ definition: %q", l.Name)
		}
	}
	return nil
}
