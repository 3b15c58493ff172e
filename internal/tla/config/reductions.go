package config

// This file decides whether the SYMMETRY and the VIEW of a configuration, which were written for its own properties,
// also suit the questions of flags. It errs towards no, which costs only time.

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/library"
)

var wordPattern = regexp.MustCompile(`\w+(?:!\w+)*`)

// The native operators of these modules, and those with these names, treat all model values alike. Others, such as
// SetToSeq, FoldSet and ToString, may depend on their order or their names.
var (
	impartialModules   = []string{"Naturals", "Integers", "Sequences", "FiniteSets", "Bags"}
	impartialOperators = []string{":>", "@@", "Assert", "Permutations", "Range", "IsInjective", "Max", "Min"}
)

// mayChoose reports whether d is a native operator that may hide a choice.
func mayChoose(d *ir.Def) bool {
	return d.Library && library.Native(d.Module, d.Name) != nil &&
		!slices.Contains(impartialModules, d.Module) && !slices.Contains(impartialOperators, d.Name)
}

// words returns the words of a text, and the definitions that it may use without a word of their own: infix
// operators, and those of an instance with parameters.
func words(spec *ir.Spec, text string) []string {
	names := wordPattern.FindAllString(text, -1)
	for name, d := range spec.Names {
		infix := wordPattern.FindString(name) != name && strings.Contains(text, name)
		if !d.Library && (infix || d.InstanceParams > 0 && strings.Contains(text, ")!")) {
			names = append(names, name)
		}
	}
	return names
}

// mentions returns the words of a text, and the variables and constants that the definitions among them use.
// A choice in any of them adds the word CHOOSE.
func mentions(spec *ir.Spec, text string) []string {
	names := words(spec, text)
	use := func(d *ir.Def) {
		names = append(names, d.Name)
		if mayChoose(d) {
			names = append(names, "CHOOSE")
		}
	}
	for _, word := range slices.Clone(names) {
		d := spec.Names[word]
		if d == nil || d.Body == nil {
			continue
		}
		ir.Reach(&ir.Apply{Def: d}, func(e ir.Expr) bool {
			switch e := e.(type) {
			case *ir.VarRef:
				names = append(names, e.Var.Name)
			case *ir.Apply:
				use(e.Def)
			case *ir.Operator:
				use(e.Def)
			case *ir.Binder:
				if e.Kind == ir.Choose && !isUnboundedChoice(e) {
					names = append(names, "CHOOSE")
				}
			}
			return true
		})
	}
	return names
}

// through adds to names those that their values in a configuration mention, and so on.
func through(spec *ir.Spec, values map[string]string, names []string) []string {
	seen := map[string]bool{}
	for k := 0; k < len(names); k++ {
		if name := names[k]; !seen[name] {
			seen[name] = true
			names = append(names, mentions(spec, values[name])...)
		}
	}
	return names
}

// breaksSymmetry reports whether a question may tell apart the model values that the symmetry permutes. It may if it
// has a CHOOSE, or uses a constant that holds one of them, other than a set that the symmetry already takes to be
// symmetric, because the behaviours depend on it. The value that a flag gives to a constant is part of the question,
// unless the symmetry is defined by that constant.
func (c *Config) breaksSymmetry(spec *ir.Spec, values, flags map[string]string, question string) bool {
	permuted := through(spec, values, mentions(spec, c.Symmetry.Text))
	symmetric := append(mentions(spec, c.Specification.Text+" "+c.Init.Text+" "+c.Next.Text), permuted...)
	member := func(name string) bool {
		modelValue := spec.Names[name] == nil || values[name] == name
		return modelValue && slices.Contains(permuted, name)
	}
	singles := func(name string) bool { return name == "CHOOSE" || member(name) }
	asked := mentions(spec, question)
	for name, value := range flags {
		if !slices.Contains(permuted, name) {
			asked = append(asked, mentions(spec, value)...)
		}
	}
	return slices.ContainsFunc(asked, func(name string) bool {
		value := values[name]
		if value != "" && slices.Contains(symmetric, name) {
			return member(value)
		}
		return slices.ContainsFunc(through(spec, values, []string{name}), singles)
	})
}

// seesPastView reports whether a question uses TLCGet, or a variable that is not itself a component of the view.
func (c *Config) seesPastView(spec *ir.Spec, values map[string]string, question string) bool {
	var shown []string
	var show func(e ir.Expr)
	show = func(e ir.Expr) {
		switch e := e.(type) {
		case *ir.VarRef:
			shown = append(shown, e.Var.Name)
		case *ir.Apply:
			if len(e.Args) == 0 && !e.Def.Recursive {
				show(e.Def.Body)
			}
		case *ir.Record:
			ir.Children(e, show)
		case *ir.Builtin:
			if e.Op == ir.Tuple {
				ir.Children(e, show)
			}
		}
	}
	if d := spec.Names[c.View.Text]; d != nil {
		show(d.Body)
	}
	used := through(spec, values, mentions(spec, question))
	return slices.Contains(used, "TLCGet") || slices.ContainsFunc(spec.Variables, func(v *ir.Var) bool {
		return slices.Contains(used, v.Name) && !slices.Contains(shown, v.Name)
	})
}

// unsuited returns the keywords of the reductions that could hide the answer to the questions.
func (c *Config) unsuited(spec *ir.Spec, flags map[string]string, q tlafiles.Questions) (keywords []string) {
	question := strings.Join(slices.Concat(q.Invariants, q.Properties, q.Constraints, q.Reach), "\n")
	behaviours := slices.DeleteFunc([]string{q.Spec, q.Init, q.Next}, func(name string) bool {
		return name == c.Specification.Text || name == c.Init.Text || name == c.Next.Text
	})
	with := func(more []string) string { return question + "\n" + strings.Join(more, "\n") }
	values := map[string]string{}
	for _, b := range c.Constants {
		values[b.Name.Text] = b.Text
	}
	for name, value := range flags {
		values[name] = strings.TrimSpace(value)
	}
	if c.Symmetry.Text != "" && c.breaksSymmetry(spec, values, flags, with(behaviours)) {
		keywords = append(keywords, "SYMMETRY")
	}
	if c.View.Text != "" && c.seesPastView(spec, values, with(slices.Collect(maps.Values(flags)))) {
		keywords = append(keywords, "VIEW")
	}
	return keywords
}
