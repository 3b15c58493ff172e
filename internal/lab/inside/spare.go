package inside

// This file tells a message that lacks a field of Figure 2 from one that may have it under an unknown name.

import (
	"reflect"
	"slices"
	"sync"
)

// hasSpare says, by the name of each message type with missing fields, whether another field could be one of them.
var hasSpare sync.Map

// senderName matches the fields for Figure 2's candidateId and leaderId, which mcheck does not need to read.
var senderName = words(`(candidate|leader|sender|server|peer|node|from)(id)?|id|me`)

// noteSpareFields updates hasSpare after a message has been read.
func (r *reader) noteSpareFields() {
	if len(r.missing) == 0 {
		return
	}
	t := r.v.Type()
	if known, _ := hasSpare.LoadOrStore(t.Name(), false); known.(bool) {
		return
	}
	if slices.ContainsFunc(reflect.VisibleFields(t), r.isSpare) {
		hasSpare.Store(t.Name(), true)
	}
}

// isSpare reports whether a field was not read, and could hold one of the missing values.
func (r *reader) isSpare(f reflect.StructField) bool {
	isWithin := func(index []int) bool {
		return len(index) >= len(f.Index) && slices.Equal(index[:len(f.Index)], f.Index)
	}
	if !f.IsExported() || slices.ContainsFunc(r.used, isWithin) || senderName.MatchString(plain(f.Name)) {
		return false
	}
	isFlag := func(field string) bool { return hints[field].kind == reflect.Bool }
	return f.Type.Kind() != reflect.Bool || slices.ContainsFunc(r.missing, isFlag)
}

// fullyRead lists the message types that have missing fields, and no spare ones.
func fullyRead() (types []string) {
	for name, spare := range hasSpare.Range {
		if !spare.(bool) {
			types = append(types, name.(string))
		}
	}
	slices.Sort(types)
	return types
}
