package cli

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/cluster/shard"
)

// sharding lets a command divide its units of work among the tasks of a job array. The command runs in one of three
// ways. Normally it does all units and presents the result. With --shard it does some units and passes what they
// gave to write. Under merge it gets that from readShards instead of doing the units, and presents the result.
type sharding struct {
	app  *app
	cmd  *cobra.Command
	part *option[shard.Part]
	dir  *option[string]
	job  shard.Job

	stored bool // the shard has tried to write its file
}

const defaultShardDir = "mcheck-shards"

// Flags that do not affect what a shard computes, and so are not part of a job's command.
var (
	presentationFlags = []string{"json", "junit", "ledger", "svg", "png", "dot", "picture", "out", "write-test"}
	executionFlags    = []string{"shard", "shard-dir", "workers", "quiet", "verbose"}
	limitFlags        = []string{"timeout", "mem"} // unless they apply to each unit
)

var (
	// errShardWritten ends a command that has written its shard's file.
	errShardWritten = errors.New("the shard's result was written")
	// errShardsRejected ends a merged command that has rejected files of app.merged.
	errShardsRejected = shard.ErrRejected
)

// add declares the flags. units names what is divided.
func (s *sharding) add(a *app, cmd *cobra.Command, f *pflag.FlagSet, units string) {
	s.app, s.cmd, s.dir = a, cmd, file()
	s.part = &option[shard.Part]{value: shard.Whole, parse: func(text string) (shard.Part, error) {
		return shard.Parse(text, os.Getenv)
	}}
	s.dir.value = defaultShardDir
	f.Var(s.part, "shard", "run part `I/N` of the "+units+" for the merge command; auto in a job array")
	f.Var(s.dir, "shard-dir", "write the result of --shard to `DIR` (default "+defaultShardDir+")")
}

// running reports whether this run is a shard.
func (s *sharding) running() bool { return s.part != nil && s.part.given }

// merging reports whether this run takes its results from shards.
func (s *sharding) merging() bool { return s.app != nil && s.app.merged != nil }

func (s *sharding) active() bool { return s.running() || s.merging() }

// begin checks the command line. It must be called before any file is written. limitsPerUnit says that --timeout and
// --mem apply to each unit, and so affect the result.
func (s *sharding) begin(args []string, limitsPerUnit bool) (err error) {
	if !s.active() {
		if s.dir != nil && s.dir.given {
			return usagef("--shard-dir requires --shard")
		}
		return nil
	}
	presentation := s.describe(args, limitsPerUnit)
	switch {
	case s.merging() && (s.running() || s.dir.given || !s.job.SameCommand(s.app.merged.Job)):
		return usagef("merge accepts only flags that do not change the result; the shards ran: %s",
			s.app.jobLine(s.app.merged.Job))
	case s.merging():
		return nil
	case presentation != "":
		return usagef("--%s and --shard cannot be used together; give --%[1]s to the merge command", presentation)
	}
	if s.job.Build, err = executableIdentity(); err != nil {
		return err
	}
	if err := shard.Start(s.dir.value, s.part.value, s.job); err != nil {
		return fmt.Errorf("--shard-dir: %w", err)
	}
	return nil
}

// describe sets the job's command line, and returns one of the presentation flags that were given, or "".
func (s *sharding) describe(args []string, limitsPerUnit bool) (presentation string) {
	var words []string
	for c := s.cmd; c.HasParent(); c = c.Parent() {
		word := c.Name()
		if m := s.app.module; m != nil && word == m.entry.Name {
			word = m.path
		}
		words = slices.Insert(words, 0, word)
	}
	var given []*pflag.Flag
	s.cmd.Flags().Visit(func(f *pflag.Flag) { given = append(given, f) })
	slices.SortFunc(given, func(a, b *pflag.Flag) int { return cmp.Compare(a.Name, b.Name) })
	for _, f := range given {
		_, isConstant := f.Annotations[constantKey]
		among := func(names []string) bool { return !isConstant && slices.Contains(names, f.Name) }
		if among(presentationFlags) {
			presentation = f.Name
		} else if !among(executionFlags) && (limitsPerUnit || !among(limitFlags)) {
			words = append(words, flagWords(f)...)
		}
	}
	s.job = shard.Job{Command: words, Arguments: args}
	return presentation
}

// flagWords returns the words that set a flag to its value.
func flagWords(f *pflag.Flag) (words []string) {
	values := []string{f.Value.String()}
	if list, ok := f.Value.(pflag.SliceValue); ok {
		values = list.GetSlice()
	}
	for _, value := range values {
		words = append(words, "--"+f.Name+"="+value)
	}
	return words
}

// setInputs records the hash of the files that all shards read. A merge must see the same files.
func (s *sharding) setInputs(hash string) error {
	s.job.Inputs = hash
	if s.merging() {
		return s.app.merged.RequireInputs(hash)
	}
	return nil
}

// write stores the shard's result, and returns the error that ends the command: failure if it is not nil, and
// otherwise errShardWritten. found says that the result has a violation. An interrupted shard writes nothing.
func (s *sharding) write(data any, found bool, failure error) error {
	encoded, err := json.Marshal(data)
	if err != nil {
		return err
	}
	return s.store(shard.File{Found: found, Data: encoded}, failure)
}

// fail records the error that has ended a shard without a result, and returns it. If the tested code is at fault, the
// merge meets the same error and reports it. If the machine is, the merge asks for the shard again.
func (s *sharding) fail(failure error) error {
	if failure == nil || s.stored || errors.As(failure, new(*limit.Error)) {
		return failure
	}
	return s.store(shard.File{Error: oneLine(failure)}, failure)
}

func (s *sharding) store(f shard.File, failure error) error {
	if ctx := s.cmd.Root().Context(); ctx.Err() != nil {
		return limit.Cause(ctx)
	}
	found := f.Found
	f.Part, f.Job, f.Found, s.stored = s.part.value, s.job, found || failure != nil, true
	path, kept, err := f.Write(s.dir.value)
	if err != nil {
		return fmt.Errorf("--shard-dir: %w", err)
	}
	clearAllProgress()
	line := "wrote " + path
	if kept {
		line = "kept " + path + " from an earlier run"
	} else if found {
		line += "; this shard has a finding"
	}
	if _, err := fmt.Fprintln(s.app.out, safe.Line(line)); err != nil {
		return err
	}
	return cmp.Or(failure, errShardWritten)
}

// readShards returns what each shard has passed to write, in the order of the shards. valid may be nil.
func readShards[T any](s *sharding, valid func(shard.Part, T) bool) ([]T, error) {
	return shard.Read(s.app.merged, valid)
}
