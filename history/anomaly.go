package history

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/history/internal/depgraph"
)

// Anomaly is a violation that the dependency graph of transactions shows. Its texts call Transactions[0] T1, and so on.
type Anomaly struct {
	// Name is G0, G1a, G1b, G1c, G-single, G2, lost-update, internal, garbage-read, duplicate-elements,
	// incompatible-order or cyclic-versions. A cycle that relies on real time or on the order of a client's transactions
	// has the suffix -realtime or -process.
	Name         string
	Explanation  string
	Transactions []Operation  // one that failed is marked as Refused
	Cycle        []Dependency // empty if the anomaly is not a cycle
	Longer       bool         // there may be a shorter cycle
}

// Dependency says that one transaction of an anomaly must precede another.
type Dependency struct {
	From, To int    // indexes in Anomaly.Transactions
	Kind     string // ww, wr, rw, process or realtime
	Key      string // of the first three kinds
	Reason   string
}

var isolationLevels = map[Consistency]depgraph.Level{
	ReadUncommitted: depgraph.ReadUncommitted, ReadCommitted: depgraph.ReadCommitted, Snapshot: depgraph.Snapshot,
	Serializable: depgraph.Serializable, Sequential: depgraph.Sequential, Linearizable: depgraph.Strict,
}

// maxSearched is the number of operations up to which a history without transactions is left to the search, which also
// finds the responses that would have been valid.
const maxSearched = 500

// suitsGraph reports whether the dependency graph should be tried before the search.
func suitsGraph(s *Specification, operations []Operation, c Consistency) bool {
	_, isLevel := isolationLevels[c.base()]
	name := s.builtIn()
	if !isLevel || name != "list" && name != "register" {
		return c.graphOnly()
	}
	slowSearch := len(operations) > maxSearched && (name == "list" || c != Linearizable)
	isTransaction := func(o Operation) bool { return o.transaction || len(o.Steps) > 1 }
	return c.graphOnly() || slowSearch || slices.ContainsFunc(operations, isTransaction)
}

// checkGraph decides by the dependency graph. If the verdict is Unknown, the limit says why.
func checkGraph(l *limits, s *Specification, operations []Operation, c Consistency) *Result {
	r := &Result{Verdict: Unknown, Consistency: c, Operations: len(operations)}
	h, all, ok := transactionsOf(s, operations)
	if !ok {
		r.Limit = "the dependency graph supports only appends and reads of lists, or writes and reads of registers"
		return r
	}
	h.Sessions, h.RealTime = c != c.base(), c == StrongSnapshot
	found := depgraph.Check(l, h, isolationLevels[c.base()])
	switch a := found.Anomaly; {
	case found.Holds:
		r.Verdict = Holds
	case a == nil:
		r.Limit = found.Reason
	default:
		r.Verdict, r.Conflict = Violated, &Conflict{Impossible: -1, Longer: true}
		r.Anomaly = &Anomaly{Name: a.Name, Explanation: a.Explanation, Longer: a.Longer}
		for _, t := range a.Txns {
			r.Anomaly.Transactions = append(r.Anomaly.Transactions, all[t])
		}
		for _, d := range a.Cycle {
			r.Anomaly.Cycle = append(r.Anomaly.Cycle, Dependency{d.From, d.To, d.Kind.String(), d.Key, d.Reason})
		}
		for _, t := range slices.Sorted(slices.Values(a.Txns)) {
			if t < len(operations) {
				r.Conflict.Operations = append(r.Conflict.Operations, all[t])
			}
		}
	}
	return r
}

// transactionsOf converts the operations, followed by those that failed. It returns false if the graph does not
// support one of them.
func transactionsOf(s *Specification, operations []Operation) (h depgraph.History, all []Operation, ok bool) {
	switch s.builtIn() {
	case "list":
		h.Lists = true
		for state := range s.model.Init {
			if len((*Appended)(state).Items) > 0 {
				return h, nil, false
			}
		}
	case "register":
		h.Initial = string(s.initialValue())
	default:
		return h, nil, false
	}
	all = slices.Clip(operations)
	if failed := operations[0].failed; failed != nil {
		aborted, _ := s.normalize(failed) // without them, an aborted read is reported as a garbage read
		for _, o := range aborted {
			o.Refused = true
			all = append(all, o)
		}
	}
	latest := map[string][]int{} // by client: its completed operations that no later one follows
	h.Txns = make([]depgraph.Txn, len(all))
	for k := range all {
		o, t := &all[k], &h.Txns[k]
		t.Call, t.Return = o.Call, o.Return
		if t.Ops, ok = accessesOf(o, h.Lists); k >= len(operations) {
			t.Status = depgraph.Aborted
			continue
		}
		if !ok || o.Refused {
			return h, nil, false
		}
		var concurrent []int
		for _, earlier := range latest[o.Client] {
			if all[earlier].precedes(o) {
				t.After = append(t.After, earlier)
			} else {
				concurrent = append(concurrent, earlier)
			}
		}
		if o.Answered() {
			latest[o.Client] = append(concurrent, k)
		} else {
			t.Status = depgraph.Indeterminate
		}
	}
	return h, all, true
}

func accessesOf(o *Operation, lists bool) (ops []depgraph.Op, ok bool) {
	ops = make([]depgraph.Op, len(o.Steps))
	for k, s := range o.Steps {
		op := &ops[k]
		op.Key, op.Write = s.Key, !readNames[s.Name]
		switch {
		case op.Write && string(s.Answer) == "false" && string(s.Input) != "false": // the search explains the error
		case lists && s.Name == "append":
			op.Value, ok = elementOf(s.Input)
		case lists && (s.Name == "r" || s.Name == "read"):
			op.List, ok = elementsOf(s.Answer)
		case lists:
		case !op.Write:
			op.Value, ok = string(literalOf(s.Answer)), true
		case s.Name == "w" || s.Name == "write" || s.Name == "put":
			op.Value, ok = string(literalOf(s.Input)), true
		}
		if !ok {
			return nil, false
		}
		ok = false
	}
	return ops, true
}

func elementOf(value json.RawMessage) (string, bool) {
	if isInteger(value) {
		return string(value), true
	}
	var e element
	err := json.Unmarshal(value, &e)
	return string(e), err == nil
}

func elementsOf(list json.RawMessage) ([]string, bool) {
	if isNull(list) {
		return nil, true
	}
	if n := len(list); n > 2 && list[0] == '[' && list[n-1] == ']' {
		numbers := strings.Split(string(list[1:n-1]), ",")
		if !slices.ContainsFunc(numbers, func(text string) bool { return !isInteger(text) }) {
			return numbers, true
		}
	}
	var elements []element
	err := json.Unmarshal(list, &elements)
	texts := make([]string, len(elements))
	for k, e := range elements {
		texts[k] = string(e)
	}
	return texts, err == nil
}
