package inside

import (
	"reflect"
	"time"

	"github.com/mcheck/mcheck/internal/lab/task"
)

// A check of a history in simulated time never reaches its time limit, since computing takes no simulated time. The
// course's check needs the limit: it goes on with a key that takes long even if another key has shown a violation. So
// it is called outside of the bubble.

var (
	calls    = make(chan func())
	returned = make(chan struct{})
	open     bool             // the history of the present run was not judged
	illegal  []task.Operation // the history of the present run, if the course's check has rejected it
)

func answerCalls() {
	for call := range calls {
		call()
		returned <- struct{}{}
	}
}

// slowdown is by how much a check takes longer here, where a process has one thread.
const slowdown = 10

// InRealTime returns a check of histories, as package porcupine has it, whose limit is one of real time.
func InRealTime[M, H, I any, R ~string](check func(M, H, time.Duration) (R, I)) func(M, H, time.Duration) (R, I) {
	return func(model M, history H, limit time.Duration) (result R, info I) {
		history = separate(history)
		calls <- func() { result, info = check(model, history, slowdown*limit) }
		<-returned
		open = open || result == "Unknown"
		if result == "Illegal" {
			illegal = operations(reflect.ValueOf(history))
		}
		return result, info
	}
}

// BoolInRealTime is InRealTime for package linearizability of 2018, whose check also returns true at its time limit.
func BoolInRealTime[M, H any](check func(M, H, time.Duration) bool) func(M, H, time.Duration) bool {
	verbose := InRealTime(func(model M, history H, limit time.Duration) (string, any) {
		begin := time.Now()
		switch {
		case !check(model, history, limit):
			return "Illegal", nil
		case limit > 0 && time.Since(begin) >= limit:
			return "Unknown", nil
		}
		return "Ok", nil
	})
	return func(model M, history H, limit time.Duration) bool {
		result, _ := verbose(model, history, limit)
		return result != "Illegal"
	}
}

// separate returns a copy of a history in which each operation is invoked a nanosecond later. In simulated time a
// client invokes an operation at the instant of its previous response. The check would take the two as concurrent,
// and accept a read that misses the client's own write. No request reaches a server within a nanosecond.
func separate[H any](history H) H {
	given := reflect.ValueOf(history)
	if given.Kind() != reflect.Slice {
		return history
	}
	all := reflect.AppendSlice(reflect.Zero(given.Type()), given)
	for i := range all.Len() {
		call, end := member(all.Index(i), "Call"), member(all.Index(i), "Return")
		if call.CanInt() && call.CanSet() && end.CanInt() && call.Int() < end.Int() {
			call.SetInt(call.Int() + 1)
		}
	}
	return all.Interface().(H)
}

// member returns the field of a struct, which may be in an interface, or the zero Value if there is none.
func member(v reflect.Value, name string) reflect.Value {
	if v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	if v.Kind() != reflect.Struct {
		return reflect.Value{}
	}
	return v.FieldByName(name)
}

// operations reads a history. It returns nil unless all operations have the fields of the course's model.
func operations(history reflect.Value) (all []task.Operation) {
	known := history.Kind() == reflect.Slice
	number := func(v reflect.Value) int64 {
		switch {
		case v.CanInt():
			return v.Int()
		case v.CanUint():
			return int64(v.Uint())
		}
		known = false
		return 0
	}
	text := func(v reflect.Value) string {
		known = known && v.Kind() == reflect.String
		return v.String()
	}
	for i := 0; known && i < history.Len(); i++ {
		v := history.Index(i)
		in, out := member(v, "Input"), member(v, "Output")
		o := task.Operation{
			Client: -1, Call: number(member(v, "Call")), Return: number(member(v, "Return")),
			Kind: int(number(member(in, "Op"))), Key: text(member(in, "Key")),
			Input: text(member(in, "Value")), Output: text(member(out, "Value")),
		}
		if client := member(v, "ClientId"); client.IsValid() {
			o.Client = int(number(client))
		}
		if version := member(in, "Version"); version.IsValid() {
			if o.Kind == task.Get {
				version = member(out, "Version")
			}
			o.Versioned, o.Version, o.Err = true, uint64(number(version)), text(member(out, "Err"))
		}
		all = append(all, o)
	}
	if !known {
		return nil
	}
	return all
}
