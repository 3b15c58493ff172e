// Package effects finds time, randomness, timers and goroutines in the sources of a model. A search runs each step
// once, so it sees only one of the results that such code can have.
//
// The running program says which functions belong to the model (roots.go), and the go command where their sources are
// (load.go). The analysis follows values from these functions through all that they call (flow.go, calls.go,
// library.go). What they capture is traced to its definitions (index.go).
//
// An effect is certain only if its way to the state or a condition is followed exactly. Wherever the analysis loses
// track of it, the error can be lifted with Model.HarmlessCalls (escape.go). It passes in silence only if
// all its ways end, as in a log.
package effects

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/base/userfile"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

// Report is what Check has found, short of an error.
type Report struct {
	Warnings []string // to be shown directly under the verdict
	Unseen   []string // for the ledger: where mcheck could not look
	Doubts   reservation.List

	unread []string // the names in a model with processes whose sources were not found
}

// Annotate adds the report to the result of a search.
func (r Report) Annotate(result *explorer.Result) {
	result.Warnings = append(result.Warnings, r.Warnings...)
	result.Ledger.State = append(result.Ledger.State, r.Unseen...)
	if claimsNoRun := result.Verdict == explorer.Holds || result.Verdict == explorer.NotShown; claimsNoRun {
		for _, x := range r.Doubts {
			result.Reserve(x, nil)
			*result = *result.Judged()
		}
	}
}

// maxFindings is the number of calls that a report or an error names.
const maxFindings = 5

// UncertainError refuses a model that may depend on time, randomness, a timer or a goroutine.
type UncertainError struct{ error }

// Check analyses the functions of a model. It returns an error if the model depends on time, randomness, a timer or a
// goroutine, or may do so. Built-in models are not analysed, and a TLA+ module has the warnings of its loader.
// Check also makes later searches repeat the steps of the actions that may depend on the order of a map.
func Check(ctx context.Context, model spec.Checkable) (Report, error) {
	if adapted, ok := model.(interface{ Unwrap() spec.Checkable }); ok {
		return Check(ctx, adapted.Unwrap())
	}
	if module, ok := model.(interface{ Doubts() []string }); ok {
		return Report{Warnings: module.Doubts()}, nil
	}
	m := model.Untyped()
	if m.Interpreted != nil {
		return Report{}, nil
	}
	s := subjectOf(model, m)
	s.Roots = slices.DeleteFunc(s.Roots, root.builtIn)
	if len(s.Roots) == 0 {
		return Report{}, nil
	}
	r := cached(ctx, s)
	if noteMapOrder(m, r.MapOrder); r.Reflects {
		machine.NoteReflection(m)
	}
	report, err := r.report(m.Name, m.HarmlessCalls)
	if s.HasProcesses && report.Unseen != nil {
		report = unreadProcesses(report, s.Names)
	}
	return report, err
}

// A finding is a call on which the model depends.
type finding struct {
	Call    string
	Text    string
	Remedy  string
	Certain bool
}

// result is the analysis of a subject, as the cache stores it.
type result struct {
	Findings []finding
	MapOrder []string         // the roles of the functions that may depend on the order of a map
	Reflects bool             // an analysed package imports package reflect
	Unseen   string           // why some code was not analysed
	Files    map[string]stamp // those on which the result depends
}

func (r *result) report(model string, harmless []string) (out Report, err error) {
	var certain, uncertain, calls []string
	for _, f := range r.Findings {
		switch {
		case f.Certain && strings.Contains(strings.Join(certain, ""), f.Remedy):
			certain = append(certain, f.Text)
		case f.Certain:
			certain = append(certain, f.Text+f.Remedy)
		case !slices.Contains(harmless, f.Call):
			uncertain, calls = append(uncertain, f.Text+f.Remedy), append(calls, strconv.Quote(f.Call))
		}
	}
	refusal := func(texts []string, remedy string) error {
		if r.newerThanProgram() {
			remedy = "; the sources are newer than this program, so build it again"
		}
		return fmt.Errorf("model %s: %s%s", model, strings.Join(atMost(slices.Compact(texts)), "; also, "), remedy)
	}
	if len(certain) > 0 {
		return Report{}, refusal(certain, "")
	}
	if len(uncertain) > 0 {
		slices.Sort(calls)
		return Report{}, &UncertainError{refusal(uncertain, "; if you are sure that no result affects the model, set "+
			"HarmlessCalls: []string{"+strings.Join(slices.Compact(calls), ", ")+"} in it")}
	}
	if r.Unseen != "" {
		out.Unseen = []string{"not checked for time, randomness, timers and goroutines: " + r.Unseen}
	}
	return out, nil
}

func atMost(texts []string) []string {
	if more := len(texts) - maxFindings; more > 1 {
		return append(texts[:maxFindings], fmt.Sprintf("%d more calls are not listed", more))
	}
	return texts
}

// ofGoCommand matches the work directory of the go command, and the directory of a program in a build cache.
var ofGoCommand = regexp.MustCompile(`go-build\d+[/\\]|[0-9a-f]{64}-d[/\\]`)

// RunByGo reports whether a path is that of a program that go run or go test has started.
func RunByGo(program string) bool { return ofGoCommand.MatchString(program) }

// newerThanProgram reports whether a source file may differ from what was compiled.
func (r *result) newerThanProgram() bool {
	program, err := os.Executable()
	if err != nil || RunByGo(program) { // go run and go test have just checked it
		return false
	}
	built := stampOf(program).Modified
	for name, s := range r.Files {
		if filepath.Ext(name) == ".go" && s.Modified > built {
			return true
		}
	}
	return false
}

// A stamp changes when a file does.
type stamp struct{ Size, Modified int64 }

func stampOf(name string) stamp {
	info, err := os.Stat(name)
	if err != nil {
		return stamp{}
	}
	return stamp{info.Size(), info.ModTime().UnixNano()}
}

func (r *result) current() bool {
	for name, s := range r.Files {
		if stampOf(name) != s {
			return false
		}
	}
	return len(r.Files) > 0
}

// revision must change when the analysis does, since a development build has no version.
const revision = 28

// cacheBytes limits the stored results, of which each directory and each build adds one.
const cacheBytes = 4 << 20

// results holds the *result of each key that this process has asked for.
var results sync.Map

// cached returns the analysis from memory or from the user's cache directory, or else makes and stores it.
func cached(ctx context.Context, s subject) *result {
	dir, _ := os.Getwd() // it decides where sources with trimmed paths are found
	build, _ := debug.ReadBuildInfo()
	key := fmt.Sprintf("%x.json", sha256.Sum256(fmt.Append(nil, revision, s, dir, build)))
	if r, ok := results.Load(key); ok {
		return r.(*result)
	}
	r := new(result)
	caches, noCache := os.UserCacheDir()
	file := filepath.Join(caches, "mcheck", "effects", key)
	if data, err := os.ReadFile(file); err != nil || json.Unmarshal(data, r) != nil || !r.current() {
		r = analyse(ctx, s)
		// The cache is optional, and a file that is written in part is not valid JSON.
		data, err := json.Marshal(r)
		if err == nil && noCache == nil && r.Unseen == "" && os.MkdirAll(filepath.Dir(file), 0o700) == nil {
			_ = os.WriteFile(file, data, 0o600)
			userfile.Trim(filepath.Dir(file), ".json", cacheBytes)
		}
	}
	if ctx.Err() == nil {
		results.Store(key, r)
	}
	return r
}

func analyse(ctx context.Context, s subject) (r *result) {
	defer func() {
		if cause := recover(); cause != nil { // the sources need not be those that compiled
			r = &result{Unseen: fmt.Sprint("the analysis of the sources failed: ", cause)}
		}
	}()
	p, err := load(ctx, s.Roots)
	if err != nil {
		return &result{Unseen: err.Error()}
	}
	r = &result{Files: p.stamps, Unseen: p.unseen}
	for _, q := range p.analysed {
		r.Reflects = r.Reflects || slices.Contains(q.Imports, "reflect")
	}
	isSuspect := p.suspect()
	if !isSuspect && !p.hasMaps() && !s.HasProcesses {
		return r
	}
	x := newIndex(p, s)
	for k := 0; s.HasProcesses && k < len(p.analysed); k++ {
		carried, _ := carriedVariables(p.fset, p.analysed[k].files, p.info, s.Names)
		r.Findings = append(r.Findings, carried...)
	}
	if isSuspect {
		r.Findings = append(r.Findings, newFlow(x).run()...)
	}
	r.MapOrder, r.Unseen = x.rolesUsingMapOrder(), p.unseen
	return r
}
