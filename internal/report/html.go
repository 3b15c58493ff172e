package report

import (
	"fmt"
	"html"
	"strings"
)

// htmlWriter collects HTML. Package html/template would do it, too, but it finds methods by their
// names at run time, and a program in which anything does that keeps every exported method of all its
// packages: a fifth of its size.
type htmlWriter struct{ strings.Builder }

// addf adds HTML in which texts, between tags or in the quotes of an attribute, stand for %s. They
// are escaped.
func (h *htmlWriter) addf(format string, texts ...any) {
	for k, text := range texts {
		if text, ok := text.(string); ok {
			texts[k] = html.EscapeString(text)
		}
	}
	fmt.Fprintf(h, format, texts...)
}

// paragraph adds a paragraph of a class, unless there is no text.
func (h *htmlWriter) paragraph(class, text string) {
	if text != "" {
		h.addf("<p class=\"%s\">%s</p>\n", class, text)
	}
}

// list adds a list of changes, unless there are none.
func (h *htmlWriter) list(changes []string) {
	if len(changes) == 0 {
		return
	}
	h.addf("<ul>")
	for _, c := range changes {
		h.addf("<li><code>%s</code></li>", c)
	}
	h.addf("</ul>\n")
}

// steps adds a behaviour, through which the page's script steps.
func (h *htmlWriter) steps(all []shownStep) {
	h.addf(`<p class="keys">Use the arrow keys, Home and End. <button type="button" data-by="-1">Back</button>` +
		`<button type="button" data-by="1">Next</button> <span id="position" role="status" aria-live="polite"></span></p>` +
		"\n<div id=\"steps\">\n")
	for k, s := range all {
		h.addf("<article class=\"step\" data-title=\"%s\" aria-label=\"%d: %s\">\n", s.Title, k, s.Title)
		h.addf("<h3>%d&ensp;%s</h3>\n", k, s.Title)
		h.paragraph("sentence", s.Sentence)
		h.paragraph("rule", s.Rule)
		h.list(s.Changes)
		h.table(&s)
		h.paragraph("abstract", s.Abstract)
		h.list(s.AbstractChanges)
		h.paragraph("note", s.Note)
		if s.Wrong != "" {
			h.paragraph("wrong", "× "+s.Wrong)
		}
		h.addf("</article>\n")
	}
	h.addf("</div>\n")
}

// table adds the state after a step.
func (h *htmlWriter) table(s *shownStep) {
	h.addf("<table>\n<thead><tr><th scope=\"col\">variable</th>")
	heads := s.Nodes
	if len(heads) == 0 {
		heads = []string{"value"}
	}
	for _, head := range heads {
		h.addf("<th scope=\"col\">%s</th>", head)
	}
	h.addf("</tr></thead>\n<tbody>\n")
	for _, r := range s.Rows {
		h.addf("<tr><th scope=\"row\">%s</th>", r.Name)
		for _, c := range r.Cells {
			h.addf("<td")
			if r.Wide {
				h.addf(" colspan=\"%d\"", len(heads))
			}
			if c.Changed {
				h.addf(" class=\"changed\">%s <span aria-label=\"changed\">*</span></td>", c.Value)
			} else {
				h.addf(">%s</td>", c.Value)
			}
		}
		h.addf("</tr>\n")
	}
	h.addf("</tbody>\n</table>\n")
}
