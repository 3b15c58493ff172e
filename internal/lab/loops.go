package lab

// paced is the file that a package gets whose loops splice.Pacing has changed.
const paced = `package %[1]s

import inside %[2]q

func mcheckNewLoop(counts bool) inside.Loop { return inside.NewLoop(counts) }
`

// mayPoll reports whether a package may wait for other goroutines in a loop. The checks of histories only compute, and
// do so in real time.
func mayPoll(p goPackage) bool {
	_, checks := historyChecks[p.Name]
	return !checks && p.Name != "labgob"
}
