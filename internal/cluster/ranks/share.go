package ranks

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/limit"
)

// Share is what one rank may use of its machine.
type Share struct {
	Workers int
	Memory  uint64 // bytes; 0 if unknown
}

// machine is what a rank knows of the machine that it runs on.
type machine struct {
	Host    string
	CPUs    []int  // that the rank may run on
	Threads int    // GOMAXPROCS, which reflects a CPU quota
	Memory  uint64 // bytes available to the job; 0 if unknown
}

// divide returns this rank's share of its machine. All ranks must call it.
func divide(t explorer.Transport, own machine) (Share, error) {
	encoded, err := json.Marshal(own)
	if err != nil {
		return Share{}, err
	}
	in, err := t.Exchange(slices.Repeat([][]byte{encoded}, t.Size()))
	if err != nil {
		return Share{}, err
	}
	all := make([]machine, len(in))
	for r := range in {
		if err := json.Unmarshal(in[r], &all[r]); err != nil {
			return Share{}, fmt.Errorf("invalid message from rank %d; check that all ranks run the same build", r)
		}
	}
	return own.share(all), nil
}

// share divides each CPU among the ranks that may run on it, and the memory among all ranks on the host. A quarter of
// the memory is left over, because a rank notices its limit only after exceeding it. all includes m.
func (m machine) share(all []machine) Share {
	var local uint64
	users := map[int]int{}
	for _, other := range all {
		if other.Host == m.Host {
			local++
			for _, cpu := range other.CPUs {
				users[cpu]++
			}
		}
	}
	var part float64
	for _, cpu := range m.CPUs {
		part += 1 / float64(users[cpu]*len(m.CPUs))
	}
	const rounding = 1e-6
	threads := min(m.Threads, len(m.CPUs))
	return Share{Workers: max(1, int(part*float64(threads)+rounding)), Memory: m.Memory / 4 * 3 / local}
}

func thisMachine() machine {
	root := os.DirFS("/")
	m := machine{CPUs: allowedCPUs(root), Threads: runtime.GOMAXPROCS(0), Memory: limit.Available(root)}
	m.Host, _ = os.Hostname() // ranks without one count as sharing a machine
	if m.CPUs == nil {
		for cpu := range runtime.NumCPU() {
			m.CPUs = append(m.CPUs, cpu)
		}
	}
	return m
}

// field returns the first word after "name:" in a file of /proc, or "".
func field(root fs.FS, file, name string) string {
	text, _ := fs.ReadFile(root, file)
	for line := range strings.Lines(string(text)) {
		if words := strings.Fields(line); len(words) > 1 && words[0] == name+":" {
			return words[1]
		}
	}
	return ""
}

// allowedCPUs returns the CPUs that Linux lets this process use, or nil.
func allowedCPUs(root fs.FS) (cpus []int) {
	for span := range strings.SplitSeq(field(root, "proc/self/status", "Cpus_allowed_list"), ",") {
		ends := strings.Split(span, "-")
		first, err := strconv.Atoi(ends[0])
		last, errLast := strconv.Atoi(ends[len(ends)-1])
		if err != nil || errLast != nil {
			return nil
		}
		for cpu := first; cpu <= last; cpu++ {
			cpus = append(cpus, cpu)
		}
	}
	return cpus
}
