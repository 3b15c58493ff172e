package cli

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"strings"

	"github.com/spf13/cobra"
)

const modulePath = "github.com/mcheck/mcheck"

func versionCommand(a *app, name string) *cobra.Command {
	return &cobra.Command{
		Use: "version", Short: "print the version", GroupID: groupVerbs, Args: noWords,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(*cobra.Command, []string) error {
			info, ok := debug.ReadBuildInfo()
			if !ok {
				info = &debug.BuildInfo{}
			}
			_, err := fmt.Fprintf(a.out, "%s %s (%s %s/%s)\n", name, version(info), runtime.Version(), runtime.GOOS, runtime.GOARCH)
			return err
		},
	}
}

// version identifies a build. Unless the versions of its modules do that, it ends with a hash of the executable.
func version(info *debug.BuildInfo) string {
	const digits = 12
	text := moduleVersions(info)
	committed := text != "(devel)" && !strings.HasSuffix(text, "+dirty")
	if committed && info.Main.Path == modulePath { // another module may have replaced mcheck
		return text
	}
	identity, err := executableIdentity()
	if err != nil {
		return text + ", unknown build"
	}
	return text + ", build " + identity[len(identity)-digits:]
}

// moduleVersions returns the version of this library in a build, and the program's own
// when that is another module.
func moduleVersions(info *debug.BuildInfo) string {
	own := func(m debug.Module) string {
		if m.Version == "" {
			return "(devel)"
		}
		return m.Version
	}
	if info.Main.Path == modulePath || info.Main.Path == "" {
		return own(info.Main)
	}
	text := own(info.Main)
	for _, d := range info.Deps {
		if d.Path == modulePath {
			text += ", mcheck " + own(*d)
		}
	}
	return text
}
