package toolchain

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"go/version"
	"os/exec"
	"regexp"
	"slices"
	"strings"
)

const (
	// oldest and newest are the releases of Go that the edits fit.
	oldest, newest = "go1.26", "go1.27"
	needed         = "simulation needs Go 1.26 or 1.27"

	// preferred takes the place of any other release.
	preferred = "go1.26.8"

	// minimum is the first release that compiles simnet, which needs package testing/synctest.
	minimum = "go1.25"
)

// installed is what go env says of a toolchain.
type installed struct {
	GOROOT, GOVERSION, GOTOOLCHAIN, GOCACHE, GOMODCACHE, GOFLAGS, GOOS, GOARCH, GOEXPERIMENT, GOEXE string
}

// inspect describes the toolchain that the go command uses in dir.
func inspect(ctx context.Context, dir string, env []string) (in installed, err error) {
	s := Setup{program: "go", options: Options{Dir: dir, Env: env}}
	out, err := s.Command(ctx, "env", "-json", "GOROOT", "GOVERSION", "GOTOOLCHAIN", "GOCACHE", "GOMODCACHE", "GOFLAGS",
		"GOOS", "GOARCH", "GOEXPERIMENT", "GOEXE").Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && firstProblem(exit.Stderr) != "" {
		err = errors.New(firstProblem(exit.Stderr))
	}
	if err != nil {
		return in, err
	}
	err = json.Unmarshal(out, &in)
	return in, err
}

// language finds the release in versions such as "go1.26.1 X:jsonv2" and "devel go1.24-1a2b3c".
var language = regexp.MustCompile(`go1\.\d+`)

// compare orders the toolchain and a release. One that has no version, as before Go 1.16, comes first.
func (in installed) compare(release string) int {
	return version.Compare(language.FindString(in.GOVERSION), release)
}

func (in installed) supported() bool { return in.compare(oldest) >= 0 && in.compare(newest) <= 0 }

// A Release is the toolchain with which a package is simulated.
type Release struct {
	// Env makes the go command use it. It is empty if the go command does so anyway.
	Env []string

	in     installed
	advice string // if it is not supported: what is needed, and why that was not selected
}

// Version returns the GOVERSION of the toolchain.
func (r Release) Version() string { return r.in.GOVERSION }

// Select returns the toolchain that the go command uses in dir, with env added to its environment. If that one is not
// supported, it returns a supported one instead, provided that GOTOOLCHAIN allows a switch and the go command finds
// or downloads it.
func Select(ctx context.Context, dir string, env []string) (Release, error) {
	own, err := inspect(ctx, dir, env)
	if err != nil {
		return Release{}, cmp.Or(ctx.Err(), fmt.Errorf("go env: %w", err))
	}
	if own.supported() {
		return Release{in: own}, nil
	}
	other, err := switchFrom(ctx, own, dir, env)
	if err != nil {
		return Release{in: own, advice: fmt.Sprintf("%s (%v)", needed, err)}, ctx.Err()
	}
	return other, nil
}

// switchFrom returns a supported toolchain, or the reason why there is none.
func switchFrom(ctx context.Context, own installed, dir string, env []string) (Release, error) {
	if own.compare("go1.21") < 0 {
		return Release{}, errors.New("releases before 1.21 cannot switch to another")
	}
	// The user's mode is kept: "path" forbids downloads, and both let go.mod ask for a later release.
	mode := own.GOTOOLCHAIN[strings.LastIndex(own.GOTOOLCHAIN, "+")+1:]
	if mode != "auto" && mode != "path" {
		return Release{}, fmt.Errorf("GOTOOLCHAIN=%s forbids a switch; GOTOOLCHAIN=auto allows it", own.GOTOOLCHAIN)
	}
	selection := []string{"GOTOOLCHAIN=" + preferred + "+" + mode}
	other, err := inspect(ctx, dir, slices.Concat(env, selection))
	if err == nil && !other.supported() {
		err = fmt.Errorf("go.mod or go.work selects %s", other.GOVERSION)
	}
	return Release{Env: selection, in: other}, err
}

// Check returns an error if the toolchain is too old for any simulation.
func (r Release) Check() error {
	if r.in.compare(minimum) < 0 {
		return fmt.Errorf("%s is too old: %s", cmp.Or(r.in.GOVERSION, "the go command"), r.advice)
	}
	return nil
}
