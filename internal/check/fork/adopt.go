package fork

import (
	"archive/zip"
	"bytes"
	"cmp"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"reflect"
	"slices"
	"strings"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/markdown"
	"github.com/mcheck/mcheck/internal/check/original"
	"github.com/mcheck/mcheck/internal/check/variant"
)

// Adopt completes the entry of a copy with what it inherits from its original, and finds its changed lines. Other
// entries are returned as they are. See [variant.Adapt] for describe.
func Adopt(e catalog.Entry, describe func(variant.Changed) string) (catalog.Entry, error) {
	if e.Original == nil || e.New == nil || variant.Of(&e) != nil {
		return e, nil
	}
	files, err := read(&e)
	if err != nil {
		return e, fmt.Errorf("model %s: %s: %w; restore it, or create the copy again", e.Name, uneditedFile, err)
	}
	if files != nil {
		e.Sources = files.FS
		catalog.SetCopy(&e, files)
		inheritProof(&e, files)
		inheritModule(&e, files)
		// A copy from an earlier release cannot do without shortcuts, so its original must keep them too.
		edited := len(files.In(variant.Rules)) > 0 // even in comments only, as the reports of earlier releases assume
		files.NoShortcuts = edited && e.Shortcut != nil
		if files.NoShortcuts || edited && e.Original.Shortcut == nil {
			e = withoutShortcuts(e)
			e.Original = new(withoutShortcuts(*e.Original))
			e.Original = withoutLacking(&e)
		}
		if edited && files.ChecksMore {
			e.New = withOptional(e)
		}
	}
	for _, b := range e.Original.Bugs { // a property that a client would notice suits any edit
		if l := b.Lesson; e.Lesson == nil && l != nil && l.Values == nil && l.Steps == nil {
			e.Lesson = l
		}
	}
	if e.Title == e.Original.Title {
		e.Title = "A variant of " + cmp.Or(e.Original.Title, e.Original.Name)
	}
	preferAddedChoice(&e)
	written := e
	e.New = variant.Adapt(&written, e.New, describe)
	if e.Proof != nil && e.Proof.New != nil {
		e.Proof = new(*e.Proof)
		e.Proof.New = variant.Adapt(&written, e.Proof.New, describe)
	}
	if e.Liveness != nil && e.Liveness.Unranked != nil && e.Original.Liveness != nil {
		unranked, from := written, *e.Original
		unranked.New, unranked.Original, from.New = e.Liveness.Unranked, &from, from.Liveness.Unranked
		e.Liveness = new(*e.Liveness)
		e.Liveness.Unranked = variant.Adapt(&unranked, unranked.New, describe)
	}
	own, base := e.Questions, e.Original.Questions
	if own != nil && own.History != nil && base != nil && base.History != nil {
		recorded, from := written, *e.Original
		recorded.New, recorded.Original, from.New = own.History.New, &from, base.History.New
		e.Questions = new(*own)
		e.Questions.History = new(*own.History)
		e.Questions.History.New = variant.Adapt(&recorded, recorded.New, describe)
	}
	return e, nil
}

// preferAddedChoice makes a command without flags check what the author has added. Stored files keep their meaning.
func preferAddedChoice(e *catalog.Entry) {
	for _, added := range original.AddedChoices(e) {
		usual := variant.Defaults(e)
		if usual.Values == nil || original.IsNew(e, usual) { // invalid defaults are reported later
			return
		}
		if variant.Build(e, usual.With(added.Param, added.Value)) != nil {
			preferred := map[string]int{}
			maps.Copy(preferred, e.Preferred)
			preferred[added.Param] = added.Value
			e.Preferred = preferred
		}
	}
}

// withoutShortcuts returns the entry whose properties assume nothing about its rules.
func withoutShortcuts(e catalog.Entry) catalog.Entry {
	return withConstructors(e, func(construct variant.Constructor) variant.Constructor {
		return func(c catalog.Constants) (catalog.Checkable, error) { return construct(catalog.AsEdited(c)) }
	})
}

// withConstructors returns the entry in which each constructor is wrapped.
func withConstructors(e catalog.Entry, wrap func(variant.Constructor) variant.Constructor) catalog.Entry {
	edited := func(construct variant.Constructor) variant.Constructor {
		if construct == nil {
			return nil
		}
		return wrap(construct)
	}
	e.New = edited(e.New)
	e.Correct = edited(e.Correct)
	if e.Proof != nil {
		e.Proof = new(*e.Proof)
		e.Proof.New = edited(e.Proof.New)
	}
	if e.Questions != nil && e.Questions.History != nil {
		e.Questions = new(*e.Questions)
		e.Questions.History = new(*e.Questions.History)
		e.Questions.History.New = edited(e.Questions.History.New)
	}
	return e
}

func withoutComments(text string) string {
	return strings.TrimSpace(markdown.WithoutComments(text))
}

// read returns nil for sources without the unedited files.
func read(e *catalog.Entry) (*variant.Files, error) {
	sources := e.Sources
	if sources == nil {
		return nil, nil
	}
	packed, err := fs.ReadFile(sources, uneditedFile)
	if err != nil {
		return nil, nil
	}
	archive, err := zip.NewReader(bytes.NewReader(packed), int64(len(packed)))
	if err != nil {
		return nil, err
	}
	before, err := texts(archive)
	if err != nil {
		return nil, err
	}
	embedded, err := texts(sources)
	after := compiled(embedded)
	flat := fstest.MapFS{}
	for _, name := range slices.Sorted(maps.Keys(after)) {
		if name != variant.ArgumentFile {
			flat[path.Base(name)] = &fstest.MapFile{Data: []byte(after[name])}
		}
	}
	changed := changes(before, after)
	return &variant.Files{
		ChangesWithIgnored: func() []variant.Change { return changes(before, embedded) },

		FS: newBuilt(e, flat, before, after), Changes: changed, Twins: twins(changed, after), Unedited: before,
		Argument: withoutComments(after[variant.ArgumentFile]), ChecksMore: archive.Comment == checksMoreMark,
		SameCode: sameCode(changed, before, after),
	}, err
}

// inheritProof gives a copy those obligations of its original that its written proof cites.
func inheritProof(e *catalog.Entry, files *variant.Files) {
	p := *cmp.Or(e.Proof, &catalog.Proof{})
	if p.Files != nil {
		return
	}
	e.Proof = nil
	if e.Original.Proof == nil {
		return
	}
	p.Files, p.File = files, e.Original.Proof.File
	text, err := fs.ReadFile(files, p.File)
	if err != nil { // the author has deleted it
		return
	}
	for _, o := range e.Original.Proof.Obligations {
		o.Scopes = scopesInCopy(e, o.Scopes)
		if bytes.Contains(text, []byte("CHECKED: `"+o.Name()+"`")) && o.Scopes[0].Bug == "" {
			p.Obligations = append(p.Obligations, o)
		}
	}
	e.Proof = &p
	files.InheritsProof = true
}

// scopesInCopy renumbers the choices of the original's instances.
func scopesInCopy(e *catalog.Entry, scopes []catalog.Scope) []catalog.Scope {
	scopes = slices.Clone(scopes)
	for k, s := range scopes {
		if values, ok := original.InCopy(e, s.Values); ok && s.Entry == nil {
			scopes[k].Values = values
		}
	}
	return scopes
}

func inheritModule(e *catalog.Entry, files *variant.Files) {
	if e.Module() != nil || e.Original.Module() == nil {
		return
	}
	if _, err := fs.Stat(files, e.Original.Module().Module+".tla"); err == nil {
		e.TLA = rebased(e, e.Original.Module(), files)
	}
}

// rebased returns the original's declaration of a module, for the files and the state type of a copy.
func rebased(e *catalog.Entry, from *catalog.TLAModule, files fs.FS) *catalog.TLAModule {
	if from == nil {
		return nil
	}
	m := *from
	m.Files, m.Bug, m.Instances = files, "", map[string]catalog.TLAInstance{}
	if from.Variant != nil {
		m.Variant = func(c catalog.Constants) *catalog.TLAModule { return rebased(e, from.Variant(c), files) }
	}
	m.Proofs = maps.Clone(from.Proofs)
	for name, p := range from.Proofs {
		p.Walks = nil
		for _, walk := range from.Proofs[name].Walks {
			if values, ok := original.InCopy(e, walk); ok {
				p.Walks = append(p.Walks, values)
			}
		}
		m.Proofs[name] = p
	}
	for name, in := range from.Instances {
		c, _ := e.Constants(in.Params, "") // Build rejects them too
		shared, err := original.Constants(e, c)
		if err != nil {
			shared = c // the original may not read the constant that the copy has removed
		}
		ours, theirs := variant.Build(e, c), variant.Build(e.Original, shared)
		if ours == nil || theirs == nil || !original.SameState(ours, theirs) {
			continue
		}
		format := in.State
		in.State = func(s any) string {
			return format(reflect.NewAt(theirs.State, reflect.ValueOf(s).UnsafePointer()).Interface())
		}
		in.Constants = strings.ReplaceAll(in.Constants, from.Bug+` = "none"`, "")
		m.Instances[name] = in
	}
	return &m
}
