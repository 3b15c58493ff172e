package report

import (
	"maps"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/released"
)

func parsedTree(t *testing.T, text string) any {
	t.Helper()
	v, err := tree([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return v
}

func TestLaterFields(t *testing.T) {
	const ab = `{"replay":{"facts":[{"novel":1},{"novel":2}]}}`
	for _, tt := range []struct {
		name, claimed, found string
		sameBuild, differ    bool
	}{
		{"empty object added", `{}`, `{"start":{}}`, false, false},
		{"empty object dropped", `{"start":{}}`, `{}`, false, false},
		{"object with only a new field", `{}`, `{"start":{"novel":1}}`, false, false},
		{"name that is required elsewhere", `{"start":{}}`, `{"start":{"depth":1}}`, false, false},
		{"new field in a list", `{"replay":{"facts":[{},{}]}}`, ab, false, false},
		{"written in another element", `{"replay":{"facts":[{"novel":1},{}]}}`, ab, false, true},
		{"same build", `{"start":{}}`, `{"start":{"novel":1}}`, true, true},
		{"other value", `{"start":{"novel":2}}`, `{"start":{"novel":1}}`, false, true},
		{"invented field", `{"start":{"novel":1}}`, `{"start":{}}`, false, true},
		{"required field", `{"start":{}}`, `{"start":{"origin":"nearest"}}`, false, true},
		{"required object", `{}`, `{"start":{"origin":"nearest"}}`, false, true},
		{"variable", `{"start":{"state":{}}}`, `{"start":{"state":{"x":1}}}`, false, true},
	} {
		claimed := fields{"question": parsedTree(t, tt.claimed)}
		found := fields{"question": parsedTree(t, tt.found)}
		var d comparison
		d.result(claimed, withoutLaterFields("result", claimed, found, tt.sameBuild))
		if differ := len(d.wrong) > 0; differ != tt.differ {
			t.Errorf("%s: differences %q; want some: %t", tt.name, d.wrong, tt.differ)
		}
	}
}

// eachObject visits the objects of a tree, other than data.
func eachObject(parent string, v any, visit func(parent string, object fields)) {
	if slices.Contains(dataObjects, parent) {
		return
	}
	for _, element := range listAt(v) {
		eachObject(parent, element, visit)
	}
	if object, ok := v.(fields); ok {
		visit(parent, object)
		for name, inner := range object {
			eachObject(name, inner, visit)
		}
	}
}

// A new field in every object changes nothing, whereas each released field that is compared is also required.
func TestLaterFieldsOfReleasedReports(t *testing.T) {
	for _, file := range released.Glob(t, "reports/*/"+EvidenceFile, "4e825de2") {
		raw := released.Read(t, file)
		claimed := at(parsedTree(t, string(raw)), "result")
		found := at(parsedTree(t, string(raw)), "result")
		tried := writtenFields{}
		eachObject("result", claimed, func(parent string, object fields) {
			for name, inner := range maps.Clone(object) {
				f := evidenceField{parent, name}
				if f.required() || tried[f] {
					continue
				}
				tried[f] = true
				delete(object, name)
				var d comparison
				d.result(claimed, found)
				if len(d.wrong) > 0 || has(claimed.(fields), "facts") { // all of an exercise is compared
					t.Errorf("%s: %v is compared, but not required", file, f)
				}
				object[name] = inner
			}
		})
		eachObject("result", found, func(_ string, object fields) { object["novel"] = true })
		if wrong := differences("result", claimed, withoutLaterFields("result", claimed, found, false)); wrong != nil {
			t.Errorf("%s: %q", file, wrong)
		}
	}
}
