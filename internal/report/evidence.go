package report

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/input"
	"github.com/mcheck/mcheck/internal/show/display"
)

// evidence is what evidence.json holds.
type evidence struct {
	Format  string `json:"format"`
	Version string `json:"version"` // of the program that wrote it
	// Sources is a hash of the files that the model is written in: those of its own
	// package, tests aside, and not of the libraries that it uses.
	Sources string `json:"sources"`
	// Hidden stands for the bug in a blind report: a hash that Verify can recognize.
	Hidden  string          `json:"hidden,omitempty"`
	Options options         `json:"options"`
	Digests []string        `json:"digests"` // of the states of each level
	Result  json.RawMessage `json:"result"`  // as --json reports it, without time, memory and workers
	Proof   *provedEvidence `json:"proof,omitempty"`
	TLA     *tlaEvidence    `json:"tla,omitempty"` // the model itself, if it is a TLA+ module
	// AllSizes has the invariants, as Module!Name, that a solver proved of a Go model without a written proof.
	AllSizes []string `json:"all_sizes,omitempty"`
	// Drawn is the counterexample that the pages show or the title claims, if it is not that of Result.
	Drawn *drawnEvidence `json:"drawn,omitempty"`
	// Program defines the model, if mcheck does not.
	Program *programEvidence `json:"program,omitempty"`
	// Progress is the evidence of the search for progress that has followed this search for safety.
	Progress json.RawMessage `json:"progress,omitempty"`
}

// options are the flags that a result depends on.
type options struct {
	Order       explorer.Order `json:"order"`
	Properties  []string       `json:"properties"`
	MaxStates   uint64         `json:"max_states"`
	MaxDepth    int            `json:"max_depth"`
	Walks       uint64         `json:"walks"`
	Seed        uint64         `json:"seed"`
	Continue    bool           `json:"continue"`
	Exact       bool           `json:"exact"`
	Bitstate    uint64         `json:"bitstate,omitempty"`
	NoReduction bool           `json:"no_reduction"`
	Certify     bool           `json:"certify"`
	Liveness    bool           `json:"liveness"`
	Early       bool           `json:"early_liveness,omitempty"`
	Sparse      bool           `json:"sparse_liveness,omitempty"`
	// Symmetric is set if temporal properties were decided with symmetry.
	Symmetric bool     `json:"live_symmetry,omitempty"`
	Show      string   `json:"show,omitempty"`
	From      []string `json:"from"`
	// States are those that From leads to, the initial one first, as far as they are known.
	States []json.RawMessage `json:"states,omitempty"`
	// Limited is set if the run had a time or memory limit or was interrupted, so that it may have stopped anywhere.
	Limited bool `json:"limited"`
	// Fingerprints is the kind that the run had; empty means plain ones.
	Fingerprints explorer.Fingerprints `json:"fingerprints,omitempty"`
	// LeftSymmetry is set if the run did without a sound symmetry, because that was faster.
	LeftSymmetry bool `json:"left_symmetry,omitempty"`

	trusting bool // the release that wrote the report had explorer.Options.TrustReductions
}

func optionsOf(o *explorer.CheckOptions) options {
	return options{
		Order: cmp.Or(o.Order, explorer.BFS), Properties: o.Properties, MaxStates: o.MaxStates, MaxDepth: o.MaxDepth,
		Walks: o.Walks, Seed: o.Seed, Continue: o.Continue, Exact: o.Exact, Bitstate: o.Bitstate, NoReduction: o.NoReduction, Certify: o.Certify,
		Liveness: o.Liveness, Show: o.Show, From: o.From, States: o.States, Limited: o.Timeout > 0 || o.Memory > 0,
		Early: o.EarlyLiveness, Sparse: o.SparseLiveness,
	}
}

// check returns the options for a run that is to find the same.
func (o *options) check() explorer.CheckOptions {
	least := 0
	if o.Symmetric {
		least = 1
	}
	symmetry := explorer.SymmetryKept
	if o.LeftSymmetry {
		symmetry = explorer.SymmetryLeft
	}
	return explorer.CheckOptions{
		LiveSymmetry: least, Symmetry: symmetry,
		Options: explorer.Options{
			Order: o.Order, MaxStates: o.MaxStates, MaxDepth: o.MaxDepth, Walks: o.Walks, Seed: o.Seed, Continue: o.Continue, Exact: o.Exact, Bitstate: o.Bitstate, From: o.From, States: o.States,
			EarlyLiveness: o.Early, Fingerprints: cmp.Or(o.Fingerprints, explorer.PlainFingerprints),
			SparseLiveness: o.Sparse, TrustReductions: o.trusting,
		},
		Properties: o.Properties, NoReduction: o.NoReduction, Certify: o.Certify, Liveness: o.Liveness, Show: o.Show,
	}
}

// maxBits is the largest --bitstate array that evidence may have, in bytes. See also Verifier.Memory.
const maxBits = 1 << 36

// wrong returns an error for options that no run can have. A module has a seed in any search, for its random choices.
func (o *options) wrong(module bool) error {
	switch {
	case !slices.Contains([]explorer.Order{explorer.BFS, explorer.DFS, explorer.Simulate}, o.Order):
		return fmt.Errorf("options.order = %s; expected bfs, dfs or simulate", brief(o.Order))
	case !o.Fingerprints.Known():
		return fmt.Errorf("options.fingerprints = %s; expected rows, orbits or mixed", brief(o.Fingerprints))
	case o.MaxDepth < 0:
		return fmt.Errorf("options.max_depth = %d; expected 0 or more", o.MaxDepth)
	case o.Bitstate > maxBits:
		return fmt.Errorf("options.bitstate = %d; expected at most %d", o.Bitstate, uint64(maxBits))
	case o.Order != explorer.Simulate && (o.Seed != 0 && !module || o.Walks != 0):
		return fmt.Errorf("options: seed = %d and walks = %d; expected 0 unless the run is a simulation", o.Seed, o.Walks)
	}
	return nil
}

func evidenceOf(ctx context.Context, s Subject, result *explorer.Result) ([]byte, error) {
	e, err := newEvidence(ctx, &s, result)
	if err != nil {
		return nil, err
	}
	var b bytes.Buffer
	out := json.NewEncoder(&b)
	out.SetEscapeHTML(false)
	out.SetIndent("", "  ")
	err = out.Encode(e)
	if b.Len() > maxEvidenceBytes/2 { // most of a long trace is indentation
		b.Reset()
		out.SetIndent("", "")
		err = out.Encode(e)
	}
	return b.Bytes(), err
}

func newEvidence(ctx context.Context, s *Subject, result *explorer.Result) (*evidence, error) {
	run, err := s.run(ctx, result)
	if err != nil {
		return nil, err
	}
	if !s.asSearched {
		run = stated(run)
	}
	var b bytes.Buffer
	if err := display.JSON(&b, display.AsStored(display.WithoutProgress(run))); err != nil {
		return nil, err
	}
	sources, err := Sources(s.Entry)
	if err != nil {
		return nil, err
	}
	e := &evidence{
		Format: input.EvidenceFormat, Version: s.Version, Sources: sources, Options: optionsOf(&s.Options),
		Digests: []string{}, Result: b.Bytes(), Program: s.program(), Drawn: s.drawn,
	}
	if e.Result, err = withChanges(e.Result, s); err != nil {
		return nil, err
	}
	if e.Result, err = withProvedSize(e.Result, s); err != nil {
		return nil, err
	}
	if e.Progress, err = s.progressEvidence(ctx); err != nil {
		return nil, err
	}
	if e.Proof, err = s.Proof.evidence(); err != nil {
		return nil, err
	}
	if e.TLA, err = tlaEvidenceOf(s.Entry); err != nil {
		return nil, err
	}
	if e.TLA != nil {
		e.TLA.AllSizes = s.Solved.evidence()
	} else {
		e.AllSizes = s.Solved.cited()
	}
	e.Options.Symmetric = result.Ledger.LiveSymmetry
	e.Options.LeftSymmetry = result.Coverage.Symmetry == explorer.SymmetryLeft
	e.Options.Limited = e.Options.Limited || s.Interrupted
	if s.Blind {
		e.Hidden = hiddenBug(s.Entry.Name, s.Constants.Bug)
	}
	if kind := result.Coverage.Fingerprints; kind != explorer.PlainFingerprints {
		e.Options.Fingerprints = kind
	}
	for _, d := range result.Coverage.Digests {
		e.Digests = append(e.Digests, d.String())
	}
	return e, nil
}

// unknownSources stands for the hash of a model that does not embed its sources.
const unknownSources = "unknown"

// Sources returns the hash of a model's sources, or "unknown".
func Sources(e *catalog.Entry) (string, error) {
	if e.Sources == nil {
		return unknownSources, nil
	}
	names, err := filesOf(e.Sources)
	if err != nil {
		return "", err
	}
	slices.Sort(names)
	all := sha256.New()
	for _, name := range names {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		content, err := fs.ReadFile(e.Sources, name)
		if err != nil {
			return "", fmt.Errorf("sources of %s: %w", e.Name, err)
		}
		_, _ = fmt.Fprintf(all, "%s %x\n", name, sha256.Sum256(content))
	}
	return "sha256:" + hex.EncodeToString(all.Sum(nil)), nil
}

// filesOf names the files at any depth.
func filesOf(sources fs.FS) (files []string, err error) {
	for pattern, deeper := "*", true; deeper; pattern += "/*" {
		names, err := fs.Glob(sources, pattern)
		if err != nil {
			return nil, err
		}
		deeper = false
		for _, name := range names {
			if info, err := fs.Stat(sources, name); err == nil && info.IsDir() {
				deeper = true
			} else {
				files = append(files, name)
			}
		}
	}
	return files, nil
}

// hiddenBug hides a bug from readers, but not from a program that tries all bugs.
func hiddenBug(model, bug string) string {
	sum := sha256.Sum256([]byte(model + " --bug " + bug))
	return hex.EncodeToString(sum[:])
}

// Unhide finds the bug of a model that a blind report hides.
func Unhide(e *catalog.Entry, hidden string) (string, error) {
	if hidden == hiddenBug(e.Name, "") {
		return "", nil
	}
	for _, b := range e.Bugs {
		if hidden == hiddenBug(e.Name, b.Name) {
			return b.Name, nil
		}
	}
	return "", fmt.Errorf("hidden = %s matches no bug of %s", brief(hidden), e.Name)
}
