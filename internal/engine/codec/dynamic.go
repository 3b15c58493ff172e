package codec

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"reflect"
	"slices"
	"sync"
	"time"
)

// This file encodes the types of the values in interfaces, and time zones. Both are encoded by name, so that another
// process can read them from a checkpoint.

// dynamicType is the type of a value in an interface.
type dynamicType struct {
	id   uint64
	node *node
	// ignored lists the ignored fields of its values.
	ignored []fieldID
}

var typesByID sync.Map // uint64 -> reflect.Type

// dynamicOf returns the layout of a type that was found at a place. It panics with a *Refusal if there is none.
func (g *graph) dynamicOf(t reflect.Type, at place) *dynamicType {
	if d, ok := g.dynamic.Load(t); ok {
		return d.(*dynamicType)
	}
	b := builder{l: &Layout{domains: g.domains}, lenient: g.lenient}
	d := &dynamicType{id: linkedID(t), node: b.build(t, at.inside(".("+t.String()+")"), nil)}
	if err := b.err(); err != nil {
		panic(err)
	}
	for { // a type that was made at run time is not among the linked ones
		if known, _ := typesByID.LoadOrStore(d.id, t); known == t {
			break
		}
		if !linked() { // the numbers would depend on the order in which the workers meet the types
			fail(d.node, "another type has the same name and fields; rename one, or "+linkedRemedy)
		}
		d.id = nonzero(d.id + 1)
	}
	d.ignored = b.ignored
	g.dynamic.Store(t, d)
	return d
}

// typeID hashes the name and the fields of a type.
func typeID(t reflect.Type) uint64 {
	name := []byte(t.String())
	for t.Name() == "" && (t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice || t.Kind() == reflect.Map) {
		t = t.Elem()
	}
	name = fmt.Append(name, " ", t.PkgPath(), " ", t.Kind())
	if t.Kind() == reflect.Struct {
		for f := range t.Fields() {
			name = fmt.Append(name, " ", f.Name, " ", f.Type.String())
		}
	}
	// Digests and checkpoints depend on the ID, so the engine's types keep the paths that they had in d332c90d.
	return Hash(bytes.ReplaceAll(name, []byte("mcheck/mcheck/internal/engine/"), []byte("mcheck/mcheck/internal/")))
}

// linkedID returns the ID of a type in all processes of this executable. Types that are declared inside functions can
// have the same name and fields, so their order in the linker's table tells them apart.
func linkedID(t reflect.Type) uint64 {
	id := typeID(t)
	return id + uint64(max(0, slices.Index(linkedTypes()[id], t)))
}

// dynamicWith returns the layout of the type with the given ID.
func (g *graph) dynamicWith(id uint64) *dynamicType {
	if t, ok := typesByID.Load(id); ok {
		return g.dynamicOf(t.(reflect.Type), place{})
	}
	for first, alike := range linkedTypes() { // another process has written the encoding
		if k := id - first; k < uint64(len(alike)) {
			return g.dynamicOf(alike[k], place{})
		}
	}
	panic(&Refusal{[]string{"a stored state has an interface value whose type this program cannot identify; " +
		"start the search again without the checkpoint"}})
}

// The first number in the encoding of a *time.Location. Package time recognises UTC and Local by their addresses, so
// locations are never copied.
const (
	zoneNil = iota
	zoneUTC
	zoneLocal
	zoneNamed
)

type zoneKey struct {
	name   string
	offset int // at the Unix epoch
}

var zones sync.Map // zoneKey -> *time.Location

func offsetOf(l *time.Location) int {
	_, offset := time.Unix(0, 0).In(l).Zone()
	return offset
}

func (e *encoder) zone(l *time.Location) {
	switch l {
	case nil:
		e.number(zoneNil)
	case time.UTC:
		e.number(zoneUTC)
	case time.Local:
		e.number(zoneLocal)
	default:
		key := zoneKey{l.String(), offsetOf(l)}
		zones.LoadOrStore(key, l)
		e.number(zoneNamed)
		e.text(key.name)
		e.buf = binary.LittleEndian.AppendUint64(e.buf, uint64(key.offset))
	}
}

func (d *decoder) zone() *time.Location {
	if kind := d.number(); kind != zoneNamed {
		return [...]*time.Location{zoneUTC: time.UTC, zoneLocal: time.Local}[kind]
	}
	key := zoneKey{d.text(), int(d.word())}
	known, ok := zones.Load(key)
	if !ok {
		l, err := time.LoadLocation(key.name)
		if err != nil || l == time.UTC || l == time.Local || offsetOf(l) != key.offset {
			l = time.FixedZone(key.name, key.offset)
		}
		known, _ = zones.LoadOrStore(key, l)
	}
	return known.(*time.Location)
}
