//go:build simnet_net

package simnet

import (
	"flag"
	"strings"
	_ "unsafe" // for go:linkname
)

//go:linkname testingParsed testing.simParsed
var testingParsed func(*flag.FlagSet)

func init() { testingParsed = restoreFlags }

// restoreFlags sets the flags of package testing that the program has removed from os.Args. It also turns -test.v back
// on, since mcheck sim reads the output.
func restoreFlags(flags *flag.FlagSet) {
	task := assigned()
	if task == nil {
		return
	}
	quiet(1)
	defer quiet(-1)
	kept := map[string]bool{}
	flags.Visit(func(f *flag.Flag) { kept["-"+f.Name] = f.Name != "test.v" })
	for arg := range strings.SplitSeq(task.Args, "\n") {
		name, value, found := strings.Cut(arg, "=")
		if !found {
			value = "true"
		}
		if strings.HasPrefix(name, "-test.") && !kept[name] {
			_ = flags.Set(name[1:], value) // an invalid one is ignored, as without the simulator
		}
	}
}
