package allsizes

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
)

// Suffix ends the name of a module that states a proof. A model declares the proof by having the module and its
// configuration among its TLA+ files.
const Suffix = "Proof"

// invariantName is the definition of the inductive invariant in such a module.
const invariantName = "Inv"

// Declaration is a proof that a model declares.
type Declaration struct {
	Module string
	entry  *catalog.Entry
	owner  *catalog.TLAModule

	repair     *Repair // may be nil
	statements string  // are added to the configuration
}

// Entry returns the model that the proof is about.
func (d Declaration) Entry() *catalog.Entry { return d.entry }

// Declared returns the proofs among the TLA+ files of an entry.
func Declared(e *catalog.Entry) (all []Declaration) {
	owner := e.Module()
	if owner == nil || owner.Files == nil {
		return nil
	}
	configs, _ := fs.Glob(owner.Files, "*"+Suffix+tlafiles.ConfigExt) // the pattern is well-formed
	for _, name := range configs {
		all = append(all, Declaration{Module: strings.TrimSuffix(name, tlafiles.ConfigExt), entry: e, owner: owner})
	}
	return all
}

// Related returns the proofs of an entry, and then those of the other models that its written proof is about,
// unless they have a written proof of their own.
func Related(e *catalog.Entry) []Declaration {
	all := Declared(e)
	if e.Proof == nil {
		return all
	}
	for _, o := range e.Proof.Obligations {
		for _, s := range o.Scopes {
			if s.Entry == nil || s.Entry.Proof != nil {
				continue
			}
			for _, d := range Declared(s.Entry) {
				if !slices.ContainsFunc(all, func(o Declaration) bool { return o.Module == d.Module }) {
					all = append(all, d)
				}
			}
		}
	}
	return all
}

// Modules returns the names of the proofs' modules.
func Modules(proofs []Declaration) (names []string) {
	for _, d := range proofs {
		names = append(names, d.Module)
	}
	return names
}

// ErrNoSuchBug is returned if no module of a proof specifies the bug.
var ErrNoSuchBug = errors.New("the bug is not specified")

// Model runs the given proofs of an entry. It leaves out the modules that lack the bug, or a lemma that the request
// names. Only package gate may call it: the results are about modules, and not yet about the Go model.
func Model(
	ctx context.Context, load tlafiles.Loader, name string, proofs []Declaration, bug string, req Request,
) (*Summary, error) {
	req.Declared = true
	var results []*Result
	var undefined error
	for _, d := range proofs {
		loaded, scope, err := d.Load(load, bug)
		if errors.Is(err, ErrNoSuchBug) {
			continue
		} else if err != nil {
			return nil, err
		}
		r, err := Module(ctx, loaded, d.repair.apply(req))
		if wrong, ok := errors.AsType[*RequestError](err); ok && (wrong.Name != "" || wrong.Unselected) {
			undefined = err
			continue
		} else if err != nil {
			return nil, err
		}
		if r.Scope, r.Repair = scope, d.repair; r.Verdict == Proved && bug == "" {
			if r.Comparison = d.Compare(ctx, load, r); ctx.Err() != nil {
				return nil, ctx.Err()
			}
		}
		results = append(results, r)
		if r.Stopped != "" || r.Violation != nil {
			break
		}
	}
	if results == nil && (undefined != nil || bug != "") {
		return nil, cmp.Or(undefined, ErrNoSuchBug)
	}
	return Summarize(name, bug, results...), nil
}

// scopeComment matches the comment at the start of a configuration that says what the module leaves out.
var scopeComment = regexp.MustCompile(`\A\\\* Scope:(.*\n(?:\\\*[^@\n]*\n)*)`)

// files returns the text of the model's modules, and of the proof's configuration.
func (d Declaration) files() (map[string]string, error) {
	names, _ := fs.Glob(d.owner.Files, "*"+tlafiles.ModuleExt) // the pattern is well-formed
	files := map[string]string{}
	for _, name := range append(names, d.Module+tlafiles.ConfigExt) {
		text, err := fs.ReadFile(d.owner.Files, name)
		if err != nil {
			return nil, err
		}
		files[name] = string(text)
	}
	if d.statements != "" {
		files[d.Module+tlafiles.ConfigExt] += "\n" + d.statements + "\n"
	}
	return files, nil
}

// Load loads the module of a proof with a bug, or "", and returns it with the scope that its configuration states.
func (d Declaration) Load(load tlafiles.Loader, bug string) (loaded *catalog.Entry, scope string, err error) {
	config := d.Module + tlafiles.ConfigExt
	files, err := d.files()
	if err != nil {
		return nil, "", err
	}
	if m := scopeComment.FindStringSubmatch(files[config]); m != nil {
		scope = strings.Join(strings.Fields(strings.ReplaceAll(m[1], `\*`, "")), " ")
	}
	if bug != "" {
		if !d.admits(bug) {
			return nil, "", fmt.Errorf("%s: %w", d.Module, ErrNoSuchBug)
		}
		correct := regexp.MustCompile(`\b` + regexp.QuoteMeta(d.owner.Bug) + `\s*=\s*"none"`)
		files[config] = correct.ReplaceAllLiteralString(files[config], d.owner.Bug+" = "+strconv.Quote(bug))
	}
	dir, err := tlafiles.InMemory(files)
	if err != nil {
		return nil, "", err
	}
	loaded, err = load(d.Module+tlafiles.ModuleExt, tlafiles.Options{FS: dir})
	if _, excluded := errors.AsType[*machine.AssumptionError](err); excluded && bug != "" {
		return nil, "", fmt.Errorf("%s: %w", d.Module, ErrNoSuchBug)
	} else if err != nil {
		return nil, "", err
	}
	injected := tlafiles.Constant{Name: d.owner.Bug, Value: strconv.Quote(bug)}
	takesEffect := slices.Contains(tlafiles.Of(loaded).Constants, injected) && specifies(loaded, files, bug)
	if bug != "" && !takesEffect {
		return nil, "", fmt.Errorf("%s: %w", d.Module, ErrNoSuchBug)
	}
	return loaded, scope, nil
}
