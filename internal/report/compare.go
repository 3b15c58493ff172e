package report

import (
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/explorer"
)

// comparison collects the differences between a report and a repeated run. It looks only at the fields that this file
// lists: codes, names, counts, states and digests. Sentences are not compared, except by findings, so rewording does
// not invalidate a report. For new fields, see withoutLaterFields.
type comparison struct {
	// additions accepts named items that the report lacks, such as a property that was added to the model.
	additions      bool
	wrong, remarks []string
}

// result compares two results as display.JSON writes them.
func (d *comparison) result(claimed, found any) {
	d.fields("result", claimed, found, "verdict", "distinct", "generated", "depth", "walks")
	if c, f := at(claimed, "reason") != nil, at(found, "reason") != nil; c != f {
		d.wrong = append(d.wrong, fmt.Sprintf("result.reason: stopped early is %t in the report, expected %t", c, f))
	}
	d.each("result.counterexamples", behaviours(claimed), behaviours(found), d.behaviour)
	d.fields("result.question", at(claimed, "question"), at(found, "question"), "start")
	d.fields("result.question.replay", at(claimed, "question", "replay"), at(found, "question", "replay"),
		"possible", "ends", "length", "facts")
	d.findings(at(claimed, "question"), at(found, "question"))
	d.ledger(at(claimed, "ledger"), at(found, "ledger"))
	claimed, found = at(claimed, "coverage"), at(found, "coverage")
	d.fields("result.coverage", claimed, found, "levels", "expanded", "min_out", "max_out")
	d.named("result.coverage", claimed, found, "actions", "name", "enabled", "new")
	d.named("result.coverage", claimed, found, "evaluations", "name", "count")
}

// behaviour compares a counterexample or witness. Replaying a finite trace validates it, so any trace of the same
// length will do. Replay does not establish that a lasso is fair and violates its property, so it must be the same.
// Nor does it establish that a state hangs in which some steps are possible.
func (d *comparison) behaviour(path string, claimed, found any) {
	d.fields(path, claimed, found, "kind", "property", "loop", "hang")
	sameSoFar := true
	d.each(path+".trace", listAt(claimed, "trace"), listAt(found, "trace"), func(path string, c, f any) {
		var step comparison
		step.fields(path, c, f, "action", "state")
		if sameSoFar = sameSoFar && len(step.wrong) == 0; sameSoFar {
			d.fields(path+".abstract", at(c, "abstract"), at(f, "abstract"), "kind", "action", "state")
		} else if isLasso(found) || at(found, "hang") != nil {
			d.wrong = append(d.wrong, step.wrong...)
		}
	})
	claimed, found, path = at(claimed, "lasso"), at(found, "lasso"), path+".lasso"
	d.fields(path, claimed, found, "raised", "turns")
	d.fields(path+".back", at(claimed, "back"), at(found, "back"), "action", "state")
	d.ordered(path, claimed, found, "fair", "how", "at")
}

func (d *comparison) ledger(claimed, found any) {
	const path = "result.ledger"
	d.fields(path, claimed, found, "order", "exhausted", "from", "exact", "ghostless_states")
	d.named(path, claimed, withAssertAs(claimed, found), "properties", "")
	d.named(path, claimed, found, "never_enabled", "")
	d.named(path, claimed, found, "temporal", "name", "verdict")
	d.named(path, claimed, found, "witnesses", "name", "found", "depth")
	d.named(path, claimed, found, "refinements", "property", "states", "steps")
	// The names of the following are descriptions, which may be reworded.
	d.ordered(path, claimed, found, "bounds", "action", "steps")
	d.ordered(path, claimed, found, "constraints", "steps")
	d.ordered(path, claimed, found, "fairness", "conditions", "enabled")
	d.ordered(path, claimed, found, "symmetry")
	d.fields(path+".graph", at(claimed, "graph"), at(found, "graph"), "states", "steps")
	d.fields(path+".bitstate", at(claimed, "bitstate"), at(found, "bitstate"), "bytes", "bits")
	if c, f := usedReductions(claimed), usedReductions(found); c != f {
		d.wrong = append(d.wrong, fmt.Sprintf("%s.rules: the report uses %d reductions, expected %d", path, c, f))
	}
}

// withAssertAs returns the properties of a ledger, without Assert unless the claimed ledger has it. Earlier releases
// checked the assertions of a TLA+ module, but did not list them.
func withAssertAs(claimed, found any) fields {
	unlisted := func(name any) bool {
		return name == explorer.AssertProperty && !slices.Contains(listAt(claimed, "properties"), name)
	}
	return fields{"properties": slices.DeleteFunc(slices.Clone(listAt(found, "properties")), unlisted)}
}

func usedReductions(ledger any) (n int) {
	for _, rule := range listAt(ledger, "rules") {
		if at(rule, "used") == true {
			n++
		}
	}
	return n
}

// fields compares the named fields of two objects.
func (d *comparison) fields(path string, claimed, found any, names ...string) {
	for _, name := range names {
		switch c, f := at(claimed, name), at(found, name); {
		case statesNothing(c) && statesNothing(f):
		case c == nil:
			d.wrong = append(d.wrong, missing(path+"."+name, f))
		default:
			d.wrong = append(d.wrong, differences(path+"."+name, c, f)...)
		}
	}
}

// statesNothing reports whether a value is absent or an empty object. Which of the two a struct gives depends on fields
// that are not stored.
func statesNothing(v any) bool {
	object, isObject := v.(fields)
	return v == nil || isObject && len(object) == 0
}

// each compares two lists element by element.
func (d *comparison) each(path string, claimed, found list, compare func(path string, claimed, found any)) {
	if len(claimed) != len(found) {
		d.wrong = append(d.wrong, otherLength(path, claimed, found))
	}
	for k := range min(len(claimed), len(found)) {
		compare(fmt.Sprintf("%s[%d]", path, k), claimed[k], found[k])
	}
}

// ordered compares the lists in a field of two objects by position.
func (d *comparison) ordered(path string, claimed, found any, field string, names ...string) {
	d.each(path+"."+field, listAt(claimed, field), listAt(found, field), func(path string, c, f any) {
		d.fields(path, c, f, names...)
	})
}

// named compares the lists in a field of two objects, matching their elements by key. An empty key stands for a list of
// strings.
func (d *comparison) named(path string, claimed, found any, field, key string, names ...string) {
	nameOf := func(item any) string {
		if key == "" {
			return textAt(item)
		}
		return textAt(item, key)
	}
	path += "." + field
	rest := slices.Clone(listAt(found, field))
	for _, item := range listAt(claimed, field) {
		name := nameOf(item)
		k := slices.IndexFunc(rest, func(f any) bool { return nameOf(f) == name })
		if k < 0 {
			d.wrong = append(d.wrong, fmt.Sprintf("%s: the report has %s, the repeated run does not", path, brief(name)))
			continue
		}
		d.fields(path+"["+name+"]", item, rest[k], names...)
		rest = slices.Delete(rest, k, k+1)
	}
	for _, item := range rest {
		text := fmt.Sprintf("%s: the repeated run has %s, the report does not", path, brief(nameOf(item)))
		if d.additions {
			d.remarks = append(d.remarks, text)
		} else {
			d.wrong = append(d.wrong, text)
		}
	}
}
