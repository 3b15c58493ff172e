package cli

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/induct"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/found"
	"github.com/mcheck/mcheck/internal/prove/infer"
	"github.com/mcheck/mcheck/internal/prove/infer/gostate"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/render"
)

// finding holds the flags of induct --find.
type finding struct {
	find       *option[bool]
	thisSize   *option[bool]
	out, print *option[string]
	goals      []string
	predicates []string
	flags      *pflag.FlagSet
}

func (f *finding) addFlags(flags *pflag.FlagSet, module bool) {
	f.find, f.out, f.print, f.flags = boolean(), file(), oneOf("language", []string{"go", "tla"}), flags
	addSwitch(flags, f.find, "find", "search for lemmas that make the invariants inductive")
	f.thisSize = boolean()
	addSwitch(flags, f.thisSize, "this-size", "with --find, do not try larger constants")
	if module {
		f.print = oneOf("language", []string{"tla"})
		flags.StringArrayVar(&f.predicates, "predicate", nil,
			"with --find, let lemmas use the operator `NAME`, or NAME(Set1, Set2) if it has parameters; may be repeated")
		flags.Var(f.out, "out", "with --find, write the lemmas to this .tla file")
		flags.Var(f.print, "print", "with --find, print only the lemmas, in this language: tla")
		return
	}
	flags.StringArrayVar(&f.goals, "goal", nil, "with --find, prove only the invariant `NAME`; may be repeated")
	flags.Var(f.out, "out", "with --find, write the lemmas to this .go or .tla file")
	flags.Var(f.print, "print", "with --find, print only the lemmas, in this language: go or tla")
}

// findFlags are the flags that require --find.
var findFlags = []string{"goal", "predicate", "out", "print", "this-size"}

// wanted reports whether any of the flags is given.
func (f *finding) wanted() bool {
	return f.find.value || f.given(findFlags...) != ""
}

// given returns the first of the flags that is on the command line, or "".
func (f *finding) given(names ...string) string {
	if k := slices.IndexFunc(names, f.flags.Changed); k >= 0 {
		return names[k]
	}
	return ""
}

// checkFindFlags refuses flags that do not go together, before the search.
func (i *induction) checkFindFlags() error {
	f := &i.finding
	if !f.find.value {
		return usagef("--%s requires --find", f.given(findFlags...))
	}
	if name := f.given("without", "sample", "lemma", "type", "max-support"); name != "" {
		return usagef("--find and --%s cannot be used together", name)
	}
	if f.print.given && i.json.value {
		return usagef("--print and --json cannot be used together")
	}
	if !f.out.given {
		return nil
	}
	if extension := filepath.Ext(f.out.value); extension != ".go" && extension != ".tla" {
		return usagef("--out %s: expected a file name that ends in .go or .tla", f.out.value)
	}
	if filepath.Ext(f.out.value) == ".go" && tlafiles.Of(i.entry) != nil {
		return usagef("--out %s: the lemmas of a module cannot be written as Go; use a .tla file", f.out.value)
	}
	if _, err := os.Stat(filepath.Dir(f.out.value)); err != nil {
		return usagef("--out: %w", err)
	}
	return replaceable(f.out.value)
}

// lemmaSearch is one run of induct --find.
type lemmaSearch struct {
	*induction
	*found.Subject
	goModel   *gostate.Model // nil for a module
	constants catalog.Constants
	notes     []string // on how they were chosen
	live      *progress
	model     *machine.Model // nil for a module
	next      larger         // the next size of a Go model
	searches  []found.Search
}

// searchable is implemented by a loaded TLA+ module. The interface keeps the front end out of other programs.
type searchable interface {
	LemmaSubject(ctx context.Context, predicates []string, opts induct.Options) (*found.Subject, error)
}

func (i *induction) find(ctx context.Context) (err error) {
	if err := i.checkFindFlags(); err != nil {
		return err
	}
	began := time.Now()
	ctx, stop := limit.Start(ctx, i.timeout.value, i.mem.value)
	defer stop()
	s := &lemmaSearch{induction: i, live: newProgress(i.err, i.quiet.value)}
	defer s.live.clear()
	var r *found.Report
	if failure := limit.Call(func() { r, err = s.search(ctx) }); failure != nil {
		err = fmt.Errorf("model %s %w", i.entry.Name, failure)
	}
	s.live.clear()
	if err != nil {
		return i.failed(err)
	}
	r.ElapsedS = time.Since(began).Seconds()
	i.status = map[found.Verdict]int{
		found.Proved: statusHolds, found.Violated: statusSafety, found.Incomplete: statusIncomplete,
	}[r.Verdict]
	return s.deliver(r)
}

// setUp builds the model and its next size.
func (s *lemmaSearch) setUp(ctx context.Context) error {
	s.live.update(work{label: "building the model"})
	model, constants, err := s.build(&render.Saved{})
	if err != nil {
		return err
	}
	s.constants = constants
	m, opts := model.Untyped(), induct.Options{Workers: s.workers.value, MaxStates: s.maxMade.value}
	var invariants []string
	for _, p := range m.Properties {
		if p != nil && p.Kind == machine.KindInvariant {
			invariants = append(invariants, p.Name)
		}
	}
	for _, name := range s.finding.goals {
		if err := known("invariant of "+s.entry.Name, name, invariants); err != nil {
			return usagef("--goal %s: %w", name, err)
		}
	}
	if m.Interpreted != nil {
		var module searchable
		if loaded, ok := model.(interface{ Module() any }); ok {
			module, _ = loaded.Module().(searchable)
		}
		if module == nil {
			return usagef("--find needs the module itself; name its file in place of %s", s.entry.Name)
		}
		if s.Subject, err = module.LemmaSubject(ctx, s.finding.predicates, opts); err == nil && s.finding.thisSize.value {
			s.Problem.Larger = nil
		}
		return err
	}
	if m.DeclaredSpace() != nil && len(m.Induction.Lemmas) > 0 {
		// The model's own lemmas tell at which size an invariant can be confirmed. They have no other use here.
		if proof, err := s.proofOf(ctx, model); err == nil {
			if chosen := s.fit(ctx, instance{proof: proof, constants: constants}); chosen.samples == 0 {
				s.constants, s.notes, m = chosen.constants, chosen.notes, chosen.proof.Model
			}
		}
	}
	goals := slices.Compact(slices.Sorted(slices.Values(s.finding.goals)))
	if s.goModel, err = gostate.New(ctx, m, gostate.Options{Properties: goals, Check: opts}); err != nil {
		return err
	}
	s.Subject, s.model = &s.goModel.Subject, m
	if sizes := s.largerSizes(); len(sizes) > 0 && sizes[0].processes {
		// A next size at which the model cannot be made is not tried.
		if model, err := s.make(sizes[0].constants); err == nil {
			s.next = sizes[0]
			_ = s.goModel.SetLarger(ctx, model.Untyped(), s.next.flag)
		}
	}
	return nil
}

func (s *lemmaSearch) search(ctx context.Context) (*found.Report, error) {
	if err := s.setUp(ctx); err != nil {
		return nil, err
	}
	if s.goModel != nil {
		if r := s.lookForBugs(ctx, s.model); r != nil {
			r.Properties = s.Properties
			return s.describe(r), nil
		}
	}
	s.live.update(work{label: "searching for lemmas"})
	find := func(ctx context.Context, opts infer.Options) (*infer.Result, error) {
		return infer.Find(ctx, s.Problem, opts)
	}
	if s.goModel != nil {
		find = s.goModel.Find
	}
	result, err := find(ctx, infer.Options{
		Seed: s.seed.value, MaxReachable: int(s.maxReachable.value),
		Progress: func(lemmas, _ int) {
			s.live.update(work{label: "searching for lemmas: " + display.Count(uint64(lemmas), "candidate") + " so far"})
		},
	})
	if err != nil {
		return nil, err
	}
	if result.Violated == gostate.Panics {
		return nil, fmt.Errorf("model %s panics in a reachable state; use the check command to see where", s.entry.Name)
	}
	alone := s.goModel != nil && result.Outcome == infer.Found && result.Exhaustive && !s.goModel.Bounded() &&
		s.goModel.Suffice(ctx, result.Lemmas)
	r := s.Report(result)
	if r.ViolatedAt != "" && s.goModel != nil {
		s.constants = s.next.constants
	}
	s.describe(r)
	if alone {
		r.Conjuncts = []string{}
	}
	switch r.Outcome {
	case infer.Stopped:
		r.Reason = cmp.Or(limit.Reason(ctx), r.Reason)
	case infer.Stuck:
		r.Next = []string{"define an operator that tells this state from reachable ones, and name it with --predicate"}
		if s.goModel != nil {
			r.Next = []string{"add a predicate that tells this state from reachable ones to Induction.Predicates"}
		}
		if !result.Complete {
			r.Next = slices.Insert(r.Next, 0, "check the model first: the state may be reachable")
		}
	case infer.Found:
		err = s.translate(r, result.Lemmas)
	}
	return r, err
}

// describe adds what the report does not know of the run.
func (s *lemmaSearch) describe(r *found.Report) *found.Report {
	r.Model, r.Params, r.Bug = s.entry.Name, render.Constants(s.entry, s.constants), s.constants.Bug
	r.Title = render.Run{Result: &explorer.Result{Model: r.Model}, Constants: r.Params, Bug: r.Bug}.Title()
	r.Size, r.Searches = s.notes, s.searches
	if r.Verdict == found.Violated {
		r.Next = s.adviceOnViolation(r)
	} else if s.goModel != nil {
		goal := func(name string) bool { return slices.Contains(r.Properties, name) }
		r.Unproved = slices.DeleteFunc(safetyProperties(s.model), goal)
	}
	return r
}

// translate adds the lemmas as code, and says how to use it.
func (s *lemmaSearch) translate(r *found.Report, lemmas []infer.Lemma) error {
	r.TLAUnchecked = s.goModel != nil
	r.TLA = r.Definitions()
	out := s.finding.out
	if s.goModel == nil {
		r.Next = []string{"use --print tla to print the lemmas as definitions for the module"}
	} else {
		header := "// " + foundBy
		if r.Verdict != found.Proved {
			header += "\n// " + found.Unconfirmed
		}
		source, err := s.goModel.Go(lemmas, r.Conjuncts, header)
		if err != nil {
			return err
		}
		r.Go = source.Text
		r.Next = []string{"use --out lemmas.go to write the lemmas as Go, or --print tla for unchecked TLA+"}
		if filepath.Ext(out.value) == ".go" {
			r.Next = []string{
				"wrote " + out.value + "; add this field to the spec.Model, with its own values as arguments:",
				"Induction: " + source.Call + ",",
			}
		}
	}
	if filepath.Ext(out.value) == ".tla" {
		r.Next = []string{"wrote " + out.value + "; copy its definitions into the module"}
		if r.TLAUnchecked {
			r.Next = []string{"wrote " + out.value + "; it is unchecked, so adapt it to your module and run induct on that"}
		}
	}
	return nil
}

// deliver prints the report, and writes the file of --out if lemmas were found.
func (s *lemmaSearch) deliver(r *found.Report) error {
	code := map[string]string{"go": r.Go, "tla": r.TLA}
	var written error
	if out := s.finding.out; out.given && r.TLA != "" {
		text := code[filepath.Ext(out.value)[1:]]
		if filepath.Ext(out.value) == ".tla" {
			text = `\* ` + foundBy + "\n\n" + text
		}
		if written = writeFound(out.value, text); written != nil {
			r.Next = nil
		}
	}
	var err error
	switch text := code[s.finding.print.value]; {
	case s.json.value:
		err = display.WriteJSON(s.out, r)
	case text != "":
		if _, err = io.WriteString(s.out, text); r.Verdict != found.Proved {
			display.NewPrinter(s.err).Hanging("INCOMPLETE: ", r.Reason, 12)
		}
	case s.finding.print.given:
		err = r.Text(s.err)
	default:
		err = r.Text(s.out)
	}
	return cmp.Or(written, err)
}

// foundBy is the first line of a written file. A checksum of the other lines is appended to it, so that a file is
// replaced only if nobody has edited it.
const foundBy = "Found by mcheck induct --find. You may edit this file."

func signed(first, rest string) string {
	sum := sha256.Sum256([]byte(rest))
	return fmt.Sprintf("%s Checksum: %x\n%s", first, sum[:6], rest)
}

// replaceable returns an error unless a file is absent, or as --out wrote it.
func replaceable(path string) error {
	old, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return usagef("--out: %w", err)
	}
	first, rest, _ := bytes.Cut(old, []byte("\n"))
	if first, _, _ = bytes.Cut(first, []byte(" Checksum: ")); signed(string(first), string(rest)) != string(old) {
		return usagef("--out %s: the file has content that --find did not write; remove it or use another name", path)
	}
	return nil
}

func writeFound(path, text string) error {
	if err := replaceable(path); err != nil {
		return err
	}
	first, rest, _ := strings.Cut(text, "\n")
	if err := os.WriteFile(path, []byte(signed(first, rest)), 0o666); err != nil {
		return fmt.Errorf("--out: %w", err)
	}
	return nil
}
