package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explore"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/machine"
	"github.com/mcheck/mcheck/internal/safe"
	"github.com/mcheck/mcheck/render"
)

// The exit statuses, see the package's comment.
const (
	statusHolds       = 0
	statusFailed      = 1
	statusUsage       = 2
	statusIncomplete  = 3
	statusAssumption  = 10
	statusDeadlock    = 11
	statusSafety      = 12
	statusLiveness    = 13
	statusUnreachable = 14
	statusDiffers     = 15
	statusForged      = 16
)

// Main runs the command line of the process for the given models, and exits. The
// first SIGINT or SIGTERM ends a check with what it has found; a second one kills.
func Main(models ...catalog.Entry) { (&Program{Models: models}).Main() }

// Run runs a command line for the given models, args[0] being the program's name as in os.Args, and
// returns the exit status.
func Run(ctx context.Context, args []string, stdin io.Reader, stdout, stderr io.Writer, models ...catalog.Entry) int {
	return (&Program{Models: models}).Run(ctx, args, stdin, stdout, stderr)
}

// Program is a command line with optional parts. Only programs that name a part contain its code.
type Program struct {
	Models   []catalog.Entry
	Commands []Command
	Examples string // command lines that help shows first, indented by two spaces

	// Web answers browsers for explore --web: web.Serve of explore/web. It brings net/http, which makes a program 4 MB larger.
	Web func(ctx context.Context, at net.Listener, s *explore.Service) error
}

// Command is an optional command, such as History.
type Command func(*app) *cobra.Command

// NewCommand returns an optional command without flags. When a user types it, run is called with the program, so that it
// can run other commands, and with standard input and output.
func NewCommand(name, short, long string, run func(ctx context.Context, p *Program, stdin io.Reader, stdout io.Writer) error) Command {
	return func(a *app) *cobra.Command {
		return &cobra.Command{
			Use: name, Short: short, Long: long, GroupID: groupVerbs, Args: noWords, ValidArgsFunction: cobra.NoFileCompletions,
			Annotations: map[string]string{unguarded: ""},
			RunE: func(cmd *cobra.Command, _ []string) error {
				return run(cmd.Context(), &Program{Models: a.entries, Commands: a.commands, Web: a.web}, a.in, a.out)
			},
		}
	}
}

// Main is like the function Main.
func (p *Program) Main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, func() {
		time.Sleep(time.Second / 2) // timeout(1) sends its signal twice in a row
		stop()                      // another one ends the program at once
	})
	os.Exit(p.Run(ctx, os.Args, os.Stdin, os.Stdout, os.Stderr))
}

// Run is like the function Run.
func (p *Program) Run(ctx context.Context, args []string, stdin io.Reader, stdout, stderr io.Writer) int {
	stderr, detach := detachable(stderr)
	defer detach()
	a := &app{
		entries: p.Models, commands: p.Commands, examples: p.Examples, web: p.Web,
		in: stdin, out: &remembering{w: stdout}, err: stderr,
	}
	name := "mcheck"
	if a.program = name; len(args) > 0 {
		name = strings.TrimSuffix(filepath.Base(args[0]), ".exe")
		a.program, args = command(args[0], name), args[1:]
	}
	err := a.validate()
	if err == nil {
		args = a.withModel(args)
		a.arguments = args
		root := a.root(name)
		root.SetArgs(args)
		err = root.ExecuteContext(ctx)
		if err != nil && !a.started {
			err = &usageError{err}
		}
	}
	if errors.Is(err, errIncomplete) {
		return statusIncomplete
	}
	if failure := a.out.failure(); failure != nil && (err == nil || errors.Is(err, failure)) {
		err = fmt.Errorf("writing the result: %w", cmp.Or(err, failure))
	}
	if err != nil {
		text := oneLine(err)
		if _, ok := errors.AsType[*explorer.AstrayError](err); ok {
			text = safe.Text(err.Error()) // which lists what is possible
		}
		_, _ = fmt.Fprintf(stderr, "%s: %s\n", safe.Line(name), text)
		return failureStatus(err)
	}
	return a.status
}

// app is one run of the program.
type app struct {
	entries   []catalog.Entry
	commands  []Command
	examples  string
	web       func(context.Context, net.Listener, *explore.Service) error
	in        io.Reader
	out       *remembering
	err       io.Writer
	arguments []string
	program   string // how it is started
	started   bool   // the command line is in order as far as cobra can tell
	status    int

	cancel     context.CancelFunc // cancels the context of the command
	stopReport atomic.Pointer[stopReport]
}

// usageError is a mistake on the command line.
type usageError struct{ error }

func (e *usageError) Unwrap() error { return e.error }

func usagef(format string, args ...any) error { return &usageError{fmt.Errorf(format, args...)} }

func failureStatus(err error) int {
	if _, ok := errors.AsType[*usageError](err); ok {
		return statusUsage
	}
	if _, ok := errors.AsType[*machine.AssumptionError](err); ok {
		return statusAssumption
	}
	return statusFailed
}

// failed says on standard error how the model's code came to fail, and returns the
// error to end with.
func (a *app) failed(err error) error {
	if model, ok := errors.AsType[*explorer.ModelError](err); ok {
		if len(model.Trace) > 0 {
			_ = render.Trace(a.err, model.Trace)
		}
		_, _ = io.WriteString(a.err, safe.Text(string(model.Stack)))
	}
	return err
}

func oneLine(err error) string {
	var parts []string
	for line := range strings.Lines(err.Error()) {
		if line = strings.TrimSpace(line); line != "" {
			parts = append(parts, line)
		}
	}
	return safe.Line(strings.ReplaceAll(strings.Join(parts, "; "), "\t", " "))
}

const groupVerbs = "verbs"

// root makes the tree of commands.
func (a *app) root(name string) *cobra.Command {
	root := &cobra.Command{
		Use:           name + " MODEL",
		Short:         "check distributed protocols: visit every state that a model can reach",
		Annotations:   map[string]string{cobra.CommandDisplayNameAnnotation: a.program},
		SilenceErrors: true,
		SilenceUsage:  true,
	}
	root.SetIn(a.in)
	root.SetOut(a.out) // before the command completion is made, which keeps the writer
	root.SetErr(a.err)
	root.AddGroup(&cobra.Group{ID: groupVerbs, Title: "Other commands:"})
	root.SetFlagErrorFunc(flagError)
	root.PersistentPreRun = func(*cobra.Command, []string) { a.started = true }
	a.addModels(root, func(a *app, e *catalog.Entry) *cobra.Command { return checkCommand(a, e, false) })
	for _, v := range verbs {
		verb := &cobra.Command{Use: v.name + " MODEL", Short: v.short, Long: v.short, GroupID: groupVerbs}
		a.selects(verb)
		if slices.Contains(a.arguments, v.name) { // all verbs together have hundreds of commands, which take a while
			a.addModels(verb, v.command)
		}
		root.AddCommand(verb)
	}
	root.AddCommand(listCommand(a), versionCommand(a, name), verifyCommand(a), resumeCommand(a, name))
	for _, command := range a.commands {
		root.AddCommand(command(a))
	}
	a.guardAll(root, "")
	root.SetHelpCommandGroupID(groupVerbs)
	root.SetCompletionCommandGroupID(groupVerbs)
	root.SetHelpCommand(helpCommand(root))
	root.SetHelpFunc(a.rootHelp(root))
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	for _, c := range root.Commands() {
		if c.HasSubCommands() && !c.DisableFlagParsing {
			a.selects(c)
		}
	}
	a.selects(root)
	return root
}

// unguarded annotates a command that decides for itself how to end after an interrupt.
const unguarded = "unguarded"

func (a *app) guardAll(parent *cobra.Command, verb string) {
	for _, c := range parent.Commands() {
		name := cmp.Or(verb, c.Name())
		if _, own := c.Annotations[unguarded]; c.HasSubCommands() {
			a.guardAll(c, name)
		} else if !own && !c.DisableFlagParsing {
			a.guardCommand(c, name == "sweep" || name == "tlc" || name == "lab")
		}
	}
}

// addModels adds a command for each model to c. Its help names them by topic: a line for each would be too long.
func (a *app) addModels(c *cobra.Command, command func(*app, *catalog.Entry) *cobra.Command) {
	var text strings.Builder
	w := tabwriter.NewWriter(&text, 0, 0, 2, ' ', 0)
	for _, topic := range a.topics() {
		_, _ = fmt.Fprintf(w, "  %s\t%s\n", topic, strings.Join(a.names(topic), ", "))
	}
	for k := range a.entries {
		e := &a.entries[k]
		if e.Topic == "" {
			_, _ = fmt.Fprintf(w, "  %s\t%s\n", e.Name, e.Doc)
		}
		one := command(a, e)
		one.Hidden = true
		c.AddCommand(one)
	}
	_ = w.Flush()
	c.Long += "\n\nModels:\n" + strings.TrimSuffix(text.String(), "\n")
}

// verb is a command that takes a model.
type verb struct {
	name, short string
	command     func(*app, *catalog.Entry) *cobra.Command
}

var verbs = []verb{
	{"simulate", "walk at random through a model: MODEL --simulate", func(a *app, e *catalog.Entry) *cobra.Command { return checkCommand(a, e, true) }},
	{"sweep", "check a model at several constants: --nodes 2..3", sweepCommand},
	{"estimate", "forecast the states, time and memory that a check takes", estimateCommand},
	{"graph", "draw the state graph of a small model", graphCommand},
	{"fairness", "find the fairness that a temporal property needs", fairnessCommand},
	{"induct", "check that a model's invariant is inductive, lemma by lemma", inductCommand},
	{"prove", "check the steps of a model's written proof", proveCommand},
	{"explore", "choose the steps of a model yourself, and see what each would do", exploreCommand},
	{"explain", "say which steps of a counterexample matter, and why", explainCommand},
	{"export", "write a counterexample for other tools: ITF, TLA+, diagrams, Go", exportCommand},
	{"replay", "print a saved trace, with what else could happen: MODEL TRACE", replayCommand},
	{"follow", "explain the log of a running system: MODEL LOG", followCommand},
	{"report", "check a model and write a report that can be verified", reportCommand},
	{"tlc", "compare with TLC, on the model's TLA+ module", tlcCommand},
}

// withModel adds the name of the program's model to a command line that leaves it out, if the
// program has only one.
func (a *app) withModel(args []string) []string {
	if len(a.entries) != 1 {
		return args
	}
	name, at := a.entries[0].Name, 0
	if len(args) > 0 && slices.ContainsFunc(verbs, func(v verb) bool { return v.name == args[0] }) {
		at = 1
	}
	if len(args) == at || args[at] != name && (at == 1 || strings.HasPrefix(args[at], "-")) {
		return slices.Insert(slices.Clone(args), at, name)
	}
	return args
}

// flagsOfVerbs are names that no constant can have: flags of other commands than a check, and keys of a link to a
// state (page.Fragment).
var flagsOfVerbs = []string{"out", "blind", "format", "pivot-states", "short", "map", "junit", "find", "web", "addr", "model", "path", "step"}

// taken are the names that no model can have.
func (a *app) taken() map[string]bool {
	taken := map[string]bool{
		"": true, "new": true, "list": true, "lab": true, "verify": true, "resume": true, "version": true, "help": true, "completion": true,
	}
	for _, v := range verbs {
		taken[v.name] = true
	}
	return taken
}

// validate finds mistakes of the program in its table of models, which would
// otherwise panic or hide a command.
func (a *app) validate() error {
	seen := a.taken()
	for k := range a.entries {
		e := &a.entries[k]
		if seen[e.Name] || strings.HasPrefix(e.Name, "-") || strings.ContainsAny(e.Name, " \t\n") {
			return fmt.Errorf("model name %q, want a word that is no command and no other model", e.Name)
		}
		seen[e.Name] = true
		if e.New == nil {
			return fmt.Errorf("model %s: Entry.New is required", e.Name)
		}
		taken := newCheck(a, &catalog.Entry{}, false).flags()
		for _, name := range flagsOfVerbs {
			taken.Int(name, 0, "")
		}
		for _, p := range e.Params {
			if p.Name == "" || p.Name == "help" || taken.Lookup(p.Name) != nil {
				return fmt.Errorf("model %s: constant %q, want a name that no flag has", e.Name, p.Name)
			}
			if low, high := p.Range(); p.Default < low || p.Default > high {
				return fmt.Errorf("model %s: constant %s has the default %d, want %s", e.Name, p.Name, p.Default, p.Wanted())
			}
			taken.Int(p.Name, 0, "")
		}
		for _, b := range e.Bugs {
			if _, err := e.Constants(b.Exposed, b.Name); err != nil {
				return fmt.Errorf("where bug %s is exposed: %w", b.Name, err)
			}
		}
	}
	return nil
}
