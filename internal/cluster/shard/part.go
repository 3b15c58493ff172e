// Package shard divides independent work among the tasks of a job array, and collects their result files.
//
// A command numbers its units of work (seeds, rows or submissions) from 0. Shard I of N does every Nth unit, starting
// with unit I-1, and writes one [File]. [Collect] reads a directory of such files and says which are still needed.
package shard

import (
	"errors"
	"fmt"
	"iter"
	"strconv"
	"strings"
)

// MaxCount is the largest number of shards.
const MaxCount = 100_000

// CountVariable is the environment variable that gives the number of shards to [FromEnvironment].
const CountVariable = "MCHECK_SHARDS"

// A Part is one of Count shards. Index counts from 1.
type Part struct {
	Index int `json:"shard"`
	Count int `json:"shards"`
}

// Whole is the part that does all the work.
var Whole = Part{1, 1}

func (p Part) String() string { return fmt.Sprintf("%d/%d", p.Index, p.Count) }

func (p Part) valid() bool { return 1 <= p.Index && p.Index <= p.Count && p.Count <= MaxCount }

// Size returns how many of total units belong to p.
func (p Part) Size(total int) int { return (total + p.Count - p.Index) / p.Count }

// Units yields, in ascending order, the units below total that belong to p.
func (p Part) Units(total int) iter.Seq[int] {
	return func(yield func(int) bool) {
		for unit := p.Index - 1; unit < total; unit += p.Count {
			if !yield(unit) {
				return
			}
		}
	}
}

// Seeds is Units for count consecutive seeds.
func (p Part) Seeds(first uint64, count int) iter.Seq[uint64] {
	return func(yield func(uint64) bool) {
		p.Units(count)(func(unit int) bool { return yield(first + uint64(unit)) })
	}
}

// Locate returns which of count shards has a unit, and its position among that shard's units. Both count from 0.
func Locate(unit, count int) (shard, position int) { return unit % count, unit / count }

// Interleave is the inverse of [Part.Units]: given each shard's results in the order of its units, it returns them in
// the order of all units. It stops at the first unit whose shard ended before it.
func Interleave[T any](shards [][]T) (all []T) {
	for {
		shard, position := Locate(len(all), len(shards))
		if position >= len(shards[shard]) {
			return all
		}
		all = append(all, shards[shard][position])
	}
}

// Parse parses "I/N", or "auto" for [FromEnvironment].
func Parse(text string, getenv func(string) string) (Part, error) {
	if text == "auto" {
		return FromEnvironment(getenv)
	}
	index, count, _ := strings.Cut(text, "/")
	if p := (Part{natural(index), natural(count)}); p.valid() {
		return p, nil
	}
	return Part{}, fmt.Errorf("expected auto, or I/N with 1 <= I <= N <= %d, such as 2/16", MaxCount)
}

// natural parses a non-negative integer. It returns -1 for anything else.
func natural(text string) int {
	n, err := strconv.ParseUint(text, 10, 30)
	if err != nil {
		return -1
	}
	return int(n)
}

// FromEnvironment returns the part of this task of a Slurm array or a Kubernetes Indexed Job.
//
// Kubernetes does not tell a pod the number of completions, so CountVariable is required there. Under Slurm it is
// optional, and makes the task ID the shard's index, so that an array can run any subset of the shards again.
func FromEnvironment(getenv func(string) string) (Part, error) {
	const slurm, kubernetes = "SLURM_ARRAY_TASK_ID", "JOB_COMPLETION_INDEX"
	name, first := slurm, 1
	switch {
	case getenv(slurm) != "" && getenv(CountVariable) == "":
		return fromArray(getenv)
	case getenv(slurm) != "":
	case getenv(kubernetes) == "":
		return Part{}, fmt.Errorf("neither %s nor %s is set; outside a job array, use I/N", slurm, kubernetes)
	case getenv(CountVariable) == "":
		return Part{}, fmt.Errorf("set %s to the Job's number of completions", CountVariable)
	default:
		name, first = kubernetes, 0
	}
	count := natural(getenv(CountVariable))
	if !(Part{1, count}).valid() {
		return Part{}, fmt.Errorf("%s is %q; expected 1..%d", CountVariable, getenv(CountVariable), MaxCount)
	}
	p := Part{natural(getenv(name)) - first + 1, count}
	if !p.valid() {
		return Part{}, fmt.Errorf("%s is %q; expected %d..%d, because %s is %d",
			name, getenv(name), first, first+count-1, CountVariable, count)
	}
	return p, nil
}

// fromArray numbers the evenly spaced tasks of a Slurm array. It derives the step from the other variables, because
// SLURM_ARRAY_TASK_STEP is 1 for a list such as --array=2,4,6.
func fromArray(getenv func(string) string) (Part, error) {
	get := func(name string) int { return natural(getenv("SLURM_ARRAY_TASK_" + name)) }
	id, low, high, count := get("ID"), get("MIN"), get("MAX"), get("COUNT")
	if low < 0 || id < low || high < id || !(Part{1, count}).valid() {
		return Part{}, errors.New("SLURM_ARRAY_TASK_ID, _MIN, _MAX and _COUNT do not describe an array; set " +
			CountVariable + " to the number of shards, and number the tasks from 1")
	}
	step := max(1, (high-low)/max(1, count-1))
	if low+(count-1)*step != high || (id-low)%step != 0 {
		return Part{}, errors.New("the array's task IDs are not evenly spaced; to run selected shards, set " +
			CountVariable + " to the number of all shards")
	}
	return Part{(id-low)/step + 1, count}, nil
}

// Ranges formats ascending numbers as Slurm's --array accepts them, such as 1-3,7.
func Ranges(numbers []int) string {
	var parts []string
	for i := 0; i < len(numbers); i++ {
		first := i
		for i+1 < len(numbers) && numbers[i+1] == numbers[i]+1 {
			i++
		}
		text := strconv.Itoa(numbers[first])
		if i > first {
			text += "-" + strconv.Itoa(numbers[i])
		}
		parts = append(parts, text)
	}
	return strings.Join(parts, ",")
}
