//go:build !gc || purego

package codec

import "reflect"

// This file replaces linked.go for other compilers, and with the tag purego. Code that needs an answer from the runtime
// calls linked, and refuses the value.

func linked() bool { return false }

func linkedTypes() map[uint64][]reflect.Type { return nil }

// isGlobal takes every error for a package-level one, so that two errors are never taken for the same.
func isGlobal(error) bool { return true }

func inOneObject(_, _, _ uintptr) bool { return false }
