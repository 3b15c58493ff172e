//go:build simnet_runtime

package inside

import _ "unsafe" // for go:linkname, which needs the linker flag that comes with this build tag

// The layout is that of Go 1.25 and 1.26.
type exitHook struct {
	run       func()
	onFailure bool
}

//go:linkname addExitHook internal/runtime/exithook.Add
func addExitHook(exitHook)

func init() { atExit = func(f func()) { addExitHook(exitHook{f, true}) } }
