package simnet

import (
	"bytes"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync"
	"syscall"
	"unsafe"
)

// This file copies package-level variables, with what they refer to, so that they can be compared and restored.

// A memory has the variables, and what they point to, as they were before the first node started.
type memory struct {
	cells []cell
	areas [][]byte // of the cells that are copied as they are
	seen  map[unsafe.Pointer]reflect.Type
	room  int // in bytes, for the current variable
	name  string
}

// A cell is a part of a variable.
type cell struct {
	name    string
	changed func() bool
	restore func()
	save    func() (load func()) // of the present value; nil for a channel
}

func remember(all []variable) *memory {
	const roomPerVariable = 64 << 10
	m := &memory{seen: map[unsafe.Pointer]reflect.Type{}}
	for _, v := range all {
		m.name, m.room = v.name, roomPerVariable
		if to := reflect.ValueOf(v.address); to.Type() != reflect.TypeFor[*sync.Pool]() {
			m.keep(reflect.SliceAt(to.Type().Elem(), to.UnsafePointer(), 1))
		}
	}
	m.keepDirectory()
	return m
}

// keepDirectory remembers the working directory.
func (m *memory) keepDirectory() {
	save := func() func() {
		dir, _ := syscall.Getwd()
		return func() { _ = syscall.Chdir(dir) } // it may have been removed
	}
	first, _ := syscall.Getwd()
	changed := func() bool {
		dir, _ := syscall.Getwd()
		return dir != first
	}
	m.cells = append(m.cells, cell{"os.Getwd", changed, save(), save})
}

// opaque matches the packages whose values stand for the outside world or the simulator, or are only caches.
var opaque = regexp.MustCompile(`^(?:bufio|context|crypto|database|encoding|html|internal/poll|io|log|math|net|` +
	`os|reflect|regexp|runtime|syscall|testing|text|time|unicode|github.com/mcheck/mcheck/simnet)(?:/|$)`)

// registries matches the types in those packages that hold a program's handlers.
var registries = regexp.MustCompile(`^(?:http\.(?:[sS]erveMux|routing|mapping\[|entry\[)|rpc\.Server$)`)

// follow remembers what a value refers to. The value must be addressable.
func (m *memory) follow(v reflect.Value) {
	switch t := v.Type(); t.Kind() {
	case reflect.Pointer:
		if to := t.Elem(); !v.IsNil() && m.seen[v.UnsafePointer()] != t && !isOpaque(to) {
			m.seen[v.UnsafePointer()] = t
			m.keep(reflect.SliceAt(to, v.UnsafePointer(), 1))
		}
	case reflect.Slice:
		const spare = 256 // elements that an append may fill
		m.keep(v.Slice(0, min(v.Cap(), v.Len()+spare)))
	case reflect.Map:
		m.keepMap(reflect.ValueOf(v.Interface()))
	case reflect.Chan:
		if !v.IsNil() {
			m.keep(reflect.ValueOf(unsafe.Slice(closedFlag(v.UnsafePointer()), 1)))
			m.keepLength(reflect.ValueOf(v.Interface()))
		}
	case reflect.Func:
		m.keepObject(*(*uintptr)(v.Addr().UnsafePointer()), 1)
	case reflect.Interface:
		if !v.IsNil() {
			m.follow(copyOf(v.Elem()))
		}
	case reflect.Array:
		for i := 0; i < v.Len() && refers(t.Elem()); i++ {
			m.follow(v.Index(i))
		}
	case reflect.Struct:
		if t == reflect.TypeFor[sync.Map]() {
			m.keepSyncMap((*sync.Map)(v.Addr().UnsafePointer()))
			return
		} else if t.PkgPath() == "sync/atomic" && strings.HasPrefix(t.Name(), "Pointer[") {
			m.follow(reflect.NewAt(t.Field(0).Type.Elem(), v.Addr().UnsafePointer()).Elem()) // that field is a [0]*T
			return
		}
		for i := 0; i < v.NumField() && !isOpaque(t); i++ {
			field := v.Field(i)
			m.follow(reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem())
		}
	}
}

func isOpaque(t reflect.Type) bool {
	return opaque.MatchString(t.PkgPath()) && !registries.MatchString(t.String()) && !isDotless(t.PkgPath()) ||
		t == reflect.TypeFor[sync.Pool]()
}

func isDotless(pkg string) bool {
	return assigned() != nil && slices.Contains(strings.Fields(assigned().Dotless), pkg)
}

func refers(t reflect.Type) bool { return t.Kind() >= reflect.Array && t.Kind() != reflect.String }

// fits takes the room for a copy, if there is enough.
func (m *memory) fits(count int, of reflect.Type) bool {
	size := count * max(int(of.Size()), 1)
	if size > m.room {
		return false
	}
	m.room -= size
	return true
}

// keep remembers the elements of a slice.
func (m *memory) keep(live reflect.Value) {
	if live.Len() == 0 || !m.fits(live.Len(), live.Type().Elem()) {
		return
	}
	own := len(m.cells)
	m.cells = append(m.cells, cell{})
	m.areas = append(m.areas, bytesOf(live))
	for i := 0; i < live.Len() && refers(live.Type().Elem()); i++ { // first, since that initializes a sync.Map
		m.follow(live.Index(i))
	}
	saved := copyOfSlice(live)
	m.cells[own] = cell{m.name,
		func() bool { return !bytes.Equal(bytesOf(live), bytesOf(saved)) },
		func() { reflect.Copy(live, saved) },
		func() func() {
			now := copyOfSlice(live)
			return func() { reflect.Copy(live, now) }
		},
	}
}

// holds reports whether an address is in one of the areas.
func (m *memory) holds(address unsafe.Pointer) bool {
	return slices.ContainsFunc(m.areas, func(area []byte) bool {
		return uintptr(address)-uintptr(unsafe.Pointer(unsafe.SliceData(area))) < uintptr(len(area))
	})
}

// keepSyncMap remembers the entries of a map, and what they refer to.
func (m *memory) keepSyncMap(live *sync.Map) {
	entries := func() map[any]any { return maps.Collect(live.Range) }
	save := func() func() {
		now := entries()
		return func() {
			for key := range live.Range { // Clear would replace the root, which another cell has
				live.Delete(key)
			}
			for key, value := range now {
				live.Store(key, value)
			}
		}
	}
	saved := entries()
	if !m.fits(len(saved), reflect.TypeFor[[2]any]()) {
		return
	}
	words := func(value any) [2]uintptr { return *(*[2]uintptr)(unsafe.Pointer(&value)) }
	changed := func() bool {
		return !maps.EqualFunc(entries(), saved, func(a, b any) bool { return words(a) == words(b) })
	}
	m.cells = append(m.cells, cell{m.name, changed, save(), save})
	for _, value := range saved {
		m.follow(reflect.ValueOf(&value).Elem())
	}
}

// keepObject remembers a closure and, at depth 1, the variables that it has captured. Their types are not known.
func (m *memory) keepObject(address uintptr, depth int) {
	object := heapObject(address)
	m.keep(reflect.ValueOf(object))
	for ; depth > 0 && len(object) >= int(unsafe.Sizeof(address)); object = object[unsafe.Sizeof(address):] {
		m.keepObject(*(*uintptr)(unsafe.Pointer(&object[0])), depth-1)
	}
}

func (m *memory) keepMap(live reflect.Value) {
	if live.IsNil() || !m.fits(live.Len(), live.Type().Elem()) {
		return
	}
	values := func(keys []reflect.Value) reflect.Value {
		all := reflect.MakeSlice(reflect.SliceOf(live.Type().Elem()), len(keys), len(keys))
		for i, key := range keys {
			if value := live.MapIndex(key); value.IsValid() {
				all.Index(i).Set(value)
			}
		}
		return all
	}
	save := func() func() {
		keys := live.MapKeys()
		now := values(keys)
		return func() {
			live.Clear()
			for i, key := range keys {
				live.SetMapIndex(key, now.Index(i))
			}
		}
	}
	keys := live.MapKeys()
	saved := values(keys)
	changed := func() bool { return live.Len() != len(keys) || !bytes.Equal(bytesOf(values(keys)), bytesOf(saved)) }
	m.cells = append(m.cells, cell{m.name, changed, save(), save})
	for i := range keys {
		m.follow(saved.Index(i))
	}
}

// keepLength remembers the state of a channel that serves as a semaphore.
func (m *memory) keepLength(c reflect.Value) {
	if c.Cap() == 0 || c.Type().ChanDir() != reflect.BothDir {
		return
	}
	length := c.Len()
	m.cells = append(m.cells, cell{m.name, func() bool { return c.Len() != length }, func() {
		for c.Len() > length {
			c.TryRecv()
		}
		for c.Len() < length && c.Type().Elem().Size() <= 1 {
			c.TrySend(reflect.Zero(c.Type().Elem()))
		}
	}, nil})
}

func copyOf(v reflect.Value) reflect.Value {
	c := reflect.New(v.Type()).Elem()
	c.Set(v)
	return c
}

func copyOfSlice(v reflect.Value) reflect.Value {
	c := reflect.MakeSlice(v.Type(), v.Len(), v.Len())
	reflect.Copy(c, v)
	return c
}

func bytesOf(slice reflect.Value) []byte {
	return unsafe.Slice((*byte)(slice.UnsafePointer()), slice.Len()*int(slice.Type().Elem().Size()))
}
