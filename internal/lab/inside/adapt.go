package inside

import (
	"bytes"
	"reflect"
	"slices"
	"strings"
	"sync"
	"unsafe"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/simnet"
)

// The Persister and ApplyMsg differ between years and students. This file adapts to them and checks the adaptation:
// what cannot be observed is reported, and findings that would rest on it are dropped.

// What mcheck may be unable to observe.
const (
	gapDisk    = "crashes and restarts, because mcheck cannot read and copy this Persister"
	gapWrites  = "persistence, because the Persister is written other than through its exported methods"
	gapApplies = "State Machine Safety and progress, because mcheck finds no command and index in ApplyMsg"
	gapStart   = "log replication, because there is no method Start(command any) (int, int, bool)"
	gapSnap    = "snapshots, because there is no method Snapshot(int, []byte) or no field ApplyMsg.SnapshotValid"
)

var gaps sync.Map // those of the constants above that apply

func hasGap(gap string) bool {
	_, ok := gaps.Load(gap)
	return ok
}

// seesCommands reports whether mcheck can submit commands and see them applied.
func seesCommands() bool { return !hasGap(gapApplies) && !hasGap(gapStart) }

func keys(m *sync.Map) (all []string) {
	m.Range(func(key, _ any) bool {
		all = append(all, key.(string))
		return true
	})
	slices.Sort(all)
	return all
}

// qualify adds the gaps to a report and removes the findings that depend on them.
func qualify(r *task.Report, run []simnet.Event) {
	if r.Fatal == "" { // otherwise a Persister may be locked
		disks.Range(func(p, d any) bool {
			if contents(p) != *d.(*usedDisk).recorded.Load() {
				gaps.Store(gapWrites, nil)
			}
			return true
		})
	}
	disks.Clear()
	if hasGap(gapDisk) && r.Test == "" && slices.ContainsFunc(run, func(e simnet.Event) bool {
		return e.Kind == simnet.Crashed
	}) {
		r.Verdict = figure2.Verdict{}
	}
	if hasGap(gapWrites) {
		r.Verdict.Departures = slices.DeleteFunc(r.Verdict.Departures, func(f figure2.Finding) bool {
			return f.Mistake == figure2.ForgottenVote || f.Mistake == figure2.NotStored || f.Mistake == figure2.LostSnapshot
		})
	}
	r.Unobserved, r.Inferred, r.Busy = keys(&gaps), keys(&inferred), keys(&busy)
	r.DiskUnobserved = hasGap(gapDisk) || hasGap(gapWrites)
}

// NewPersister is the lab's MakePersister, if it has one.
var NewPersister func() any

// stored returns the state and the snapshot in a Persister, and whether it has a method that returns the state.
func stored(p any) (state, snapshot []byte, ok bool) {
	if p, ok := p.(Persister); ok {
		return p.ReadRaftState(), p.ReadSnapshot(), true
	}
	v := reflect.ValueOf(p)
	for i := range v.NumMethod() {
		read, reads := v.Method(i).Interface().(func() []byte)
		switch {
		case reads && strings.Contains(plain(v.Type().Method(i).Name), "snap"):
			snapshot = append(snapshot, read()...)
		case reads:
			state, ok = append(state, read()...), true
		}
	}
	return state, snapshot, ok
}

func snapshotOf(p any) []byte {
	_, snapshot, _ := stored(p)
	return snapshot
}

// contents returns the digests of what a Persister holds.
func contents(p any) figure2.Persisted {
	state, snapshot, ok := stored(p)
	if !ok {
		gaps.Store(gapDisk, nil)
	}
	e := figure2.Persisted{State: Digest(state)}
	if len(snapshot) > 0 {
		e.Snapshot = Digest(snapshot)
	}
	return e
}

// copyOf returns a Persister with the current contents of from, which a crashed server may still write to. It uses the
// course's Copy, or else fills the empty Persister to, and checks that the copy reads back the same.
func copyOf[P any](from, to P) P {
	before := contents(from)
	switch original := any(from).(type) {
	case interface{ Copy() P }:
		to = original.Copy()
	default:
		if !copyFields(from, to) {
			gaps.Store(gapDisk, nil)
		}
	}
	if any(to) == any(from) || contents(to) != before && contents(from) == before {
		gaps.Store(gapDisk, nil)
	}
	return to
}

// copyFields copies a struct except for its locks, and reports whether the copy shares nothing with it.
func copyFields(from, to any) bool {
	source, target := reflect.ValueOf(from).Elem(), reflect.ValueOf(to).Elem()
	if source.Kind() != reflect.Struct {
		return false
	}
	for i := range source.NumField() {
		open := func(v reflect.Value) reflect.Value {
			return reflect.NewAt(v.Field(i).Type(), unsafe.Pointer(v.Field(i).UnsafeAddr())).Elem()
		}
		switch f := open(source); {
		case strings.HasSuffix(f.Type().String(), "Mutex"):
		case f.Kind() == reflect.Slice && f.Type().Elem().Kind() == reflect.Uint8:
			open(target).SetBytes(bytes.Clone(f.Bytes()))
		case f.CanInt() || f.CanUint() || f.Kind() == reflect.Bool || f.Kind() == reflect.String:
			open(target).Set(f)
		default:
			return false
		}
	}
	return true
}

// applyField returns the first of the named fields that m has and that passes ok.
func applyField(m reflect.Value, ok func(reflect.Value) bool, names ...string) reflect.Value {
	for _, name := range names {
		if m.Kind() == reflect.Struct {
			if f := m.FieldByName(name); f.IsValid() && ok(f) {
				return f
			}
		}
	}
	return reflect.Value{}
}

func isBool(v reflect.Value) bool { return v.Kind() == reflect.Bool }

// applyMsg reads an ApplyMsg. Until 2017 it was {Index, Command, UseSnapshot, Snapshot}, without CommandValid.
func applyMsg(m reflect.Value) any {
	command := applyField(m, reflect.Value.CanInterface, "Command")
	index := applyField(m, reflect.Value.CanInt, "CommandIndex", "Index")
	if !command.IsValid() || !index.IsValid() {
		gaps.Store(gapApplies, nil)
		return nil
	}
	valid, snapshot := applyField(m, isBool, "CommandValid"), applyField(m, isBool, "SnapshotValid", "UseSnapshot")
	isSnapshot := snapshot.IsValid() && snapshot.Bool()
	if valid.IsValid() && valid.Bool() || !valid.IsValid() && !isSnapshot {
		return figure2.Applied{Index: int(index.Int()), Command: Text(command.Interface())}
	}
	last, term := applyField(m, reflect.Value.CanInt, "SnapshotIndex"), applyField(m, reflect.Value.CanInt, "SnapshotTerm")
	data := applyField(m, func(v reflect.Value) bool { return v.Type() == reflect.TypeFor[[]byte]() }, "Snapshot")
	if !isSnapshot || !last.IsValid() || !term.IsValid() || !data.IsValid() {
		return nil
	}
	return figure2.SnapshotApplied{Index: int(last.Int()), Term: int(term.Int()), Snapshot: Digest(data.Bytes())}
}
