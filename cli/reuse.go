package cli

// This file decides which commands keep and reuse results, and says what they have reused.

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/check/fork"
	"github.com/mcheck/mcheck/internal/check/reuse"
	"github.com/mcheck/mcheck/internal/model/builtin"
)

const noCacheHelp = "neither use nor keep earlier results"

// mainKey marks the context of Main. A caller of Run may pass other models each time.
type mainKey struct{}

// reusableFlags lists the flags, besides constants, that are in the key of a result or have no effect on it.
var reusableFlags = []string{
	"out", "title", "author", "short", "write-up", "json", "junit", "quiet", "no-cache",
	"workers", "proof", "quick", "all-sizes", "property", nodesFlag,
}

// reuseResults lets prove and report reuse what this executable has found to hold. A check only adds to that.
func (a *app) reuseResults(c *cobra.Command, verb string, e *catalog.Entry) {
	if !slices.Contains([]string{checkVerb, "prove", "report"}, verb) {
		return
	}
	run := c.RunE
	c.RunE = func(c *cobra.Command, args []string) error {
		if flagValue[bool](c.Flags(), "no-cache") {
			c.SetContext(reuse.Refuse(c.Context()))
		} else if a.results = openResults(c, e, verb != checkVerb); a.results != nil {
			c.SetContext(reuse.With(c.Context(), a.results))
			defer a.closeResults()
		}
		return run(c, args)
	}
}

// openResults returns nil unless the executable and the keys cover all inputs of a command.
func openResults(c *cobra.Command, e *catalog.Entry, reads bool) *reuse.Session {
	allowed := c.Context().Value(mainKey{}) != nil && os.Getenv("MCHECK_REUSE") != "off"
	c.Flags().Visit(func(f *pflag.Flag) {
		allowed = allowed && (paramNamed(e, f.Name) != nil || slices.Contains(reusableFlags, f.Name))
	})
	keepsNothing := !reads && e.Original == nil // only the check of a copy has searches that a proof repeats
	if !allowed || keepsNothing || !builtin.Unedited(e) && !fork.Hermetic(e) {
		return nil
	}
	caches, err := os.UserCacheDir()
	if err != nil {
		return nil
	}
	program, err := executableIdentity()
	if err != nil {
		return nil
	}
	return &reuse.Session{Dir: filepath.Join(caches, "mcheck", "results"), Program: program, Entry: new(*e), Reads: reads}
}

func (a *app) closeResults() {
	a.results.Close()
	reused := a.results.Reused()
	var counts []string
	for _, kind := range slices.Sorted(maps.Keys(reused)) {
		counts = append(counts, fmt.Sprintf("%s: %d", kind, reused[kind]))
	}
	if counts != nil {
		_, _ = fmt.Fprintf(a.err, "reused earlier results (%s); --no-cache repeats them\n", strings.Join(counts, ", "))
	}
}

// withReused adds the counts of reused results, if there are any, to the JSON object of a result.
func withReused(r outcome.Result, reused map[reuse.Kind]int) outcome.Result {
	if len(reused) == 0 {
		return r
	}
	return assembled{r.Outcome(), r.Text, func(w io.Writer) error {
		var object bytes.Buffer
		if err := r.JSON(&object); err != nil {
			return err
		}
		counts, _ := json.Marshal(reused) // of strings and numbers
		fields := bytes.TrimSuffix(bytes.TrimSpace(object.Bytes()), []byte("}"))
		return writeJSON(w, json.RawMessage(fmt.Appendf(fields, `,"reused_results":%s}`, counts)))
	}}
}
