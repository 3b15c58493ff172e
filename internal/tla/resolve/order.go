package resolve

import (
	"slices"

	"github.com/mcheck/mcheck/internal/tla/syntax"
)

// internedStrings returns the words of all modules in the order in which TLC first reads them.
func (r *resolver) internedStrings() []string {
	var words []string
	seen := map[string]bool{}
	for _, m := range r.readingOrder() {
		for _, word := range m.Words {
			if !seen[word] {
				seen[word] = true
				words = append(words, word)
			}
		}
	}
	return words
}

// readingOrder returns the modules in the order in which SANY parses them. It always takes the first missing module
// that is extended, and one that is instantiated only if there is none; it searches depth first from the root.
func (r *resolver) readingOrder() []*module {
	order := []*module{r.root}
	read := map[*module]bool{r.root: true}
	var search func(m *module, extended bool, seen map[*module]bool) *module
	search = func(m *module, extended bool, seen map[*module]bool) *module {
		if !read[m] || seen[m] {
			return nil
		}
		seen[m] = true
		extends, wanted := allExtends(m.Module), m.Instances
		if extended {
			wanted = extends
		}
		for _, id := range wanted {
			if next := r.modules[id.Name]; next != nil && !read[next] {
				return next
			}
		}
		for _, id := range slices.Concat(extends, m.Instances) {
			if next := search(r.modules[id.Name], extended, seen); next != nil {
				return next
			}
		}
		return nil
	}
	for {
		next := search(r.root, true, map[*module]bool{})
		if next == nil {
			next = search(r.root, false, map[*module]bool{})
		}
		if next == nil {
			return order
		}
		order, read[next] = append(order, next), true
	}
}

// allExtends returns the modules that m and its inner modules extend.
func allExtends(m *syntax.Module) []syntax.Ident {
	extends := slices.Clone(m.Extends)
	for _, u := range m.Units {
		if u.Module != nil {
			extends = append(extends, allExtends(u.Module)...)
		}
	}
	return extends
}
