package report

import (
	"slices"
	"testing"
)

func TestListingOmitsWhatOnlyPresentsTheModel(t *testing.T) {
	const source = `package main

// model is kept.
func model() Model {
	return Model{
		Init: start,
		Induction: lemmas(clients),
		Sentences: Sentences{ // for traces
			"Ask": "asks",
		},
		Name: "lock", Induction: shared,
	}
}

func main() {}
`
	want := []string{"// model is kept.\nfunc model() Model {\n\treturn Model{\n\t\tInit: start,\n" +
		"\t\tName: \"lock\", Induction: shared,\n\t}\n}"}
	if got := declarations(source); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
