package codec

import (
	"errors"
	"fmt"
	"reflect"
	"sync"
)

// This file keeps the errors of errors.New by identity. They are immutable, so all copies of a state can share them.
// They are encoded by their text.

var sentinelType = reflect.TypeOf(errors.New(""))

// sentinels has the errors of all layouts, for states that are decoded with another layout than the one that
// encoded them.
var sentinels sync.Map // string -> error

func (e *encoder) sentinel(n *node, err error) {
	text := err.Error()
	known, seen := e.g.sentinels.Load(text)
	if !seen {
		known, _ = e.g.sentinels.LoadOrStore(text, err)
		sentinels.Store(text, known)
		NoteLocal()
	}
	if known != any(err) {
		fail(n, fmt.Sprintf("two different errors have the text %q, and errors are compared by address; "+
			"declare the error once, as a package-level variable", text))
	}
	e.localError = err
	e.number(refSeen)
	e.text(text)
}

func (d *decoder) sentinel() reflect.Value {
	text := d.text()
	known, ok := d.s.l.graph.sentinels.Load(text)
	if !ok {
		known, ok = sentinels.Load(text)
	}
	if !ok {
		panic(&Refusal{[]string{fmt.Sprintf("a stored state holds the error %q, which this process cannot identify; "+
			"start the search again without the checkpoint", text)}})
	}
	return reflect.ValueOf(known)
}
