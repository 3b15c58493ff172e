package report

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/base/userfile"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/show/doc"
)

// moduleDir is the directory of a report that has copies of the TLA+ files in its evidence.
const moduleDir = "modules"

// tlaEvidence holds the modules and the configuration of a TLA+ model, so that a report can be verified elsewhere.
type tlaEvidence struct {
	Module string    `json:"module"`
	Config string    `json:"config"`
	Files  []tlaFile `json:"files"`
	// Lenient is the flag --lenient.
	Lenient bool `json:"lenient,omitempty"`
	// PlusCal reports that an algorithm was translated in memory, or that defaultInitValue was given its value.
	PlusCal bool `json:"pluscal,omitempty"`
	// AllSizes is nil unless a solver proved the invariants.
	AllSizes *solvedEvidence `json:"all_sizes,omitempty"`
}

type tlaFile struct {
	Name string `json:"name"`
	Text string `json:"text,omitempty"`
	// Bytes replaces Text if the file is not valid UTF-8, which a JSON string cannot hold.
	Bytes []byte `json:"base64,omitempty"`
}

func (f *tlaFile) content() string { return f.Text + string(f.Bytes) }

// tlaEvidenceOf returns the files of an entry, or nil if it is a Go model.
func tlaEvidenceOf(e *catalog.Entry) (*tlaEvidence, error) {
	files := tlafiles.Of(e)
	if files == nil {
		return nil, nil
	}
	out := &tlaEvidence{Module: files.Module, Config: files.Config, Lenient: files.Lenient, PlusCal: files.PlusCal}
	for _, name := range files.Names {
		content, err := fs.ReadFile(files, name)
		switch {
		case err != nil:
			return nil, err
		case utf8.Valid(content):
			out.Files = append(out.Files, tlaFile{Name: name, Text: string(content)})
		default:
			out.Files = append(out.Files, tlaFile{Name: name, Bytes: content})
		}
	}
	return out, nil
}

// directory returns the files as they were stored.
func (t *tlaEvidence) directory() (fs.FS, error) {
	texts := map[string]string{}
	for _, f := range t.Files {
		if _, twice := texts[f.Name]; twice {
			return nil, fmt.Errorf("tla.files has two files named %s", brief(f.Name))
		}
		texts[f.Name] = f.content()
	}
	return tlafiles.InMemory(texts)
}

// hasHash reports whether the stored files have a hash. Earlier releases stored and hashed a byte order mark, which
// the loaded model lacks.
func (t *tlaEvidence) hasHash(hash string) bool {
	dir, err := t.directory()
	if err != nil {
		return false
	}
	stored, err := Sources(&catalog.Entry{Sources: dir})
	return err == nil && stored == hash
}

// load loads the model from the evidence alone. It reads no file.
func (t *tlaEvidence) load(load tlafiles.Loader, legacy bool) (*catalog.Entry, error) {
	dir, err := t.directory()
	if err != nil {
		return nil, err
	}
	opts := tlafiles.Options{Config: t.Config, FS: dir, Lenient: t.Lenient, Legacy: legacy && !t.PlusCal}
	opts.AsTLC = legacy
	entry, err := load(t.Module, opts)
	if legacy || t.PlusCal || err == nil && !tlafiles.Of(entry).PlusCal {
		return entry, err
	}
	if err == nil {
		return nil, errOldTranslation
	}
	opts.Legacy = true
	if _, then := load(t.Module, opts); then == nil && !refusedToday(err) { // the edited algorithm has an error
		return nil, errOldTranslation
	}
	return nil, err
}

var errOldTranslation = errors.New("the PlusCal algorithm has changed since it was translated, " +
	"and this report is about the old translation")

// sameConstants returns an error unless a result names the constants that the configuration sets.
func sameConstants(files *tlafiles.Files, claimed map[string]string) error {
	configured := map[string]string{}
	for _, c := range files.Constants {
		configured[c.Name] = c.Value
	}
	if !maps.Equal(claimed, configured) {
		return fmt.Errorf("result.params = %s, but %s has %s", brief(claimed), files.Config, brief(configured))
	}
	return nil
}

// moduleArguments returns the words that select a module in the directory of its report.
func moduleArguments(files *tlafiles.Files) []string {
	words := []string{safe.ShellWord(path.Join(moduleDir, files.Module))}
	if files.Config != tlafiles.DefaultConfig(files.Module) {
		words = append(words, "--config", safe.ShellWord(path.Join(moduleDir, files.Config)))
	}
	if files.Lenient {
		words = append(words, "--lenient")
	}
	return words
}

// mayHaveExited reports whether the claim may be about a run that TLCSet("exit", TRUE) has ended, which has no levels.
func (c *claim) mayHaveExited() bool {
	sets := func(f tlaFile) bool { return strings.Contains(f.content(), "TLCSet") }
	return c.TLA != nil && !c.exhaustive() && len(c.levels()) == 0 && slices.ContainsFunc(c.TLA.Files, sets)
}

// refusedToday reports whether an error comes from a check of modules that d332c90d did not make.
func refusedToday(err error) bool {
	return inDoubt(err) || errors.Is(err, tlafiles.ErrMixedTypes)
}

// inDoubt reports whether an error means that the verdict of an earlier release may be wrong.
func inDoubt(err error) bool {
	return errors.Is(err, errOldTranslation) || errors.As(err, new(*tlafiles.DoubtError))
}

// specification adds the files of a TLA+ model to the report, and its configuration to the document.
func (d *document) specification() {
	t, err := tlaEvidenceOf(d.subject.Entry)
	if d.check(err); t == nil {
		return
	}
	var config string
	for _, f := range t.Files {
		d.files[path.Join(moduleDir, f.Name)] = []byte(f.content())
		if f.Name == t.Module {
			d.algorithm(f)
		}
		if f.Name == t.Config {
			config = strings.TrimSpace(strings.ReplaceAll(f.content(), "\r", ""))
		}
	}
	if !d.subject.Short {
		names := strings.Join(tlafiles.Of(d.subject.Entry).Names, ", ")
		intro := sentence("The evidence and the directory %s contain the files that were checked: %s. "+
			"The configuration is:", moduleDir, safe.Line(names))
		blocks := append([]doc.Block{intro}, configuration(config)...)
		d.reference("specification", "Appendix: configuration", blocks...)
	}
}

// storedModules returns the TLA+ files in evidence by their paths in its report, or nil.
func storedModules(raw []byte) map[string]string {
	var e struct {
		TLA *tlaEvidence `json:"tla"`
	}
	if json.Unmarshal(raw, &e) != nil || e.TLA == nil {
		return nil
	}
	files := map[string]string{}
	for _, f := range e.TLA.Files {
		files[moduleDir+"/"+path.Base(f.Name)] = f.content()
	}
	return files
}

// readCopy returns the exact bytes of a regular file in a report.
func readCopy(root *os.Root, name string) ([]byte, error) {
	info, err := root.Stat(name)
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() || info.Size() > maxEvidenceBytes {
		return nil, errors.New("not a regular file of a report's size")
	}
	return root.ReadFile(name)
}

// obsoleteModules returns the copies of TLA+ files that an earlier report left in dir and that the new files do not
// include. It returns an error if one of the new files would overwrite anything else.
func obsoleteModules(dir string, files map[string][]byte) (names []string, err error) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, nil // there is nothing to overwrite, or writing reports the error
	}
	defer func() { _ = root.Close() }()
	raw, _ := readIn(root, EvidenceFile, maxEvidenceBytes)
	earlier := storedModules(raw)
	isCopy := func(name string) bool {
		content, err := readCopy(root, name)
		was, ok := earlier[name]
		isEarlier := ok && userfile.SameText([]byte(was), content)
		isNext := files[name] != nil && userfile.SameText(files[name], content)
		return err == nil && (isEarlier || isNext)
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if _, err := root.Lstat(name); err == nil && path.Dir(name) == moduleDir && !isCopy(name) {
			why := "exists and is not part of an earlier report"
			if _, stored := earlier[name]; stored {
				why = "was edited after the earlier report"
			}
			return nil, fmt.Errorf("%s %s; move it or use another directory", filepath.Join(dir, name), why)
		}
	}
	for name := range earlier {
		if files[name] == nil && isCopy(name) {
			names = append(names, name)
		}
	}
	return names, nil
}

// CompareModules checks that the TLA+ files in the directory of a report, which a reader takes for what was verified,
// are those in its evidence. It returns false if the directory has no such files.
func CompareModules(dir string, evidence []byte) (f Finding, compared bool) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return f, false
	}
	defer func() { _ = root.Close() }()
	f = Finding{What: "files in " + moduleDir, Note: "the same as in the evidence"}
	stored := storedModules(evidence)
	for _, name := range slices.Sorted(maps.Keys(stored)) {
		content, err := readCopy(root, name)
		if errors.Is(err, fs.ErrNotExist) {
			f.Wrong = append(f.Wrong, safe.Line(name)+" is missing, but is part of the evidence")
			continue
		}
		compared = true
		// Git may convert line endings.
		if err != nil || strings.ReplaceAll(string(content), "\r", "") != strings.ReplaceAll(stored[name], "\r", "") {
			f.Wrong = append(f.Wrong, safe.Line(name)+" differs from the file in the evidence")
		}
	}
	var others []string
	entries, _ := fs.ReadDir(root.FS(), moduleDir) // without the directory, there is nothing to mistake for evidence
	for _, e := range entries {
		_, known := stored[moduleDir+"/"+e.Name()]
		if ext := path.Ext(e.Name()); !known && (ext == tlafiles.ModuleExt || ext == tlafiles.ConfigExt) {
			others = append(others, safe.Line(e.Name()))
		}
	}
	if others != nil {
		f.Note += "; not part of it, and not verified: " + strings.Join(others, ", ")
	}
	return f, compared || stored != nil && others != nil
}
