//go:build unix && !aix && !solaris

package simnet

import "syscall"

func unlockFile(fd uintptr) { _ = syscall.Flock(int(fd), syscall.LOCK_UN) } // which fails if there can be no lock
