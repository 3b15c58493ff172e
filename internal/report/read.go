package report

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/mcheck/mcheck/internal/base/input"
	"github.com/mcheck/mcheck/internal/base/safe"
)

// maxEvidenceBytes limits the size of evidence, in UTF-8.
const maxEvidenceBytes = 16 << 20

// ReadEvidence returns the evidence of the report in dir. It does not follow symbolic links out of dir.
func ReadEvidence(dir string) ([]byte, error) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, err
	}
	defer func() { _ = root.Close() }()
	raw, err := readIn(root, EvidenceFile, maxEvidenceBytes+1)
	if err == nil && len(raw) > maxEvidenceBytes {
		err = fmt.Errorf("the file is larger than the limit of %d MiB", maxEvidenceBytes>>20)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", filepath.Join(dir, EvidenceFile), err)
	}
	return raw, nil
}

// readIn returns up to limit bytes of a regular file, as UTF-8. Its errors do not name the file.
func readIn(root *os.Root, name string, limit int64) ([]byte, error) {
	info, err := root.Stat(name)
	if err != nil {
		cause := cmp.Or(errors.Unwrap(err), err)
		if _, err := root.Readlink(name); err == nil {
			return nil, fmt.Errorf("symbolic link not followed: %w", cause)
		}
		return nil, cause
	}
	if !info.Mode().IsRegular() { // opening a named pipe could block forever
		return nil, errors.New("not a regular file")
	}
	f, err := root.Open(name)
	if err != nil {
		return nil, cmp.Or(errors.Unwrap(err), err)
	}
	defer func() { _ = f.Close() }()
	return io.ReadAll(io.LimitReader(input.UTF8(f), limit))
}

// tree reads JSON as maps, slices, strings, bools, nil and json.Number. Unlike
// json.Unmarshal it refuses objects with two fields of one name, of which readers see
// one and programs another, deep nesting, and anything after the value.
func tree(raw []byte) (any, error) {
	if len(raw) > maxEvidenceBytes {
		return nil, fmt.Errorf("the JSON is larger than the limit of %d MiB", maxEvidenceBytes>>20)
	}
	if err := input.CheckShape(raw); err != nil {
		return nil, err
	}
	d := json.NewDecoder(bytes.NewReader(raw))
	d.UseNumber()
	v, err := value(d)
	if err != nil {
		if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
			return nil, errors.New("the JSON is truncated")
		}
		return nil, err
	}
	if _, err := d.Token(); !errors.Is(err, io.EOF) {
		return nil, errors.New("unexpected data after the JSON")
	}
	return v, nil
}

func value(d *json.Decoder) (any, error) {
	token, err := d.Token()
	if err != nil {
		return nil, err
	}
	switch token {
	case json.Delim('{'):
		return object(d)
	case json.Delim('['):
		list := []any{}
		for d.More() {
			e, err := value(d)
			if err != nil {
				return nil, err
			}
			list = append(list, e)
		}
		_, err := d.Token()
		return list, err
	}
	return token, nil
}

func object(d *json.Decoder) (any, error) {
	fields := map[string]any{}
	for d.More() {
		name, err := d.Token()
		if err != nil {
			return nil, err
		}
		key := name.(string) // or the decoder had refused it
		if _, twice := fields[key]; twice {
			return nil, fmt.Errorf("duplicate field %.40q", key)
		}
		if fields[key], err = value(d); err != nil {
			return nil, err
		}
	}
	_, err := d.Token()
	return fields, err
}

// treeOf turns what marshals as JSON into a tree.
func treeOf(v any) (any, error) {
	raw, err := json.Marshal(v)
	if err != nil {
		return nil, err
	}
	return tree(raw)
}

// differences lists where two trees differ, by path.
func differences(path string, claimed, found any) (out []string) {
	switch c := claimed.(type) {
	case map[string]any:
		f, ok := found.(map[string]any)
		if !ok {
			break
		}
		both := maps.Clone(c)
		maps.Copy(both, f)
		for _, name := range slices.Sorted(maps.Keys(both)) {
			inner := path + "." + pathElement(name)
			switch _, claims := c[name]; {
			case !claims:
				out = append(out, missing(inner, f[name]))
			case !has(f, name):
				out = append(out, fmt.Sprintf("%s: the report has %s, expected no such field", inner, brief(c[name])))
			default:
				out = append(out, differences(inner, c[name], f[name])...)
			}
		}
		return out
	case []any:
		f, ok := found.([]any)
		if !ok {
			break
		}
		if len(c) != len(f) {
			out = append(out, otherLength(path, c, f))
		}
		for k := range min(len(c), len(f)) {
			out = append(out, differences(fmt.Sprintf("%s[%d]", path, k), c[k], f[k])...)
		}
		return out
	default:
		switch found.(type) {
		case map[string]any, []any:
		default:
			if claimed == found {
				return nil
			}
		}
	}
	claimed, found = nearDifference(claimed, found)
	return []string{fmt.Sprintf("%s: the report has %s, expected %s", path, brief(claimed), brief(found))}
}

// nearDifference omits most of the common start of two texts, if brief would otherwise hide how they differ.
func nearDifference(claimed, found any) (any, any) {
	const kept = longest / 3 // characters before the first difference
	a, b, same := []rune(textAt(claimed)), []rune(textAt(found)), 0
	for same < min(len(a), len(b)) && a[same] == b[same] {
		same++
	}
	if same <= 2*kept {
		return claimed, found
	}
	return "…" + string(a[same-kept:]), "…" + string(b[same-kept:])
}

func missing(path string, found any) string {
	return fmt.Sprintf("%s: missing from the report, expected %s", path, brief(found))
}

func otherLength(path string, claimed, found list) string {
	return fmt.Sprintf("%s: the report has %d elements, expected %d", path, len(claimed), len(found))
}

// pathElement quotes the name of a field unless it is short, plain text.
func pathElement(name string) string {
	if shorten(name) == name && safe.Line(name) == name {
		return name
	}
	return fmt.Sprintf("%.40q", name)
}

// at returns the value at a path of field names, or nil.
func at(v any, path ...string) any {
	for _, name := range path {
		object, _ := v.(fields)
		v = object[name]
	}
	return v
}

func listAt(v any, path ...string) list { l, _ := at(v, path...).(list); return l }

func textAt(v any, path ...string) string { s, _ := at(v, path...).(string); return s }

// maxCount exceeds every count that a run can reach, and leaves room to add counts without overflow.
const maxCount = 1 << 42

// countAt returns the non-negative integer at a path, at most maxCount, or 0 if there is none.
func countAt(v any, path ...string) uint64 {
	n, _ := at(v, path...).(json.Number)
	count, _ := n.Int64()
	return uint64(min(max(count, 0), maxCount))
}

func has(fields map[string]any, name string) bool { _, ok := fields[name]; return ok }

// brief writes a tree in a few characters.
func brief(v any) string {
	raw, err := json.Marshal(v)
	if err != nil {
		return "an invalid value"
	}
	return safe.Line(shorten(string(raw)))
}
