package world

import (
	"fmt"
	"hash/fnv"
	"maps"
	"path"
	"slices"
	"strings"
	"time"
)

// The job is an index: for each word, the number of its occurrences and the file of each.

// ReduceTasks is that of the course's tests, as is the number of inputs, since a solution may rely on both.
const ReduceTasks = 10

var inputNames = strings.Fields("alder birch cedar elm fir hazel larch oak")

// vocabulary has two words for each reduce task, so that all take equally long.
const vocabulary = "ant ape bat bee boa boar cat cod cow crab crow deer dove elk emu fox hawk hen ibis ox"

// partition is the reduce task of a key, by the course's function ihash.
func partition(key string) int {
	h := fnv.New32a()
	_, _ = h.Write([]byte(key))
	return int(h.Sum32()&0x7fffffff) % ReduceTasks
}

// texts has the contents of each input, and expected the line of each key after a sequential run.
var texts, expected = job()

func job() (texts, lines map[string]string) {
	words := strings.Fields(vocabulary)
	texts, lines = map[string]string{}, map[string]string{}
	values := map[string][]string{}
	for i, name := range inputNames {
		for k := range 12 { // the last word repeats the first
			word := words[(5*i+3*(k%11))%len(words)]
			texts[name] += word + "\n"
			values[word] = append(values[word], name)
		}
	}
	for word, names := range values {
		lines[word] = word + " " + index(names)
	}
	return texts, lines
}

func index(names []string) string {
	return fmt.Sprintf("%d %s", len(names), strings.Join(slices.Sorted(slices.Values(names)), ","))
}

func keys() []string { return slices.Sorted(maps.Keys(expected)) }

// A use is a call of Map or Reduce.
type use struct {
	attempt *attempt
	event   int
	result  string // of Reduce
}

func mapTask(input string) string  { return "Map of " + path.Base(input) }
func reduceTask(key string) string { return fmt.Sprintf("Reduce of %q", key) }

// compute spends the time of a call of Map or Reduce.
func compute(op, task, result string, d time.Duration) *process {
	p := current()
	p.await()
	if a := p.working(); a.task == "" {
		a.task = task
		p.busy++
		p.suffer(opTask, "runs "+task)
		p.busy--
	}
	w := operate(op, "runs "+task).w
	if len(w.uses[task]) == 0 && w.progress.Before(time.Now()) && len(w.uses) < 1000 {
		w.progress = time.Now()
	}
	w.uses[task] = append(w.uses[task], use{p.attempt, p.record("runs %s", task), result})
	for _, q := range w.processes {
		w.overlap[op] = w.overlap[op] || q != p && q.computing[op] > 0
	}
	p.computing[op]++
	p.busy++
	p.spend(d)
	p.busy--
	p.computing[op]--
	return p
}

// Map is the map function of the job.
func Map(filename, contents string, emit func(key, value string)) {
	p, name := compute(opMap, mapTask(filename), "", 2*present.plan.Work), filename
	if i := slices.Index(p.w.inputs, filename); i >= 0 {
		name = inputNames[i]
	}
	p.unreported = append(p.unreported, name)
	for word := range strings.FieldsSeq(contents) {
		emit(word, name)
	}
}

// Reduce is the reduce function of the job.
func Reduce(key string, values []string) string {
	result := index(values)
	compute(opReduce, reduceTask(key), result, present.plan.Work)
	return result
}
