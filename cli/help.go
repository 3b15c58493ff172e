package cli

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/show/display"
)

// width is the number of columns at which results and help are wrapped.
func (a *app) width() int { return text.WidthOf(a.out) }

// commonFlags are the flags of a check that a model's help shows.
var commonFlags = []string{
	"bug", "reach", "show", "story", "partition", "property", "liveness", "thorough", "timeout",
	"svg", "dot", "json", "ledger",
}

const whatToCheck, howToSearch = "What to check", "How to search"

// flagGroups divide the flags of check and report. Those that are not listed, such as a model's own, say what to check.
var flagGroups = []struct{ title, names string }{
	{"The report", "out proof write-up blind short title author no-cache"},
	{whatToCheck, ""},
	{"Output", "ledger shortest json quiet junit svg png dot picture"},
	{"Limits", "max-states max-depth timeout mem"},
	{howToSearch, "early-liveness order simulate walks seed seeds continue no-reduction certify exact bitstate"},
	{"Large searches", "workers dir checkpoint checkpoint-every shard shard-dir"},
}

// groupOf returns the title of a flag's group, or "" for a constant.
func groupOf(f *pflag.Flag) string {
	if _, constant := f.Annotations[constantKey]; constant {
		return ""
	}
	for _, g := range flagGroups {
		if slices.Contains(strings.Fields(g.names), f.Name) {
			return g.title
		}
	}
	return whatToCheck
}

const rootIntroduction = `Checks a model of a distributed protocol by visiting every reachable state.
Reports that its properties hold, or prints a counterexample.
`

const rootStatuses = `Exit status:
   0  success: the properties hold
   1  error
   2  invalid command line
   3  incomplete: there is no verdict
  10  an assumption on constants fails
  11  deadlock
  12  a safety property is violated
  13  a liveness property is violated
  14  a required witness is unreachable
  15  a TLA+ module or TLC disagrees, or a proof is out of date
  16  a report is malformed or does not match a new run
  17  the model has changed since the report
`

// overview writes what the program prints without arguments, which fits one screen.
func (a *app) overview(w io.Writer) error {
	examples := a.examples
	if examples == "" && len(a.entries) > 0 {
		examples = "  " + a.suggest(a.entries[0].Name)
	}
	page := fmt.Sprintf("%s\n%s\n\nTo see the models, run: %s list\nTo see all commands, run: %[3]s help\n",
		rootIntroduction, strings.TrimRight(examples, "\n"), a.program)
	_, err := io.WriteString(w, safe.Text(text.Fit(page, a.width())))
	return err
}

// help returns the function that prints the help of any command. Cobra's own commands for each shell keep theirs.
func (a *app) help(cobras func(*cobra.Command, []string)) func(*cobra.Command, []string) {
	return func(c *cobra.Command, args []string) {
		var page strings.Builder
		switch {
		case !c.HasParent():
			a.rootHelp(&page, c)
		case c.Parent().HasParent() && c.Parent().Name() == "completion":
			cobras(c, args)
		default:
			a.commandHelp(&page, c)
		}
		_, _ = io.WriteString(c.OutOrStdout(), safe.Text(text.Fit(page.String(), a.width()))) // a.out remembers errors
	}
}

func (a *app) rootHelp(w *strings.Builder, root *cobra.Command) {
	fmt.Fprintf(w, "%s\nUsage: %s MODEL [flags]\n       %[2]s COMMAND [arguments] [flags]\n", rootIntroduction, a.program)
	if a.loadTLA != nil {
		w.WriteString("\nA MODEL is one of those below, or a TLA+ module: Spec.tla [--config Spec.cfg] [--library DIR]\n")
	}
	w.WriteString("\nCommands:\n")
	rest := slices.DeleteFunc(slices.Clone(root.Commands()), func(c *cobra.Command) bool { return c.Hidden })
	for _, t := range commandGroups {
		var group []*cobra.Command
		for _, name := range t.commands {
			if c := commandNamed(rest, name); c != nil {
				group = append(group, c)
			}
		}
		rest = slices.DeleteFunc(rest, func(c *cobra.Command) bool { return slices.Contains(group, c) })
		if t.commands == nil {
			group = rest
		}
		if len(group) > 0 {
			fmt.Fprintf(w, "  %s\n", t.title)
		}
		for _, c := range group {
			fmt.Fprintf(w, "    %-10s  %s\n", c.Name(), c.Short)
		}
	}
	if a.examples != "" {
		fmt.Fprintf(w, "\nExamples:\n%s\n", strings.TrimRight(a.examples, "\n"))
	}
	w.WriteString("\nModels:\n")
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	for _, topic := range a.topics() {
		_, _ = fmt.Fprintf(table, "  %s\t%s\n", topic, strings.Join(a.names(topic), ", "))
	}
	for _, e := range a.entries {
		if e.Topic == "" {
			_, _ = fmt.Fprintf(table, "  %s\t%s\n", e.Name, e.Doc)
		}
	}
	_ = table.Flush()
	fmt.Fprintf(w, "\n%s\nFor flags and examples, run: %s help MODEL or %[2]s help COMMAND\n", rootStatuses, a.program)
}

// commandHelp describes a command: one without a model, a verb, or a verb applied to a model.
func (a *app) commandHelp(w *strings.Builder, c *cobra.Command) {
	name, about, usage, flags := c.Name(), cmp.Or(c.Long, sentence(c.Short)), c.UseLine(), c.Flags()
	v, e := verbNamed(c.Annotations[verbKey]), a.entryNamed(c.Annotations[modelKey])
	switch {
	case e != nil && v.name == checkVerb:
		name, about, flags = v.name, a.wrapped(e.Name+": "+e.Doc, ""), a.everydayFlags(flags)
	case e != nil:
		name, about = v.name, v.long+"\n\n"+a.wrapped(e.Name+": "+e.Doc, "")
	case v != nil:
		sample := a.modelCommand(v, &catalog.Entry{Name: "MODEL"})
		usage, flags = c.CommandPath()+" "+sample.Use, sample.Flags()
		a.addNotations(flags)
		for k := 0; k < len(a.entries) && name == checkVerb && flags.Lookup("proof") == nil; k++ {
			if addProof(flags, &a.entries[k]); flags.Lookup("proof") != nil {
				flags.Lookup("proof").Hidden = false
			}
		}
	case name == "resume" && c.DisableFlagParsing:
		flags = a.resumeFlags()
	case a.usages(flags, false) == "":
		usage = c.Parent().CommandPath() + " " + c.Use
	}
	fmt.Fprintf(w, "%s\n\nUsage: %s\n", strings.TrimSpace(about), usage)
	section := func(title, body string) {
		if body != "" {
			fmt.Fprintf(w, "\n%s:\n%s", title, body)
		}
	}
	if _, custom := c.Annotations[customKey]; !custom || name == "mcp" {
		section("Examples", a.examplesOf(name, e))
	}
	section("Constants", a.usages(flags, true))
	if e != nil && len(e.Bugs) > 0 && flags.Lookup("bug") != nil {
		bugs := (&subject{entry: e}).bugNames()
		section("Bugs (described by "+a.suggest("list", e.Name)+")", a.wrapped(strings.Join(bugs, ", "), "  ")+"\n")
	}
	if name == "report" || name == checkVerb && e == nil {
		for _, g := range flagGroups {
			section(g.title, a.selectedUsages(flags, func(f *pflag.Flag) bool {
				if name == checkVerb && f.Name == "proof" { // only a report's --proof is about the report
					return g.title == howToSearch
				}
				return groupOf(f) == g.title
			}))
		}
	} else {
		section("Flags", a.usages(flags, false))
	}
	switch {
	case e != nil && v.name == checkVerb:
		fmt.Fprintf(w, "\nFor all flags, run: %s help check\nFor other commands, run: %[1]s help\n", a.program)
	case e != nil:
		fmt.Fprintf(w, "\nFor other commands, run: %s help\n", a.program)
	case v != nil && flags.Lookup("bug") != nil:
		fmt.Fprintf(w, "\nA model's constants, such as --nodes, are also flags. To see them, run: %s MODEL --help\n",
			c.CommandPath())
	}
}

// addNotations adds flags such as Raft's --given-logs to the help of a command that takes questions.
func (a *app) addNotations(flags *pflag.FlagSet) {
	if given := flags.Lookup("given"); given == nil || given.Hidden {
		return
	}
	for k := range a.entries {
		e := &a.entries[k]
		if q := e.Questions; q != nil && q.Notation != nil && flags.Lookup(q.Notation.Flag) == nil {
			flags.String(q.Notation.Flag, "", e.Name+": "+q.Notation.Doc)
		}
	}
}

// everydayFlags returns the common flags of a check, and those that only this model has, such as its constants.
func (a *app) everydayFlags(all *pflag.FlagSet) *pflag.FlagSet {
	general := a.modelCommand(verbNamed(checkVerb), &catalog.Entry{}).Flags()
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	flags.SortFlags = false
	all.VisitAll(func(f *pflag.Flag) {
		ofModule := a.module != nil && f.Name == "invariant" // which can take the place of a configuration
		if _, constant := f.Annotations[constantKey]; constant || general.Lookup(f.Name) == nil || ofModule {
			flags.AddFlag(f)
		}
	})
	for _, name := range commonFlags {
		if f := all.Lookup(name); f != nil && flags.Lookup(f.Name) == nil {
			flags.AddFlag(f)
		}
	}
	return flags
}

// resumeFlags returns the flags of a check that are commonly changed when it is resumed.
func (a *app) resumeFlags() *pflag.FlagSet {
	all := a.modelCommand(verbNamed(checkVerb), &catalog.Entry{}).Flags()
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	flags.SortFlags = false
	for _, name := range strings.Fields("workers max-states timeout mem dir checkpoint-every json quiet svg png dot") {
		flags.AddFlag(all.Lookup(name))
	}
	return flags
}

// usages describes either the flags that set constants or the other ones.
func (a *app) usages(flags *pflag.FlagSet, constants bool) string {
	return a.selectedUsages(flags, func(f *pflag.Flag) bool {
		_, constant := f.Annotations[constantKey]
		return constant == constants
	})
}

func (a *app) selectedUsages(flags *pflag.FlagSet, wanted func(*pflag.Flag) bool) string {
	selected := pflag.NewFlagSet("", pflag.ContinueOnError)
	selected.SortFlags = false
	flags.VisitAll(func(f *pflag.Flag) {
		if wanted(f) && f.Name != "help" {
			selected.AddFlag(f)
		}
	})
	return selected.FlagUsagesWrapped(a.width())
}

func (a *app) wrapped(words, indent string) string {
	return indent + strings.Join(display.Lines(words, a.width()-len(indent)), "\n"+indent)
}

// sentence turns the one-line summary of a command into a sentence.
func sentence(summary string) string {
	if summary == "" || summary[0] < 'a' || summary[0] > 'z' {
		return summary
	}
	return strings.ToUpper(summary[:1]) + summary[1:] + "."
}

// flagHelp prints the help of a check's flag, as for "help liveness". It reports whether there is such a flag.
func flagHelp(root *cobra.Command, name string) bool {
	f := newCheck(&app{}, &catalog.Entry{}, false).flags().Lookup(name)
	if f == nil {
		return false
	}
	value, usage := pflag.UnquoteUsage(f)
	if f.NoOptDefVal != "" { // a switch
		value = ""
	}
	_, _ = fmt.Fprintf(root.OutOrStdout(), "%s\n    %s\n\nTo see all flags of a check, run: %s MODEL --help\n",
		strings.TrimSpace("--"+f.Name+" "+value), usage, root.Name()) // a.out remembers errors
	return true
}

// helpCommand replaces cobra's, which has no error for an unknown name.
func helpCommand(root *cobra.Command) *cobra.Command {
	return &cobra.Command{
		Use:     "help [COMMAND] [MODEL]",
		Short:   "show the flags and examples of a command or model",
		GroupID: groupVerbs,
		RunE: func(_ *cobra.Command, args []string) error {
			c, rest, err := root.Find(args)
			if err != nil {
				return err
			}
			if len(rest) == 1 && c == root && flagHelp(root, rest[0]) {
				return nil
			}
			if len(rest) > 0 && c.HasSubCommands() {
				return c.RunE(c, rest)
			}
			return c.Help()
		},
	}
}
