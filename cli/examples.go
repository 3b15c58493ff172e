package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/safe"
)

// example is a use of a command. In its lines, $ stands for the program, and {model}, {bug} and {range} for a model,
// a flag that injects one of its bugs, and a flag with two values of one of its constants.
type example struct{ purpose, lines string }

const (
	saveTrace      = "$ {model} {bug} --json"
	saveCheckpoint = "$ {model} --max-states 100 --checkpoint saved\n"
	saveReport     = "$ report {model} {bug} --out submission\n"
)

var examples = map[string][2]example{
	checkVerb: {
		{"Check the model with its default constants", "$ {model}"},
		{"Find a counterexample and draw it", "$ {model} {bug} --svg counterexample.svg"},
	},
	"list": {
		{"List all models", "$ list"},
		{"Show the constants, properties and bugs of one model", "$ list {model}"},
	},
	"simulate": {
		{"Check 1,000 random walks", "$ simulate {model} --walks 1000"},
		{"Look for a violation with another seed", "$ simulate {model} {bug} --seed 7"},
	},
	"sweep": {
		{"Check two sizes", "$ sweep {model} {range}"},
		{"Limit each run to a minute and write JUnit XML", "$ sweep {model} {range} --timeout 1m --junit results.xml"},
	},
	"estimate": {
		{"Estimate a check", "$ estimate {model}"},
		{"Spend at most two seconds, and print JSON", "$ estimate {model} --timeout 2s --json"},
	},
	"resume": {
		{"Continue a search with a higher limit", saveCheckpoint + "$ resume saved --max-states 1000000"},
		{"Continue it with one thread", saveCheckpoint + "$ resume saved --max-states 1000000 --workers 1"},
	},
	"merge": {
		{"Divide a sweep into two shards, and merge them", "$ sweep {model} {range} --shard 1/2 --shard-dir parts\n" +
			"$ sweep {model} {range} --shard 2/2 --shard-dir parts\n$ merge parts"},
		{"Print the result of a simulation as JSON",
			"$ simulate {model} --walks 100 --seeds 4 --shard 1/1 --shard-dir walks\n$ merge walks --json"},
	},
	"explain": {
		{"Explain a counterexample", "$ explain {model} {bug}"},
		{"Explain it without naming the bug, as an exercise", "$ explain {model} {bug} --blind"},
	},
	"explore": {
		{"Choose steps in the terminal", "$ explore {model}"},
		{"Choose steps in a browser", "$ explore {model} {bug} --web"},
	},
	"replay": {
		{"Save a counterexample and replay it", saveTrace + " > trace.json\n$ replay {model} trace.json"},
		{"Read the trace from standard input", saveTrace + " | $ replay {model} -"},
	},
	"graph": {
		{"Draw the state graph", "$ graph {model} --svg states.svg"},
		{"Print it in Graphviz format", "$ graph {model} --dot -"},
	},
	"export": {
		{"Write a counterexample in the Informal Trace Format", "$ export {model} {bug} --format itf --out trace.itf.json"},
		{"Print it as a TLA+ module", "$ export {model} {bug} --format tla"},
	},
	"lab": {
		{"Test the Raft implementation in ./raft1 for one minute", "$ lab ./raft1"},
		{"Run the course's 3C tests 20 times each", "$ lab ./raft1 --tests 3C --count 20"},
	},
	"sim": {
		{"Run the simulation tests of ./queue for one minute", "$ sim ./queue"},
		{"Repeat a failure and write a report on it", "$ sim ./queue --run TestClose --seed 28 --seeds 1 --out report"},
	},
	"history": {
		{"Check a key-value history for linearizability", "$ history history.jsonl --spec kv"},
		{"Check it for sequential consistency", "$ history history.jsonl --spec kv --consistency sequential"},
	},
	"follow": {
		{"Validate a log", "$ follow {model} system.log"},
		{"Save the steps that match the log", "$ follow {model} system.log --json > steps.json"},
	},
	"report": {
		{"Write a report on a counterexample", strings.TrimSpace(saveReport)},
		{"Write a one-page report", "$ report {model} --short --proof none --out submission"},
	},
	"verify": {
		{"Verify a report", saveReport + "$ verify submission"},
		{"Run the quick checks only and write JUnit XML", saveReport + "$ verify submission --quick --junit results.xml"},
	},
	"new": {
		{"Start from a lock server that exchanges messages", "$ new my-protocol"},
		{"Start from an editable copy of Raft", "$ new my-raft --from raft"},
	},
	"fairness": {
		{"Analyse the model's temporal property", "$ fairness {model}"},
		{"Print the result as JSON", "$ fairness {model} --json"},
	},
	"induct": {
		{"Check the inductive invariant", "$ induct {model}"},
		{"Check only a random sample of states", "$ induct {model} --sample 1000"},
	},
	"prove": {
		{"Start your own proof in proof.md", "$ prove {model} --init"},
		{"Check the obligations, skipping slow instances", "$ prove {model} --quick"},
	},
	"mirror": {
		{"Compare the model with the module that it declares", "$ mirror {model}"},
		{"Compare the model with another module", "$ mirror {model} --module Spec.tla --config Small.cfg"},
	},
	"tlc": {
		{"Compare verdicts and state counts", "$ tlc {model}"},
		{"Compare the lengths of the counterexamples", "$ tlc {model} {bug}"},
	},
	"mcp": {
		{"Serve a coding agent on standard input and output", "$ mcp"},
		{"Answer the JSON-RPC requests in a file", "$ mcp < requests.jsonl"},
	},
	"version": {
		{"Print the version", "$ version"},
		{"The same, as a flag", "$ --version"},
	},
	"help": {
		{"Show the flags of a command", "$ help explain"},
		{"Show the constants and flags of a model", "$ help {model}"},
	},
	"completion": {
		{"Write the script for Bash", "$ completion bash > completion.bash"},
		{"Write the script for Zsh", "$ completion zsh > completion.zsh"},
	},
}

// exampleModels names the model that a command's examples use if the program has it. The default is twopc, which is
// small and supports nearly every command.
var exampleModels = map[string]string{checkVerb: "raft", "list": "raft", "follow": "raft", "graph": "tcommit"}

// examplesOf returns the examples of a command, indented, or "" if it has none. e is the model that the user asked
// about, or nil.
func (a *app) examplesOf(command string, e *catalog.Entry) string {
	all, ok := examples[command]
	if !ok {
		return ""
	}
	if e != nil && a.isModule(e) {
		return "" // the examples inject bugs and set constants
	}
	if command != checkVerb || e == nil { // not every model supports the other commands
		e = cmp.Or(a.entryNamed(cmp.Or(exampleModels[command], "twopc")), e)
	}
	if e == nil && len(a.entries) > 0 {
		e = &a.entries[0]
	}
	e = cmp.Or(e, &catalog.Entry{Name: "MODEL"})
	bug := ""
	if len(e.Bugs) > 0 {
		bug = " --bug " + safe.ShellWord(e.Bugs[0].Name)
	}
	fill := strings.NewReplacer(
		"$", a.program, "{model}", safe.ShellWord(e.Name), " {bug}", bug, "{range}", exampleRange(e), "\n", "\n  ")
	var text []string
	for _, x := range all {
		text = append(text, fmt.Sprintf("  # %s\n  %s\n", x.purpose, fill.Replace(x.lines)))
	}
	return strings.Join(text, "\n")
}

// exampleRange returns a flag with two adjacent values of the model's first numeric constant.
func exampleRange(e *catalog.Entry) string {
	k := slices.IndexFunc(e.Params, func(p catalog.Param) bool { return isNumeric(p) && p.Min < p.Max })
	if k < 0 {
		return "--CONSTANT 2..3"
	}
	p := e.Current().Params[k]
	low := max(p.Min, p.Default-1)
	if e.Nodes == (catalog.NodeCount{Param: p.Name}) && paramNamed(e, nodesFlag) == nil {
		p.Name = nodesFlag
	}
	return fmt.Sprintf("--%s %d..%d", p.Name, low, low+1)
}

func isNumeric(p catalog.Param) bool { return !p.Switch && p.Choices == nil }
