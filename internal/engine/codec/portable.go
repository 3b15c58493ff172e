//go:build !gc || go1.28 || purego

package codec

import "reflect"

// This file replaces linked.go for releases of Go that were not tested. Code that needs an answer from the runtime
// tests linked, and refuses the value.

const linked = false

func linkedTypes() map[uint64][]reflect.Type { return nil }

// isGlobal takes every error for a package-level one, so that two errors are never taken for the same.
func isGlobal(error) bool { return true }

func inOneObject(_, _, _ uintptr) bool { return false }
