package display

// This file presents the flags --reach and --invariant of a TLA+ module as a question.

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
)

// WithModuleQuestion returns the run of a module as the answer to its flags, for a reader. The generated definitions
// get the names that they have in a Go model, so the returned result is not for evidence or JSON. A run that checks
// more than an answer could tell, or only invariants that the module names, gets these names but no question.
func WithModuleQuestion(run Run) Run {
	if run.entry == nil || tlafiles.Of(run.entry) == nil || run.Result == nil || run.posed != nil {
		return run
	}
	files := tlafiles.Of(run.entry)
	q := asking.Question{Reach: files.Asked.Reach, Invariants: files.Asked.Invariants}
	names := askedNames(files, q)
	expression := slices.ContainsFunc(q.Invariants, func(text string) bool { return names[strings.TrimSpace(text)] == "" })
	if len(q.Reach) == 0 && !expression {
		return run
	}
	answered := len(files.Asked.Properties) == 0 && names.answeredBy(run.Result)
	run.Result = names.apply(run.Result)
	for _, v := range run.Result.Violations {
		// Its message points to a generated line, which is not in the user's file.
		if k := slices.Index(q.Properties()[len(q.Reach):], v.Property); k >= 0 {
			v.Message = strings.TrimSpace(q.Invariants[k]) + " is false"
		}
	}
	if !answered {
		return run
	}
	run.posed = &Posed{Question: q}
	for _, c := range run.Result.Ledger.Constraints {
		run.posed.constraints = append(run.posed.constraints, constraintText(files, c.Name))
	}
	return run
}

// withAskedName is WithModuleQuestion for one behaviour of a module, if its flags are not at hand.
func withAskedName(v *explorer.Behaviour) *explorer.Behaviour {
	for stem, name := range map[string]string{tlafiles.GoalStem: asking.Goal, tlafiles.InvariantStem: asking.Invariant} {
		number, generated := strings.CutPrefix(v.Property, stem)
		if !generated {
			continue
		}
		own := *v
		own.Property, own.Asked = name, true
		if number != "1" {
			own.Property += " " + number
		}
		return &own
	}
	return v
}

// ShownName returns what a reader calls a property. Only the definitions that a module's flags generate are renamed.
func ShownName(e *catalog.Entry, property string) string {
	files := tlafiles.Of(e)
	if files == nil {
		return property
	}
	names := askedNames(files, asking.Question{Reach: files.Asked.Reach, Invariants: files.Asked.Invariants})
	return cmp.Or(names[property], property)
}

// renaming has, by the name of a property that a flag asks for, the name to show.
type renaming map[string]string

func askedNames(files *tlafiles.Files, q asking.Question) renaming {
	names, shown := renaming{}, q.Properties()
	add := func(stem string, texts, shown []string) {
		for k, text := range texts {
			generated := stem + strconv.Itoa(k+1)
			if _, ok := files.Places[generated]; ok {
				names[generated] = shown[k]
			} else {
				names[strings.TrimSpace(text)] = strings.TrimSpace(text)
			}
		}
	}
	add(tlafiles.GoalStem, q.Reach, shown)
	add(tlafiles.InvariantStem, q.Invariants, shown[len(q.Reach):])
	return names
}

// constraintText returns the expression of a flag's constraint, or else the name.
func constraintText(files *tlafiles.Files, name string) string {
	for k, text := range files.Asked.Constraints {
		if name == tlafiles.ConstraintStem+strconv.Itoa(k+1) {
			return text
		}
	}
	return name
}

// answeredBy reports whether a search has checked all the properties, and was not one for another witness.
func (names renaming) answeredBy(r *explorer.Result) bool {
	for name := range names {
		sought := slices.ContainsFunc(r.Ledger.Witnesses, func(w explorer.Witness) bool { return w.Name == name })
		if !sought && !slices.Contains(r.Ledger.Properties, name) {
			return false
		}
	}
	return len(r.Ledger.From) == 0 && (r.Witness == nil || names[r.Witness.Property] != "")
}

// apply returns a copy of a result, in which the properties are renamed and marked as asked.
func (names renaming) apply(result *explorer.Result) *explorer.Result {
	rename := func(name *string) bool {
		shown, asked := names[*name]
		if asked {
			*name = shown
		}
		return asked
	}
	renamed := func(v *explorer.Behaviour) *explorer.Behaviour {
		own := *v
		own.Asked = rename(&own.Property) || own.Asked
		return &own
	}
	r := *result
	r.Violations = Convert(r.Violations, renamed)
	if r.Witness != nil {
		r.Witness = renamed(r.Witness)
	}
	r.Ledger.Witnesses = Convert(r.Ledger.Witnesses, func(w explorer.Witness) explorer.Witness {
		w.Asked = rename(&w.Name) || w.Asked
		return w
	})
	shown := func(name string) string { return cmp.Or(names[name], name) }
	r.Ledger.Properties, r.Ledger.Unchecked = Convert(r.Ledger.Properties, shown), Convert(r.Ledger.Unchecked, shown)
	return &r
}
