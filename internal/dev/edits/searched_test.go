package edits

func needsUpdate(property string) []string {
	return []string{"the property " + property + " needs an update", "--property " + property}
}

// searchedVerdicts has the edits of testdata/searched.json, whose verdicts must say no more than was searched.
var searchedVerdicts = map[string][]command{
	// The models with crashes have their own list of actions, and one of them would refute this edit.
	"ask-coordinator": {
		{"", 3, []string{"INCOMPLETE", "RMAskTM: add it in Model (recovery_model.go)"}, "1 false suspicion"},
		{"report" + short, 3, []string{"the edit is missing from the model"}, "1 false suspicion"},
		{"verify DIR", 0, []string{"VERIFIED"}, ""},
	},
	// The run that does harm is too long for the check, but a lemma is false much sooner.
	"last-term-commit": {
		{"", 0, []string{"but the proof needs repair, since CommitsOwnTerm is false"}, ""},
		{"report" + short, 0, []string{"No, it needs repair", "CommitsOwnTerm"}, ""},
		{"verify DIR", 0, []string{"VERIFIED"}, ""},
	},

	// These two break TypeOK, and no guarantee. In the second, a candidate can keep a server from its second timeout.
	"blank-entry":   {{"", 3, needsUpdate("TypeOK"), "VIOLATED"}},
	"pre-candidate": {{"", 13, append(needsUpdate("TypeOK"), hangs), "VIOLATED: TypeOK"}},

	// These two are correct, and change no step at the default size.
	"median-commit": {{"", 0, []string{"HOLDS", "the edit takes effect with --nodes"}, "Refactored"}},
	"prefer-commit": {{"", 0, []string{"HOLDS"}, ""}, {liveness, 0, []string{"HOLDS"}, "Refactored"}},

	// These two hang after some split votes, which the search for progress cannot count.
	"no-third-term": {{"", 3, []string{"INCOMPLETE: progress is undecided", "--liveness=false"}, "Refactored"}},
	"no-fifth-term": {{"", 3, []string{"INCOMPLETE: progress is undecided"}, ""}}, // it claims to be Refactored

	"vote-counter": {{"", 12, []string{"VIOLATED: ElectionSafety"}, "only 0 of"}},
}
