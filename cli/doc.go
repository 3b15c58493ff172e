// Package cli is the command line of a model checker, for any list of models. This
// program offers a model of yours:
//
//	func main() {
//		cli.Main(catalog.Single(myModel))
//	}
//
// and is used as
//
//	prog mymodel --workers 2
//	prog list
//	prog mymodel --show MyWitness
//	prog simulate mymodel --walks 1000
//	prog estimate mymodel --timeout 10s
//	prog graph mymodel --svg graph.svg
//	prog fairness mymodel --property Termination
//	prog induct mymodel
//	prog prove mymodel
//	prog report mymodel --out DIR
//	prog verify DIR
//
// A catalog.Entry offers a model with constants, which become flags.
//
// # TLA+ modules
//
// If Program.TLA is set, the path of a module can take the place of a model's name:
//
//	prog Spec.tla --config Small.cfg
//	prog explore Spec.tla
//
// # Names
//
// A model takes precedence over a command with the same name, and a constant over a flag, so a new command or flag
// never breaks a program. Only a fixed set of names, such as list and --workers, is reserved; Run rejects these.
// If Entry.Nodes is set, --nodes is another name for the constant that it identifies.
//
// # Limits
//
// --timeout, --mem and the context apply from the start of a command, also to code that never looks at a context, such
// as a model's constructor. Run abandons such code, reports INCOMPLETE and returns 3. A goroutine cannot be killed, so
// the code keeps running until it returns or the process exits. Run never exits the process.
//
// # Exit status
//
// Scripts may rely on these:
//
//	 0  every property holds and the search was exhaustive; the witness of --show was found; an
//	    invariant is inductive
//	 1  any other error: the model's code or a TLA+ expression failed, or a file cannot be read or written
//	 2  invalid command line: an unknown model, flag, bug or property, or a value out of range; an
//	    invalid or unsupported TLA+ module or configuration
//	 3  incomplete: a limit or an interrupt ended the run, or it was a simulation or a sample; there
//	    is no estimate; verify could not re-check a claim
//	10  an assumption on the constants fails
//	11  deadlock
//	12  a safety property is violated, an invariant is not inductive, a proof obligation fails, or a
//	    history or log is rejected
//	13  a liveness property is violated; or, as for TLC, a PROPERTY of a TLA+ module about steps or
//	    initial states
//	14  a required witness, or the witness of --show, is unreachable
//	15  TLC disagrees with mcheck, or a written proof is out of date
//	16  a report is malformed or does not match the repeated run
//	17  the model has changed, and the report no longer matches it
//
// With --continue and several violations, the first of 12, 13, 11, 14 applies.
// Temporal properties are checked with --liveness or --property.
//
// # Output
//
// Every command with a verdict has --json, --junit, --timeout and --mem, and its exit status is the same in every
// format.
//
// Results go to standard output, and everything else to standard error. An error is one line, in lower case and
// without a full stop, that names the invalid value and what was expected. Once there is a verdict, it is printed,
// even if a later step such as a drawing fails. Results are coloured on a terminal unless NO_COLOR is set.
//
// # Files
//
// A command reads its flags, shows progress, and calls a job that decides the verdict: internal/check/search,
// internal/prove/plan or internal/job/grade. It passes the result to deliver (deliver.go), which chooses the format
// and sets the exit status.
//
// Each command has a file with its name. They share the command tree (tree.go, commands.go), its help (help.go,
// examples.go), alternative spellings (arguments.go, nodes.go), usage errors (hints.go), limits (guarded.go), a model's
// constants as flags (model.go), kinds of flags (flags.go), saved traces (trace.go), TLA+ modules (module.go,
// moduleerrors.go), drawings.go, progress.go, suggested commands (next.go), and the ranks of an MPI job (ranks.go).
package cli
