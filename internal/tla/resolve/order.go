package resolve

import (
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/tla/syntax"
)

// tlcWords lists the identifiers that TLC meets in its own standard modules. Ours use other names for parameters, but
// it is these that decide the order of strings such as "a" and "n".
var tlcWords = map[string]string{
	"Naturals":   "Nat a b n",
	"Integers":   "Int a 0",
	"Reals":      "Real a b m Infinity i r",
	"Sequences":  "Seq S 1 n Len s t i Append e Head Tail SubSeq m SelectSeq Test F 0",
	"FiniteSets": "IsFiniteSet S seq s n 1 Cardinality CS T 0 x",
	"TLC": "Print out val PrintT Assert v JavaTime n TLCGet i TLCSet d e x f g Permutations S w SortSeq s Op Perm p 1 j " +
		"RandomElement Any ToString a b TLCEval",
	"Bags": "IsABag B n 0 BagToSet SetToBag S e 1 BagIn EmptyBag B1 B2 d Sum f DSum elt BagUnion SubBag RemoveFromDom " +
		"x y Combine BagSet i Biggest Range r s RSB BB BagOfAll F BagCardinality CopiesIn",
}

// internedStrings returns names and strings in the order in which TLC first reads them: the words of each module as it
// is parsed, and then the string literals of each module, after those of the modules that it needs.
func (r *resolver) internedStrings() []string {
	var words []string
	seen := map[string]bool{}
	add := func(list []string) {
		for _, word := range list {
			if !seen[word] {
				seen[word] = true
				words = append(words, word)
			}
		}
	}
	add([]string{"STRING", "FALSE", "TRUE", "BOOLEAN"})
	for _, m := range r.readingOrder() {
		if theirs, ok := tlcWords[m.Name]; ok && m.library {
			add(strings.Fields(theirs))
		} else {
			add(m.Words)
		}
	}
	done := map[*module]bool{nil: true}
	var analyze func(m *module)
	analyze = func(m *module) {
		if done[m] {
			return
		}
		done[m] = true
		for _, id := range slices.Concat(allExtends(m.Module), m.Instances) {
			analyze(r.modules[id.Name])
		}
		add(m.Strings)
	}
	analyze(r.root)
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
