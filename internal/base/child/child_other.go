//go:build !unix && !windows

package child

import "os/exec"

type group struct{}

func newGroup(_, _ string) *group { return nil }
func (*group) add(*exec.Cmd)      {}
func (*group) end()               {}

// Resident returns 0: the memory that a process holds is unknown.
func Resident(int) uint64 { return 0 }
