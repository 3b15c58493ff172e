package codec

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"sync"
)

// This file encodes the errors that all copies of a state share: package-level errors, and those of errors.New. Any
// other error is copied like other values.
//
// An error of errors.New that is not package-level was either made by an action or captured by a closure. The two
// cannot be told apart, so the first error with a text stands for all later ones. That keeps the identity of a captured
// error. Different errors with one text in the same state are numbered, and so remain different.

var sentinelType = reflect.TypeOf(errors.New(""))

// errorKey is the encoding of a shared error.
type errorKey struct {
	text   string // the message of an error of errors.New, or else the encoding of the type and the contents
	number uint64 // globalText, globalValue, or firstMade plus the number of earlier errors with this text in the state
}

const (
	globalText = iota
	globalValue
	firstMade
)

// sentinels has the errors of all layouts, for states that are decoded with another layout than the one that
// encoded them.
var sentinels sync.Map // errorKey -> error

// sharedError returns the value of an interface of n if copies share it, and otherwise nil.
func sharedError(n *node, v reflect.Value) error {
	if v.Kind() != reflect.Pointer || v.IsNil() {
		return nil
	}
	if pkg := v.Type().Elem().PkgPath(); n.typ != reflect.TypeFor[error]() && pkg != "errors" && pkg != "fmt" {
		return nil
	}
	if err, ok := v.Interface().(error); ok && (v.Type() == sentinelType || isGlobal(err)) {
		return err
	}
	return nil
}

func (e *encoder) sentinel(n *node, err error) {
	key := e.keyOf(n, err)
	known, seen := e.g.sentinels.Load(key)
	if !seen {
		first := err
		if key.number > firstMade { // err may stand for another key already
			first = errors.New(key.text)
		}
		known, _ = e.g.sentinels.LoadOrStore(key, first)
		sentinels.Store(key, known)
		NoteLocal()
	}
	if key.number < firstMade && known != any(err) {
		if !linked() {
			fail(n, fmt.Sprintf("two different errors have the text %q; use one package-level error, or %s",
				err, linkedRemedy))
		}
		fail(n, fmt.Sprintf("two different errors have the text %q, and package-level errors are compared by address; "+
			"give them different texts", err))
	}
	e.localError = err
	e.number(refSeen)
	e.text(key.text)
	e.number(key.number)
}

func (e *encoder) keyOf(n *node, err error) errorKey {
	switch {
	case reflect.TypeOf(err) != sentinelType:
		if !linked() {
			fail(n, fmt.Sprintf("the error %q may or may not be package-level; store a code or a package-level "+
				"result of errors.New, or %s", err, linkedRemedy))
		}
		return errorKey{e.contents(n, err), globalValue}
	case isGlobal(err):
		return errorKey{err.Error(), globalText}
	}
	if !slices.Contains(e.made, err) {
		e.made = append(e.made, err)
	}
	key := errorKey{err.Error(), firstMade}
	for _, earlier := range e.made[:slices.Index(e.made, err)] {
		if earlier.Error() == key.text {
			key.number++
		}
	}
	if e.inKey > 0 && key.number > firstMade {
		fail(n, fmt.Sprintf("two different errors have the text %q, and such keys have no order; "+
			"use a package-level error or a string as the key", err))
	}
	return key
}

// contents encodes what a package-level error holds, and refuses the error if that has changed.
func (e *encoder) contents(n *node, err error) string {
	v := addressable(reflect.ValueOf(err))
	d := e.g.dynamicOf(v.Type(), n.at)
	alone := e.g.newEncoder()
	alone.depth = e.depth
	alone.encode(part{d.node, v.Addr().UnsafePointer()})
	alone.number(d.id)
	now := string(alone.buf)
	alone.release()
	if was, _ := e.g.contents.LoadOrStore(err, now); was != now {
		fail(n, fmt.Sprintf("the package-level error %q has been modified, but all states share it; "+
			"store a new error instead", err))
	}
	return now
}

func (d *decoder) sentinel() reflect.Value {
	key := errorKey{d.text(), d.number()}
	known, ok := d.s.l.graph.sentinels.Load(key)
	if !ok {
		known, ok = sentinels.Load(key)
	}
	if !ok {
		what := fmt.Sprintf("the error %q", key.text)
		if key.number == globalValue {
			what = "a package-level error"
		}
		panic(&Refusal{[]string{"a stored state holds " + what + ", which this process cannot identify; " +
			"start the search again without the checkpoint"}})
	}
	return reflect.ValueOf(known)
}
