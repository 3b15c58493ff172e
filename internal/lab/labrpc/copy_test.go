package labrpc

import (
	"encoding/gob"
	"reflect"
	"testing"
	"testing/quick"
	"time"
)

type command struct {
	Op     string
	Keys   []int
	Seen   map[string]int
	Shards [3]uint8
	At     *int
	Last   *inner
	Nested []inner
	Any    any
	own    int
}

type inner struct {
	Client int64
	Data   []byte
	Done   bool
}

// TestCopiesAsGob: a receiver has what gob would have given it.
func TestCopiesAsGob(t *testing.T) {
	gob.Register(time.Time{})
	gob.Register(inner{})
	gob.Register([]int{})
	zero := 0
	check := func(c command) bool {
		var copied, decoded command
		convey(reflect.ValueOf(c), reflect.ValueOf(&copied))
		byGob(reflect.ValueOf(c), reflect.ValueOf(&decoded).Elem())
		if !reflect.DeepEqual(copied, decoded) {
			t.Errorf("of %+v the receiver has\n%+v, with gob\n%+v", c, copied, decoded)
			return false
		}
		return true
	}
	for _, c := range []command{
		{Keys: []int{}, Seen: map[string]int{}, At: &zero, Last: &inner{}, own: 1},
		{Any: time.Unix(1, 0)},
		{Any: inner{Client: 1, Data: []byte{}}},
		{Any: []int{1}},
		{Any: []int{}},
		{Any: &inner{}},
		{Any: 0},
	} {
		check(c)
	}
	generated := func(op string, keys []int, seen map[string]int, shards [3]uint8, at *int, last *inner, nested []inner) bool {
		return check(command{Op: op, Keys: keys, Seen: seen, Shards: shards, At: at, Last: last, Nested: nested})
	}
	if err := quick.Check(generated, nil); err != nil {
		t.Error(err)
	}
}
