package history

import (
	"fmt"
	"slices"
)

// accessNames identify a list of accesses as a transaction when its event is not named txn.
var accessNames = []string{"r", "w", "append", "read", "write"}

// transactionOf splits the value of a transaction into its accesses and, if it has one, Jepsen's independent key.
func transactionOf(value any) (accesses []any, group any, ok bool) {
	accesses, ok = value.([]any)
	if len(accesses) == 2 {
		if _, isAccess := accesses[0].([]any); !isAccess {
			group = accesses[0]
			accesses, ok = accesses[1].([]any)
		}
	}
	return accesses, group, ok && !slices.ContainsFunc(accesses, func(v any) bool {
		access, _ := v.([]any)
		return len(access) != 3 && (len(access) != 2 || access[0] != "r" && access[0] != "read")
	})
}

// isTransaction reports whether a value is recognisable as a transaction by itself.
func isTransaction(value any) bool {
	accesses, _, ok := transactionOf(value)
	return ok && len(accesses) > 0 && !slices.ContainsFunc(accesses, func(v any) bool {
		name, _ := v.([]any)[0].(string)
		return !slices.Contains(accessNames, name)
	})
}

// transactionNames returns the values of f under which the events have transactions.
func transactionNames(events []event) map[string]bool {
	names, other := map[string]bool{}, map[string]bool{}
	for k := range events {
		e := &events[k]
		if e.F == "txn" || e.Recorder != "" || e.Type != "invoke" && e.Type != "ok" || e.Value == nil {
			continue
		}
		if isTransaction(e.Value) {
			names[e.F] = true
		} else if _, _, ok := transactionOf(e.Value); !ok {
			other[e.F] = true
		}
	}
	for name := range other {
		delete(names, name)
	}
	names["txn"] = true
	return names
}

// transactionSteps returns a step for each access of a transaction, with the value of the access as its input.
func transactionSteps(value any, keys *keyNames) ([]Step, error) {
	accesses, group, ok := transactionOf(value)
	if !ok {
		return nil, fmt.Errorf("invalid transaction %s; expected a list of accesses such as [r x nil]", encode(value))
	}
	steps := make([]Step, len(accesses))
	for k, v := range accesses {
		access, s := v.([]any), &steps[k]
		s.Name, s.Input = fmt.Sprint(access[0]), null
		if len(access) == 3 {
			s.Input = encode(access[2])
		}
		key := access[1]
		if group != nil {
			key = []any{group, key}
		}
		keys.set(&s.Key, encode(key))
	}
	return steps, nil
}

// completeTransaction adds the results in a response to the steps of its invocation.
func (o *Operation) completeTransaction(value any) error {
	var keys keyNames
	results, err := transactionSteps(value, &keys)
	if err != nil {
		return err
	}
	if len(results) != len(o.Steps) {
		const text = "transaction has %d accesses in its invocation but %d in its response"
		return fmt.Errorf(text, len(o.Steps), len(results))
	}
	for k, result := range results {
		s := &o.Steps[k]
		if result.Name != s.Name || result.Key != s.Key {
			const text = "access %d of the transaction is %s %s in its invocation but %s %s in its response"
			return fmt.Errorf(text, k+1, s.Name, s.Key, result.Name, result.Key)
		}
		s.Answer = result.Input
	}
	return nil
}
