//go:build simnet_sched

package inside

import _ "unsafe" // for linkname

// Each message gets new goroutines, and growing their stacks from the default size takes a sixth of the time of a run.
// The setting lasts because processes run with GODEBUG=adaptivestackstart=0.
func init() { startingStackSize = max(startingStackSize, 8<<10) }

//go:linkname startingStackSize runtime.startingStackSize
var startingStackSize uint32
