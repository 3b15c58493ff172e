package report

// This file keeps a field that was added to the evidence from invalidating the reports that were written without it.

import (
	"slices"
	"strings"
)

// The fields of objects that occur under several names.
const (
	behaviourFields = "kind property loop trace lasso"
	cutFields       = "events consistent orphans in_transit"
	crossingFields  = "send receive"
	edgeFields      = "from to key"
)

// requiredFields lists, by the name of their object or list, the compared fields that every release writes where they
// apply. A report that lacks one was edited. Never add to an existing entry: earlier reports do not have a new field.
var requiredFields = map[string]string{
	"evidence": "format version exercise result",
	"result": "verdict reason distinct generated depth walks violation violations witness bounded question ledger " +
		"coverage facts checks",

	// Traces.
	"violation":  behaviourFields,
	"violations": behaviourFields,
	"witness":    behaviourFields,
	"bounded":    behaviourFields,
	"trace":      "action state abstract",
	"abstract":   "kind action state",
	"lasso":      "raised turns back fair",
	"back":       "action state",
	"fair":       "how at",

	// Searches.
	"ledger": "order exhausted from exact ghostless_states properties never_enabled temporal witnesses refinements " +
		"bounds constraints fairness symmetry graph bitstate rules",
	"temporal":    "name verdict",
	"witnesses":   "name found depth",
	"refinements": "property states steps",
	"bounds":      "action steps",
	"constraints": "steps",
	"fairness":    "conditions enabled",
	"graph":       "states steps",
	"bitstate":    "bytes bits",
	"rules":       "used",
	"coverage":    "levels expanded min_out max_out actions evaluations",
	"actions":     "name enabled new",
	"evaluations": "name count",

	// Questions, proofs and copies.
	"question": "start replay findings",
	"start":    "origin full",
	"replay":   "possible ends length facts",
	"past":     "other given finished",
	"other":    "initial steps",
	"checks":   "obligation instance claim states result",
	"changes":  "part file line within lines",

	// Stories and exercises.
	"exercise": "subject text options",
	"facts": "name values initial blanks models classes edges cycle orders order_count view_order messages processes " +
		"events total_order lattice given_cuts recovery given_orders snapshots",
	"models":       "consistency verdict solutions partial conflict",
	"solutions":    "values order views",
	"classes":      "conflict-serializable view-serializable recoverable cascadeless strict",
	"edges":        edgeFields,
	"cycle":        edgeFields,
	"messages":     "name sender vector",
	"processes":    "name arrivals delivered vector",
	"arrivals":     "message waits_for until vector",
	"on_arrival":   "order holds pair",
	"events":       "name process lamport vector version concurrent",
	"lattice":      "complete cuts linearizations cut_list linearization_list",
	"given_cuts":   cutFields,
	"cut":          cutFields,
	"cuts":         cutFields,
	"orphans":      crossingFields,
	"in_transit":   crossingFields,
	"recovery":     "line cut",
	"given_orders": "events linearization reversed",
	"snapshots":    "after before count cuts",
}

// dataObjects have keys that the model or the exercise chooses. These are not fields, so all of them are compared.
// So are the keys of the last two, which a report has either whole or not at all.
var dataObjects = []string{"state", "params", "initial", "views", "implied", "schedulers", "fifo_holdback"}

// withoutLaterFields returns a recomputed tree without the fields that the writer of the claimed one did not have:
// those that are not required, and that it wrote nowhere. The report claims nothing about them. Both trees have the
// given name.
func withoutLaterFields(name string, claimed, found any, sameBuild bool) any {
	if sameBuild {
		return found
	}
	written := writtenFields{}
	written.collect(name, claimed)
	return written.restrict(name, found)
}

// writtenFields is the set of the fields that occur in a report.
type writtenFields map[evidenceField]bool

// evidenceField identifies a field by its own name and that of its object or list.
type evidenceField struct{ parent, name string }

func (f evidenceField) required() bool {
	return slices.Contains(strings.Fields(requiredFields[f.parent]), f.name)
}

func (w writtenFields) collect(parent string, v any) {
	if slices.Contains(dataObjects, parent) {
		return
	}
	for _, element := range listAt(v) {
		w.collect(parent, element)
	}
	object, _ := v.(fields)
	for name, inner := range object {
		w[evidenceField{parent, name}] = true
		w.collect(name, inner)
	}
}

// restrict returns a copy of a tree with only the written and the required fields.
func (w writtenFields) restrict(parent string, v any) any {
	if slices.Contains(dataObjects, parent) {
		return v
	}
	switch v := v.(type) {
	case list:
		kept := make(list, len(v))
		for k, element := range v {
			kept[k] = w.restrict(parent, element)
		}
		return kept
	case fields:
		kept := fields{}
		for name, inner := range v {
			if f := (evidenceField{parent, name}); w[f] || f.required() {
				kept[name] = w.restrict(name, inner)
			}
		}
		return kept
	}
	return v
}
