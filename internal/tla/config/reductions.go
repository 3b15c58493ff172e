package config

// This file decides whether the SYMMETRY and the VIEW of a configuration, which were written for its own properties,
// also suit the questions of flags. It errs towards no, which costs only time.

import (
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/tla/ir"
)

var wordPattern = regexp.MustCompile(`\w+(?:!\w+)*`)

// mentions returns the words of a text, and the variables and constants that the definitions among them use.
// A choice in any of them adds the word CHOOSE.
func mentions(spec *ir.Spec, text string) []string {
	names := wordPattern.FindAllString(text, -1)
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
				names = append(names, e.Def.Name)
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
// symmetric, because the behaviours depend on it.
func (c *Config) breaksSymmetry(spec *ir.Spec, values map[string]string, question string) bool {
	permuted := through(spec, values, mentions(spec, c.Symmetry.Text))
	symmetric := append(mentions(spec, c.Specification.Text+" "+c.Init.Text+" "+c.Next.Text), permuted...)
	member := func(name string) bool {
		modelValue := spec.Names[name] == nil || values[name] == name
		return modelValue && slices.Contains(permuted, name)
	}
	return slices.ContainsFunc(mentions(spec, question), func(name string) bool {
		value := values[name]
		if value != "" && slices.Contains(symmetric, name) {
			return member(value)
		}
		return name == "CHOOSE" || slices.ContainsFunc(through(spec, values, mentions(spec, value)), member)
	})
}

// seesPastView reports whether a question uses a variable that is not itself a component of the view.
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
	return slices.ContainsFunc(spec.Variables, func(v *ir.Var) bool {
		return slices.Contains(used, v.Name) && !slices.Contains(shown, v.Name)
	})
}

// unsuited returns the keywords of the reductions that could hide the answer to a question.
func (c *Config) unsuited(spec *ir.Spec, flags map[string]string, question string) (keywords []string) {
	values := map[string]string{}
	for _, b := range c.Constants {
		values[b.Name.Text] = b.Text
	}
	for name, value := range flags {
		values[name] = strings.TrimSpace(value)
	}
	if c.Symmetry.Text != "" && c.breaksSymmetry(spec, values, question) {
		keywords = append(keywords, "SYMMETRY")
	}
	if c.View.Text != "" && c.seesPastView(spec, values, question) {
		keywords = append(keywords, "VIEW")
	}
	return keywords
}
