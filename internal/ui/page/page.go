// Package page is the page on which a model's steps are chosen in a browser. It is one document that needs no other
// file, and runs wherever something answers its questions: a server of this machine, WebAssembly, or a table of
// answers.
package page

import (
	_ "embed" // the parts of the page
	"encoding/json"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/show/look"
	"github.com/mcheck/mcheck/internal/ui/explore"
)

var (
	//go:embed page.html
	document string
	//go:embed page.css
	style string
	//go:embed dom.js
	domJS string
	//go:embed link.js
	linkJS string
	//go:embed trace.js
	traceJS string
	//go:embed clock.js
	clockJS string
	//go:embed outages.js
	outagesJS string
	//go:embed stage.js
	stageJS string
	//go:embed panels.js
	panelsJS string
	//go:embed menus.js
	menusJS string
	//go:embed question.js
	questionJS string
	//go:embed main.js
	mainJS string
)

// script joins the JavaScript modules into one. Each import is a single line, and no two modules declare the same name.
func script() string {
	var b strings.Builder
	modules := []string{domJS, linkJS, traceJS, clockJS, outagesJS, stageJS, panelsJS, menusJS, questionJS, mainJS}
	for _, module := range modules {
		for line := range strings.Lines(module) {
			if !strings.HasPrefix(line, "import ") {
				b.WriteString(strings.TrimPrefix(line, "export "))
			}
		}
	}
	return b.String()
}

// HTML returns the page with the script that answers its questions, the backend. The backend is JavaScript that defines the global mcheck:
//
//	mcheck.models()         resolves to what explore.Service.Models returns, as JSON
//	mcheck.answer(request)  resolves to the explore.View that an explore.Request asks for, or rejects with an Error of one line
//	mcheck.cancel()         stops the answer that is being looked for, if the backend can
//	mcheck.fixed            the request to begin with, if only the states near it have answers: the page offers neither
//	                        other models, bugs and constants nor searches
//	mcheck.scenarios        prepared runs, which a link can name; if there are any, the backend adds an element #home,
//	                        which the page shows in place of a model when the link is empty
//
// The page waits for each answer before it asks for the next one. Neither script may contain the end tag of a script.
func HTML(backend string) []byte {
	parts := strings.NewReplacer("{{style}}", look.CSS+style, "{{backend}}", backend, "{{script}}", script())
	return []byte(parts.Replace(document))
}

// Literal writes a value as JavaScript that can stand in a script of a page. It panics if the value is no JSON.
func Literal(value any) string {
	text, err := json.Marshal(value) // which writes < as \u003c
	if err != nil {
		panic(err)
	}
	return string(text)
}

// A link is a query string after #. Its keys are those in linkKeys, the version, and the model's constants. No
// constant can begin with a dash, since it must be a valid flag name. link.js reads and writes the same format, and
// has further keys that begin with one dash.
const (
	versionKey     = "-v"
	chosenKey      = "-chosen"
	linkVersion    = "1"  // a link without a version is read as version 1
	constantPrefix = "--" // before a constant whose name is in linkKeys
)

var linkKeys = []string{"model", "bug", "path", "step", "find"}

// spans writes outages as writeSpan in link.js does.
func spans(outages []explore.Outage) (all []string) {
	for _, o := range outages {
		span := o.Node + "@" + strconv.Itoa(o.From)
		if o.Until != nil {
			span += "-" + strconv.Itoa(*o.Until)
		}
		all = append(all, span)
	}
	return all
}

// Fragment returns what a link to the page ends in, after #, if the page is to show what the request asks for.
func Fragment(r explore.Request) string {
	var parts []string
	add := func(name, value string) {
		if value != "" {
			parts = append(parts, url.QueryEscape(name)+"="+url.QueryEscape(value))
		}
	}
	add("model", r.Model)
	add("bug", r.Bug)
	for _, name := range slices.Sorted(maps.Keys(r.Constants)) {
		if slices.Contains(linkKeys, name) {
			add(constantPrefix+name, r.Constants[name])
		} else {
			add(name, r.Constants[name])
		}
	}
	add(chosenKey, strings.Join(r.Chosen, ","))
	add("path", r.Path)
	add("find", r.Find)
	add("-cut", strings.Join(spans(r.Cut), ","))
	add("-down", strings.Join(spans(r.Down), ","))
	for _, span := range spans(r.Dropped) {
		add("-lost", span)
	}
	add(versionKey, linkVersion)
	return strings.Join(parts, "&")
}
