//go:build !unix || aix || solaris

package simnet

func unlockFile(uintptr) {}
