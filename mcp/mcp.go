// Package mcp offers the models of a program to coding agents: a server of the Model Context Protocol
// (https://modelcontextprotocol.io), whose tools run the program's own commands.
//
// A program has the command mcp if it names it, since the protocol brings much code:
//
//	program := cli.Program{Models: models, Commands: []cli.Command{mcp.Command}}
package mcp

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime/debug"
	"strconv"
	"strings"
	"time"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/ui/explore"
)

const help = `Run a Model Context Protocol (MCP) server on standard input and output. When the input ends,
the server answers the requests that it has read, and exits.
Configure your coding agent to start the command mcheck with the argument mcp.

A tool call is limited to ` + defaultTimeout + ` and ` + defaultMemory + `, unless it sets timeout or memory.`

// Command is the command mcp.
var Command = cli.NewCommand("mcp", "run a Model Context Protocol server for coding agents", help, serve)

func serve(ctx context.Context, p *cli.Program, in io.Reader, out io.Writer) error {
	t := newTools(p)
	if in == io.Reader(os.Stdin) { // the server is the whole process, so the same command line can start a worker
		if os.Getenv(workerVariable) != "" {
			return work(ctx, t, in, out)
		}
		t.executable, _ = os.Executable() // if it is unknown, calls run in this process
	}
	err := t.server.Run(ctx, newTransport(in, out))
	if ctx.Err() != nil {
		return nil // an interrupt is how a server ends
	}
	return err
}

const instructions = `mcheck is a model checker for distributed protocols. It visits every reachable state of a small
configuration and checks the protocol's properties. Call list to see the models, list with a model to see its constants,
properties and injectable bugs, and then check. A verdict applies only to the constants that were checked.`

// tools answers requests.
type tools struct {
	program    *cli.Program
	loadTLA    tlafiles.Loader // nil if the program does not read TLA+
	server     *sdk.Server
	handlers   map[string]handler // by the name of the tool
	running    chan struct{}      // holds one element for each running call
	executable string             // of workers; if it is empty, calls run in this process
}

// handler implements a tool.
type handler func(ctx context.Context, arguments json.RawMessage, l limits) (string, error)

// newTools returns a server with a tool for each command that answers questions about a model.
func newTools(p *cli.Program) *tools {
	version := "(devel)"
	if info, ok := debug.ReadBuildInfo(); ok {
		version = cmp.Or(info.Main.Version, version)
	}
	withoutFiles := *p // a model's name from a call must not be taken for a path
	withoutFiles.TLA = nil
	t := &tools{
		program: &withoutFiles, loadTLA: p.TLA, handlers: map[string]handler{}, running: make(chan struct{}, maxRunning),
	}
	options := &sdk.ServerOptions{Instructions: instructions}
	if p.TLA != nil {
		options.Instructions += moduleInstructions
	}
	t.server = sdk.NewServer(&sdk.Implementation{Name: "mcheck", Version: version}, options)
	t.server.AddReceivingMiddleware(singleTypes)
	add(t, "list", t.list,
		"List the models by topic, or describe one model: its constants and their ranges, properties and injectable bugs.")
	add(t, "check", t.check,
		"Check a model, optionally with an injected bug. Returns the output of mcheck MODEL --json: the verdict "+
			"(holds, violated or incomplete), any reservations, which limit that verdict and must be reported with it, "+
			"and, for a violation, a counterexample with the changes of each step.")
	add(t, "explain", t.explain,
		"Check a model and explain its counterexample: which steps matter, what each one changes, which one deviates "+
			"from the correct protocol, and when the violation becomes inevitable.")
	add(t, "explore", t.explore,
		"Step through a model. Returns the steps so far, the current state, and each enabled step with its changes "+
			"and the properties that it would violate. To take a step, call explore again with its path.")
	add(t, "induct", t.induct,
		"Check that a model's lemmas are an inductive invariant on one finite instance, or search for such lemmas. "+
			"Returns the output of mcheck induct: which lemmas each action needs, or a counterexample to induction.")
	return t
}

// add adds a read-only tool that returns text.
func add[Request any](t *tools, name string, run func(context.Context, Request, limits) (string, error), doc string) {
	t.handlers[name] = func(ctx context.Context, arguments json.RawMessage, l limits) (string, error) {
		var r Request
		if err := json.Unmarshal(arguments, &r); err != nil {
			return "", err
		}
		text, err := run(ctx, r, l)
		return shorten(text), err
	}
	tool := &sdk.Tool{Name: name, Description: doc, Annotations: &sdk.ToolAnnotations{ReadOnlyHint: true}}
	serveCall := func(ctx context.Context, _ *sdk.CallToolRequest, r Request) (*sdk.CallToolResult, any, error) {
		arguments, err := json.Marshal(r)
		if err != nil {
			return nil, nil, err
		}
		text, err := t.dispatch(ctx, toolCall{name, arguments})
		if err != nil {
			return nil, nil, errors.New(endsOfText(err.Error(), most))
		}
		return &sdk.CallToolResult{Content: []sdk.Content{&sdk.TextContent{Text: text}}}, nil, nil
	}
	sdk.AddTool(t.server, tool, serveCall)
}

// dispatch runs a call as soon as fewer than maxRunning others are running. It waits at most the call's time limit.
func (t *tools) dispatch(ctx context.Context, call toolCall) (string, error) {
	l, err := call.limits()
	if err != nil {
		return "", err
	}
	select {
	case t.running <- struct{}{}:
		defer func() { <-t.running }()
	case <-ctx.Done():
		return "", ctx.Err()
	case <-time.After(max(l.timeout, time.Second)):
		return "", fmt.Errorf("the server is busy with %d other calls; try again when one has finished", maxRunning)
	}
	if t.executable != "" {
		return inWorker(ctx, t.executable, call, l)
	}
	return t.execute(ctx, call)
}

// execute runs a call in this process.
func (t *tools) execute(ctx context.Context, call toolCall) (string, error) {
	l, err := call.limits()
	if err != nil {
		return "", err
	}
	return l.enforce(ctx, func(ctx context.Context) (string, error) {
		return t.handlers[call.Tool](ctx, call.Arguments, l)
	})
}

// run runs a command line, and returns what it prints; if that is nothing, the error has what it complains of.
func (t *tools) run(ctx context.Context, words ...string) (string, error) {
	return t.runOn(ctx, "", words...)
}

// runOn is run with an input.
func (t *tools) runOn(ctx context.Context, input string, words ...string) (string, error) {
	var out, complaint bytes.Buffer
	t.program.Run(ctx, append([]string{"mcheck"}, words...), strings.NewReader(input), &out, &complaint)
	if out.Len() == 0 {
		return "", errors.New(strings.TrimSpace(strings.TrimPrefix(complaint.String(), "mcheck: ")))
	}
	return out.String(), nil
}

type listRequest struct {
	Model string `json:"model,omitempty" jsonschema:"name of a model to describe"`
}

func (t *tools) list(ctx context.Context, r listRequest, _ limits) (string, error) {
	if r.Model == "" {
		return t.run(ctx, "list")
	}
	return t.run(ctx, "list", "--", r.Model)
}

// constants are numbers, names and switches.
type constants map[string]any

func (c constants) texts() map[string]string {
	texts := map[string]string{}
	for name, value := range c {
		if n, ok := value.(float64); ok {
			value = strconv.FormatFloat(n, 'f', -1, 64) // and not 1e+06
		}
		texts[name] = fmt.Sprint(value)
	}
	return texts
}

type checkRequest struct {
	Model      string    `json:"model" jsonschema:"name of a model, as returned by list, or of a TLA+ module in files"`
	Constants  constants `json:"constants,omitempty" jsonschema:"such as {\"nodes\": 3}; the defaults expose the bug"`
	Bug        string    `json:"bug,omitempty" jsonschema:"name of a bug to inject"`
	Properties []string  `json:"properties,omitempty" jsonschema:"check only these properties"`
	Liveness   bool      `json:"liveness,omitempty" jsonschema:"also check temporal properties"`
	Show       string    `json:"show,omitempty" jsonschema:"find a shortest trace to this witness instead of checking"`
	MaxStates  uint64    `json:"max_states,omitempty" jsonschema:"stop after this many distinct states"`
	Shortest   bool      `json:"shortest,omitempty" jsonschema:"find a shortest counterexample in a large cluster too"`
	questionArguments
	moduleArguments
	limitArguments
}

func (t *tools) check(ctx context.Context, r checkRequest, l limits) (string, error) {
	t, err := t.withModule(r.Model, r.moduleArguments)
	if err != nil {
		return "", err
	}
	words, err := t.words(ctx, r, l)
	if err != nil {
		return "", err
	}
	return t.runOn(ctx, r.Story, append(words, "--json")...)
}

func (t *tools) explain(ctx context.Context, r checkRequest, l limits) (string, error) {
	t, err := t.withModule(r.Model, r.moduleArguments)
	if err != nil {
		return "", err
	}
	words, err := t.words(ctx, r, l)
	if err != nil {
		return "", err
	}
	return t.runOn(ctx, r.Story, append([]string{"explain"}, words...)...)
}

type exploreRequest struct {
	Model     string    `json:"model" jsonschema:"name of a model, as returned by list, or of a TLA+ module in files"`
	Constants constants `json:"constants,omitempty" jsonschema:"values of constants, as for check"`
	Bug       string    `json:"bug,omitempty" jsonschema:"name of a bug to inject"`
	Path      string    `json:"path,omitempty" jsonschema:"path of a step in an earlier result; omit it to start"`
	Find      string    `json:"find,omitempty" jsonschema:"property, witness or \"anything\" to search for"`
	questionArguments
	moduleArguments
	limitArguments
}

func (t *tools) explore(ctx context.Context, r exploreRequest, l limits) (string, error) {
	t, err := t.withModule(r.Model, r.moduleArguments)
	if err != nil {
		return "", err
	}
	ctx, cancel := limit.Start(ctx, l.timeout, 0)
	defer cancel()
	request := explore.Request{Model: r.Model, Constants: r.Constants.texts(), Bug: r.Bug, Path: r.Path, Find: r.Find}
	steps, err := r.service(ctx, t, &request)
	if errors.Is(err, context.DeadlineExceeded) {
		return "", incomplete(err)
	}
	if err != nil {
		return "", err
	}
	steps.Memory, steps.Time = l.memory, 0 // ctx has the time limit
	view, err := steps.Answer(ctx, request)
	if errors.Is(err, context.DeadlineExceeded) {
		err = incomplete(limit.Time(l.timeout))
	}
	if err != nil {
		return "", withExcerpt(err)
	}
	return encode(view)
}

// words returns the model and the flags of a request. Names from the request become flags only if they are constants of
// the model: other flags write files.
func (t *tools) words(ctx context.Context, r checkRequest, l limits) ([]string, error) {
	entry := t.entryNamed(r.Model)
	if entry == nil {
		_, err := t.run(ctx, "list", "--", r.Model)
		return nil, err
	}
	words := []string{r.Model, "--quiet", fmt.Sprint("--timeout=", l.timeout), fmt.Sprint("--mem=", l.memory)}
	given := r.Constants.texts()
	for name, value := range given {
		words = append(words, "--"+name+"="+value)
	}
	if _, err := entry.Parse(given); err != nil {
		return nil, err
	}
	for _, name := range r.Properties {
		words = append(words, "--property="+name)
	}
	if r.Bug != "" {
		words = append(words, "--bug="+r.Bug)
	}
	if r.Show != "" {
		words = append(words, "--show="+r.Show)
	}
	if r.Liveness {
		words = append(words, "--liveness")
	}
	if r.Shortest {
		words = append(words, "--shortest")
	}
	if r.MaxStates > 0 {
		words = append(words, fmt.Sprintf("--max-states=%d", r.MaxStates))
	}
	question, err := r.flags(entry)
	return append(words, question...), err
}
