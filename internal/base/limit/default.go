package limit

import (
	"io/fs"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"
)

// Default returns the memory limit that applies if the user has set none, or 0, and the error for reaching it.
func Default() (uint64, *Error) { return defaultIn(os.DirFS("/"), physicalMemory()) }

// defaultIn returns the default limit on a system with the given files. If they say nothing, it follows from the size
// of the physical memory. A quarter is left for what work takes while it stops.
func defaultIn(root fs.FS, physical uint64) (uint64, *Error) {
	bytes, source := physical/4*3, "the machine's memory"
	if available := Available(root); available > 0 {
		bytes, source = available/4*3, "the available memory"
	}
	limits, _ := fs.ReadFile(root, "proc/self/limits")
	for _, l := range []struct{ name, used, source string }{
		{"Max address space", "VmSize", "ulimit -v"}, {"Max data size", "VmData", "ulimit -d"},
	} {
		// These count addresses, not pages. The runtime reserves many at its start, and more than it uses as it grows.
		most, ok := numberAfter(string(limits), l.name)
		unused := most - min(most, kibibytes(root, "proc/self/status", l.used))
		unused -= min(unused/4*3, 128<<20) // the heap grows in steps of 64 MiB
		room := kibibytes(root, "proc/self/status", "VmRSS") + unused/3
		if ok && (room < bytes || bytes == 0) {
			bytes, source = room, l.source
		}
	}
	full := Memory(bytes)
	full.Reason += " (the default, from " + source + ")"
	return bytes, full
}

// Available returns the least of Linux's available memory and the limits of this process's control groups, or 0.
func Available(root fs.FS) uint64 {
	least := kibibytes(root, "proc/meminfo", "MemAvailable")
	groups, _ := fs.ReadFile(root, "proc/self/cgroup")
	for line := range strings.Lines(string(groups)) {
		parts := strings.SplitN(strings.TrimSpace(line), ":", 3) // ID, controllers, path
		mount, file := "sys/fs/cgroup", "memory.max"
		switch {
		case len(parts) < 3:
			continue
		case slices.Contains(strings.Split(parts[1], ","), "memory"): // version 1
			mount, file = "sys/fs/cgroup/memory", "memory.limit_in_bytes"
		case parts[1] != "":
			continue
		}
		for dir := path.Join(mount, parts[2]); strings.HasPrefix(dir, mount); dir = path.Dir(dir) {
			text, _ := fs.ReadFile(root, path.Join(dir, file))
			if most, ok := numberAfter(string(text), ""); ok {
				least = min(least, most)
			}
		}
	}
	return least
}

// kibibytes returns a size that a file of /proc gives in that unit, in bytes, or 0.
func kibibytes(root fs.FS, file, name string) uint64 {
	text, _ := fs.ReadFile(root, file)
	n, _ := numberAfter(string(text), name+":")
	return n << 10
}

// numberAfter returns the word after the first label in text, if that is a number.
func numberAfter(text, label string) (uint64, bool) {
	_, rest, _ := strings.Cut(text, label)
	n, err := strconv.ParseUint(append(strings.Fields(rest), "")[0], 10, 64)
	return n, err == nil
}
