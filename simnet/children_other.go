//go:build !unix

package simnet

// hadChildren cannot rule it out on this system.
func hadChildren() bool { return true }
