// Package toolchain prepares builds in which a seed decides the schedule. It edits a copy of a few files of the
// user's own Go toolchain, and hands them to the go command as an overlay. Package simnet uses the hooks that the
// edits add.
package toolchain

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/mcheck/mcheck/internal/base/child"
	"github.com/mcheck/mcheck/internal/base/userfile"
)

// Options describe the build that is to be prepared.
type Options struct {
	Dir  string   // where the go command will run; its go.mod may select the toolchain
	Env  []string // added to the environment of the go command
	Race bool     // the build uses the race detector

	// Debug keeps the tables that a debugger needs.
	Debug bool

	// Net adds the other groups of edits to the scheduler: the test harness, the network and the switching points.
	Net bool

	// Cache is the directory for the edited files. The default is mcheck/toolchain in the user's cache directory.
	Cache string

	// Compiling, if set, is called before the edited standard library is compiled for the first time, which can take
	// a minute.
	Compiling func()
}

// A Setup says how to build a program that imports simnet.
type Setup struct {
	// Scheduled reports whether the seed decides the schedule, and Net whether the test harness is edited.
	Scheduled, Net bool

	// Warning is one line that says which edits could not be made and what follows from that, or is empty.
	Warning string

	// Missing is such a line for the optional groups of edits. Without them, a seed still decides its run.
	Missing string

	// Replace has the entries that the build's overlay must include.
	Replace map[string]string

	// GOROOT is where tracebacks of the program place the standard library.
	GOROOT string

	// Release is the toolchain, without the edits.
	Release Release

	program  string
	tags     []string
	ldflags  string // of GOFLAGS
	gcflags  string // those of GOFLAGS that apply to all packages
	toolexec string // set if Net is
	options  Options
}

// The build tags that select files of simnet.
const (
	linkTag  = "simnet_runtime" // it may link to internals of the runtime
	schedTag = "simnet_sched"
	netTag   = "simnet_net"
)

// Variable is the environment variable that selects the fallback if it is set to "off".
const Variable = "MCHECK_SCHEDULER"

// Flags returns the flags of the build, other than -overlay. They include -race if Options.Race is set.
func (s *Setup) Flags() []string {
	strip := "-s -w " // without tables for debuggers a program links in half the time
	if s.options.Debug {
		strip = ""
	}
	link := strings.TrimSpace("-ldflags=-checklinkname=0 " + strip + s.ldflags)
	flags := []string{"-trimpath=false", "-tags=" + strings.Join(s.tags, ","), link}
	if s.options.Race {
		flags = append(flags, "-race")
	}
	if s.toolexec != "" {
		flags = append(flags, "-toolexec="+s.toolexec)
	}
	return flags
}

// Command returns the go command with these arguments, with its directory and environment set. A build must use it,
// and pass Flags and the overlay.
func (s *Setup) Command(ctx context.Context, args ...string) *exec.Cmd {
	c := child.Command(ctx, s.program, args...)
	c.Dir = s.options.Dir
	c.Env = append(child.Environ(ctx, c), s.options.Env...)
	return c
}

// WriteOverlay writes a file for -overlay with the entries of Replace and more.
func (s *Setup) WriteOverlay(file string, more map[string]string) error {
	all := map[string]string{}
	maps.Copy(all, s.Replace)
	maps.Copy(all, more)
	content, err := json.Marshal(struct{ Replace map[string]string }{all})
	if err != nil {
		return err
	}
	return writeFile(file, content)
}

// Prepare returns the Setup for the toolchain that Select chooses in o.Dir. If that toolchain cannot be edited, the
// Setup has a Warning. It returns an error only if go does not run at all or is too old, this program is not found, or
// ctx ends.
func Prepare(ctx context.Context, o Options) (*Setup, error) {
	return prepare(ctx, o, allParts)
}

func prepare(ctx context.Context, o Options, parts []part) (*Setup, error) {
	if o.Compiling != nil {
		o.Compiling = sync.OnceFunc(o.Compiling)
	}
	release, err := Select(ctx, o.Dir, o.Env)
	if err != nil {
		return nil, err
	}
	if err := release.Check(); err != nil {
		return nil, err
	}
	o.Env = slices.Concat(o.Env, release.Env)
	plain := &Setup{Release: release, program: "go", options: o}
	in := release.in
	plain.GOROOT, plain.tags = in.GOROOT, userTags(in.GOFLAGS)
	plain.ldflags = flagValue(in.GOFLAGS, "ldflags")
	if flags, ok := strings.CutPrefix(flagValue(in.GOFLAGS, "gcflags"), "all="); ok {
		plain.gcflags = flags
	}

	const realNet = "net.Dial and net.Listen use the real network"
	var harnessErr error
	if o.Net {
		var full *Setup
		var missing, lost string
		if in.compare(newest) > 0 {
			parts, lost = fittingPoints(parts, in.GOROOT)
		}
		missing, harnessErr = mostGroups(parts, func(p patch) (err error) {
			full, err = plain.edited(ctx, in, p)
			return err
		})
		if harnessErr == nil {
			full.Net, full.Missing = true, cmp.Or(missing, lost)
			full.toolexec, err = toolexec(flagValue(in.GOFLAGS, "toolexec"))
			return full, err
		}
	}
	s, err := plain.edited(ctx, in, without(parts, harnessGroup, networkGroup, pointsGroup))
	if err == nil && o.Net {
		s.Warning = fmt.Sprintf("the edits of the %s do not fit %s (%v); %s",
			harnessGroup, in.GOVERSION, harnessErr, realNet)
		s.addAdvice()
	}
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	if err == nil {
		return s, nil
	}
	plain.Warning = fmt.Sprintf("cannot control the scheduler of %s (%v); a seed may not repeat its run, "+
		"and goroutines do not stall", in.GOVERSION, err)
	if o.Net {
		plain.Warning += "; " + realNet
	}
	plain.addAdvice()
	if _, err := newTree(in.GOROOT).apply(reseedable); err == nil {
		plain.tags = append(plain.tags, linkTag)
	}
	return plain, nil
}

// addAdvice ends the warning about an unsupported toolchain with the release that is needed.
func (s *Setup) addAdvice() {
	if s.Release.advice != "" {
		s.Warning += "; " + s.Release.advice
	}
}

// userTags returns the build tags in GOFLAGS, which a -tags flag would otherwise override.
func userTags(goflags string) []string {
	return strings.FieldsFunc(flagValue(goflags, "tags"), func(r rune) bool { return r == ',' })
}

// goflag matches an entry of GOFLAGS, which may be quoted as a whole.
var goflag = regexp.MustCompile(`"([^"]*)"|'([^']*)'|(\S+)`)

// SplitFlags returns the entries of GOFLAGS.
func SplitFlags(goflags string) (flags []string) {
	for _, m := range goflag.FindAllStringSubmatch(goflags, -1) {
		flags = append(flags, m[1]+m[2]+m[3])
	}
	return flags
}

// flagValue returns the last value of a flag in GOFLAGS.
func flagValue(goflags, name string) (value string) {
	for _, flag := range SplitFlags(goflags) {
		if v, ok := strings.CutPrefix(strings.TrimLeft(flag, "-"), name+"="); ok {
			value = v
		}
	}
	return value
}

// edited returns s with the edits, which it has seen compile.
func (s Setup) edited(ctx context.Context, in installed, p patch) (*Setup, error) {
	if os.Getenv(Variable) == "off" {
		return nil, errors.New(Variable + " is off")
	}
	cache := cacheDir(s.options.Cache, in.GOCACHE)
	files, err := newTree(in.GOROOT).applyCached(cache, p.edits)
	if err != nil {
		return nil, err
	}
	for dir, text := range p.added {
		files[dir+"/"+addedName] = text
	}
	maps.Copy(files, p.files)
	if userfile.Within(in.GOMODCACHE, in.GOROOT) {
		if s.GOROOT, err = alias(cache, in.GOROOT); err != nil {
			return nil, err
		}
		s.program = filepath.Join(s.GOROOT, "bin", "go"+in.GOEXE)
		s.options.Env = append(slices.Clone(s.options.Env), "GOROOT="+s.GOROOT, "GOTOOLCHAIN=local")
	}
	dir := filepath.Join(cache, digest(s.GOROOT, in.GOVERSION, sha256.Sum256(pack(files))))
	s.Replace = map[string]string{}
	for name, text := range files {
		file := filepath.Join(dir, strings.ReplaceAll(name, "/", "-"))
		if err := writeFile(file, []byte(text)); err != nil {
			return nil, err
		}
		s.Replace[filepath.Join(s.GOROOT, "src", filepath.FromSlash(name))] = file
	}
	s.tags, s.Scheduled = slices.Concat(s.tags, p.tags), true
	compiled := filepath.Join(dir, "compiled-"+digest(in.GOOS, in.GOARCH, in.GOEXPERIMENT, s.Flags()))
	if _, err := os.Stat(compiled); err == nil {
		return &s, nil
	}
	if err := s.compile(ctx, filepath.Join(dir, "overlay.json"), slices.Sorted(maps.Keys(p.added))); err != nil {
		return nil, err
	}
	return &s, writeFile(compiled, nil)
}

// compile builds the edited packages. The go command caches them for the build that follows.
func (s *Setup) compile(ctx context.Context, overlay string, packages []string) error {
	if err := s.WriteOverlay(overlay, nil); err != nil {
		return err
	}
	if s.options.Compiling != nil {
		s.options.Compiling()
	}
	args := slices.Concat([]string{"build", "-overlay=" + overlay}, s.Flags(), packages)
	out, err := s.Command(ctx, args...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("the edited standard library does not compile: %s", cmp.Or(firstProblem(out), err.Error()))
	}
	return nil
}

// firstProblem returns the first message in the output of the go command.
func firstProblem(out []byte) string {
	for line := range strings.Lines(string(out)) {
		isProgress := strings.HasPrefix(line, "#") || strings.HasPrefix(line, "go: downloading ")
		if line = strings.TrimSpace(line); line != "" && !isProgress {
			return line
		}
	}
	return ""
}
