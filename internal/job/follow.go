package job

import (
	"cmp"
	"fmt"
	"io"

	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/show/display"
)

// Followed is the result of validating a log.
type Followed display.Followed

// Text implements outcome.Result.
func (r Followed) Text(w io.Writer) error { return display.FollowedText(w, display.Followed(r)) }

// JSON implements outcome.Result.
func (r Followed) JSON(w io.Writer) error { return display.FollowedJSON(w, display.Followed(r)) }

// Outcome implements outcome.Result.
func (r Followed) Outcome() (o outcome.Outcome) {
	switch {
	case r.Answer == nil || r.Result == nil:
		return o
	case r.Undecided != "":
		o.Class, o.Reason = outcome.Incomplete, r.Undecided
	case r.Refusal != nil:
		o.Class, o.Reason = outcome.Safety, fmt.Sprintf("line %d is invalid", cmp.Or(r.First, r.Refusal).Line.Number)
	default:
		o.Class = outcome.Success
	}
	return OneCase(r.Name, o.Class, o.Reason, r.Text)
}
