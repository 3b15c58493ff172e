package history

// This file tries the other ways in which the author of a file may have meant it. A verdict stands only if all of them
// agree, since the name of a field does not tell whether it has a key, a time or a mere remark.

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"maps"
	"math/big"
	"slices"
	"strings"
)

// ignored has the numbers and strings in those fields of an event that have no meaning here.
type ignored map[string]any

// with adds a field, unless Jepsen writes it to say where an operation ran or how it failed.
func (i ignored) with(field string, v any) ignored {
	switch text := v.(type) {
	case json.Number:
		v = json.Number(strings.Clone(string(text))) // a copy does not keep the whole file alive
	case string:
		v = strings.Clone(text)
	default:
		return i
	}
	if field == "node" || field == "error" {
		return i
	}
	if i == nil {
		i = ignored{}
	}
	i[strings.Clone(field)] = v
	return i
}

// time returns the value of a field as a time, or nil.
func (i ignored) time(field string) *big.Float {
	if n, ok := i[field].(json.Number); ok && len(n) > maxTimeDigits {
		return nil
	}
	t, _ := instant(i[field])
	return t
}

// remarks are the ignored fields of the two events of an operation.
type remarks struct {
	call, response ignored
	indexed, timed bool // the invocation has an index, or a time
}

// A reading is another meaning of a history.
type reading struct {
	operations []Operation
	// condition says how it was read, as in "if equal times are in the order of the lines". remedy says how to write
	// the file so that it has one meaning.
	condition, remedy string
	// isMistake is set if the reading uses a field that should have had another name.
	isMistake bool
}

// confirm returns r if every other reading of the operations has its verdict.
func confirm(ctx context.Context, s Specification, operations []Operation, o Options, r *Result) (*Result, error) {
	o.Consistency = r.Consistency
	for other := range readings(&s, operations, r.Verdict) {
		second, err := checkHistory(ctx, s, other.operations, o, false)
		if err != nil || second.Verdict == r.Verdict { // a reading that the specification rejects was not meant
			continue
		}
		why := fmt.Sprintf("the history %s %s, and %s otherwise; %s",
			verdictWords[second.Verdict], other.condition, verdictWords[r.Verdict], other.remedy)
		if other.isMistake && second.Verdict != Unknown {
			return nil, errors.New(why)
		}
		return &Result{Verdict: Unknown, Consistency: r.Consistency, Operations: r.Operations, Limit: why}, nil
	}
	return r, nil
}

var verdictWords = map[Verdict]string{
	Holds: "is consistent", Violated: "has a violation", Unknown: "is undecided within the limits",
}

// readings yields the plausible readings that could change a verdict.
func readings(s *Specification, operations []Operation, v Verdict) iter.Seq[reading] {
	return func(yield func(reading) bool) {
		if v == Holds && operations[0].tied { // the order of the lines can only take explanations away
			if placed := inPlaces(operations); placed != nil && !yield(reading{
				operations: placed, condition: "if events with equal times happened in the order of their lines",
				remedy: "record finer times, or give the order in a field index",
			}) {
				return
			}
		}
		calls, responses := ignoredFields(operations)
		for _, field := range calls {
			if keyed := keyedBy(s, operations, field); keyed != nil && !yield(reading{
				operations: keyed, condition: fmt.Sprintf("if the field %.60q is a key", field), isMistake: true,
				remedy: `put the key into the field "key", or else remove the field`,
			}) {
				return
			}
			for _, end := range responses {
				if timed := timedBy(operations, field, end); timed != nil && !yield(reading{
					operations: timed, isMistake: true,
					condition: fmt.Sprintf("if an operation lasts from its field %.60q to its field %.60q", field, end),
					remedy:    `put the time of each event into the field "time", or else remove the fields`,
				}) {
					return
				}
			}
		}
	}
}

// ignoredFields lists the ignored fields of the first invocation without a key, or else of the first one, and those
// of the first response. A key or a time is in these if it is anywhere.
func ignoredFields(operations []Operation) (calls, responses []string) {
	keyless := slices.IndexFunc(operations, func(o Operation) bool { return o.isKeyless() })
	if r := operations[max(0, keyless)].remarks; r != nil {
		calls = slices.Sorted(maps.Keys(r.call))
	}
	answered := slices.IndexFunc(operations, func(o Operation) bool { return o.Answered() })
	if r := operations[max(0, answered)].remarks; r != nil {
		responses = slices.Sorted(maps.Keys(r.response))
	}
	return calls, responses
}

func (o *Operation) isKeyless() bool { return len(o.Steps) == 1 && o.Steps[0].Key == "" }

// keyedBy returns the operations with a field as a further part of their keys, or nil if it does not resemble a key.
func keyedBy(s *Specification, operations []Operation, field string) []Operation {
	if !resemblesKey(operations, field) {
		return nil
	}
	keyed, err := s.normalize(operations) // which copies them, and takes keys out of values
	if err != nil {
		return nil
	}
	for k := range keyed {
		o := &keyed[k]
		if o.remarks == nil || o.remarks.call[field] == nil {
			continue
		}
		part := plain(encode(o.remarks.call[field]))
		o.Steps = slices.Clone(o.Steps)
		for i := range o.Steps {
			o.Steps[i].Key = strings.TrimPrefix(o.Steps[i].Key+"\x00"+part, "\x00")
		}
	}
	return keyed
}

// resemblesKey reports whether a field divides the operations as keys would. One does not if it numbers the requests,
// tells the time, or describes the client in a file like Jepsen's.
func resemblesKey(operations []Operation, field string) bool {
	distinct, last := map[any]bool{}, map[string]any{}
	given, rises, steady := 0, 0, 0
	for k := range operations {
		o := &operations[k]
		if o.remarks == nil || o.remarks.call[field] == nil {
			if o.isKeyless() {
				return false
			}
			continue
		}
		v := o.remarks.call[field]
		if given == 0 && fieldHints(map[string]any{field: v}) != nil {
			return false
		}
		before, now := number(last[o.Client]), number(v)
		if last[o.Client] == v && o.remarks.indexed {
			steady++
		} else if before != nil && now != nil && before.Cmp(now) < 0 {
			rises++
		}
		given, distinct[v], last[o.Client] = given+1, true, v
	}
	successors := given - len(last) // the operations that follow another of their client
	countsRequests := rises == successors && rises > 1
	describesClient := steady == successors && steady > 0
	identifies := len(distinct) == len(operations)
	divides := len(distinct) > 1 || given < len(operations)
	return divides && !identifies && !countsRequests && !describesClient
}

// timedBy returns the operations with the times in a field of their invocations and one of their responses. It returns
// nil if the file has its order in other fields, or if no clock could have given those values.
func timedBy(operations []Operation, start, end string) []Operation {
	type moment struct {
		time     *big.Float
		position *int
	}
	var moments []moment
	timed, last, advances := slices.Clone(operations), map[string]*big.Float{}, false
	for k := range timed {
		o := &timed[k]
		if o.remarks == nil || o.remarks.indexed || o.remarks.timed {
			return nil
		}
		from, to := o.remarks.call.time(start), o.remarks.response.time(end)
		if from == nil || last[o.Client] != nil && from.Cmp(last[o.Client]) < 0 {
			return nil
		}
		moments, last[o.Client], o.called, o.answered = append(moments, moment{from, &o.Call}), from, 0, 0
		if !o.Answered() {
			continue
		}
		if to == nil || to.Cmp(from) < 0 {
			return nil
		}
		moments, last[o.Client], advances = append(moments, moment{to, &o.Return}), to, advances || to.Cmp(from) > 0
	}
	if !advances { // the number of a request is the same in its response
		return nil
	}
	slices.SortStableFunc(moments, func(a, b moment) int { return a.time.Cmp(b.time) })
	for k, m := range moments {
		if *m.position = k; k > 0 && m.time.Cmp(moments[k-1].time) == 0 {
			*m.position = *moments[k-1].position
		}
	}
	return timed
}

// rejectDurations finds a field that may say when an operation began, in a history that has only responses. Without it,
// an operation is taken to begin as early as possible, which hides most stale reads.
func rejectDurations(events []event) error {
	responses := slices.DeleteFunc(slices.Clone(events), func(e event) bool { return e.Type != "ok" })
	var suspects []string
	for _, field := range slices.Sorted(maps.Keys(responses[0].ignored)) {
		lacks := func(e event) bool { return e.ignored.time(field) == nil }
		differs := func(e event) bool { return e.ignored[field] != responses[0].ignored[field] }
		if !slices.ContainsFunc(responses, lacks) && slices.ContainsFunc(responses, differs) {
			suspects = append(suspects, field)
		}
	}
	if suspects == nil {
		return nil
	}
	const text = `line %d: the history has no invocations, and %.80q would be ignored; if that tells when an operation ` +
		`ran, write an event of the type invoke too, and give both a field "time"; otherwise remove it`
	return fmt.Errorf(text, responses[0].line, strings.Join(suspects, ", "))
}
