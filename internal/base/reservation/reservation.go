// Package reservation defines the reasons why a verdict may not be the answer to the request that it was given for.
//
// A reservation is recorded in the result by the code that decides it. The headline, JSON, JUnit and all other formats
// print that list, and none derives a reservation of its own. What is true of every check, such as that bounds exist,
// is not a reservation: a correct model that is used as documented has none.
//
// Each kind has a [Class], from which the verdict and the exit status follow.
package reservation

import (
	"slices"
	"strings"
)

// Kind identifies a reservation for programs. Its values appear in JSON, so they never change.
type Kind string

// Reservation is a reason why a verdict may not be the answer to the request.
type Reservation struct {
	Kind Kind `json:"kind"`
	// Text is a clause for the headline. Its wording may change.
	Text string `json:"text"`
	// Advice says what the user can do about it. It may be empty.
	Advice string `json:"advice,omitempty"`
	// Undecided names the properties that the verdict does not decide, although the search has not seen them violated.
	Undecided []string `json:"undecided,omitempty"`
	// Waived reports that the request expects this reservation, as a sweep expects sizes that hide a bug. It then only
	// states the scope.
	Waived bool `json:"-"`
}

// List has the reservations of one verdict, in the order in which the headline gives them.
type List []Reservation

// With returns the list with x at its end, unless the list has the same reservation already. It does not modify l,
// which copies of a result may share.
func (l List) With(x Reservation) List {
	same := func(other Reservation) bool { return other.Kind == x.Kind && other.Text == x.Text }
	if slices.ContainsFunc(l, same) {
		return l
	}
	return append(slices.Clip(l), x)
}

// Without returns the reservations that have none of the kinds. It does not modify l.
func (l List) Without(kinds ...Kind) (kept List) {
	for _, x := range l {
		if !slices.Contains(kinds, x.Kind) {
			kept = append(kept, x)
		}
	}
	return kept
}

// Has reports whether a reservation has the kind.
func (l List) Has(kind Kind) bool {
	return slices.ContainsFunc(l, func(x Reservation) bool { return x.Kind == kind })
}

// Texts returns the clause of each reservation.
func (l List) Texts() (texts []string) {
	for _, x := range l {
		texts = append(texts, x.Text)
	}
	return texts
}

// Clauses joins the texts of the reservations.
func (l List) Clauses() string { return strings.Join(l.Texts(), ", and ") }

// Undecided returns the clause of the first reservation that leaves a property undecided, if there is one.
func (l List) Undecided(property string) (why string, undecided bool) {
	for _, x := range l {
		if slices.Contains(x.Undecided, property) {
			return x.Text, true
		}
	}
	return "", false
}
