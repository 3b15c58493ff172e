package mr

import (
	"fmt"
	"hash/fnv"
	"log"
	"net/rpc"
	"os"
	"strings"
	"time"
)

// last is the task that this process has carried out last.
var last Visit

// Worker carries out tasks until the job is over.
func Worker(mapf func(string, string) []KeyValue, reducef func(string, []string) string) {
	coordinator, err := rpc.Dial("unix", socket)
	check(err)
	for {
		var t Ticket
		check(coordinator.Call("Coordinator.Next", last, &t))
		switch t.Kind {
		case "map":
			split(t, mapf)
		case "reduce":
			merge(t, reducef)
		case "wait":
			time.Sleep(200 * time.Millisecond)
		default:
			os.Exit(0)
		}
		last = Visit{t.Kind, t.Number}
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func split(t Ticket, mapf func(string, string) []KeyValue) {
	contents, err := os.ReadFile(t.Input)
	check(err)
	parts := make([][]string, t.Fan)
	for _, pair := range mapf(t.Input, string(contents)) {
		h := fnv.New32a()
		_, _ = h.Write([]byte(pair.Key))
		i := int(h.Sum32()&0x7fffffff) % t.Fan
		parts[i] = append(parts[i], fmt.Sprintf("%q %q", pair.Key, pair.Value))
	}
	for i, lines := range parts {
		publish(fmt.Sprintf("part-%d-%d", t.Number, i), lines)
	}
}

func merge(t Ticket, reducef func(string, []string) string) {
	values := map[string][]string{}
	for i := 0; i < t.Fan; i++ {
		part, _ := os.ReadFile(fmt.Sprintf("part-%d-%d", i, t.Number))
		for _, line := range strings.Split(string(part), "\n") {
			var key, value string
			if _, err := fmt.Sscanf(line, "%q %q", &key, &value); err == nil {
				values[key] = append(values[key], value)
			}
		}
	}
	var lines []string
	for key := range values {
		lines = append(lines, key+" "+reducef(key, values[key]))
	}
	publish(fmt.Sprintf("mr-out-%d", t.Number), lines)
}

// publish writes a file so that nobody sees a part of it.
func publish(name string, lines []string) {
	draft := fmt.Sprintf("draft-%d", os.Getpid())
	f, err := os.Create(draft)
	check(err)
	for _, line := range lines {
		_, err := fmt.Fprintln(f, line)
		check(err)
	}
	check(f.Close())
	check(os.Rename(draft, name))
}
