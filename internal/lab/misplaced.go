package lab

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
)

// misplaced explains a violation in which one of the two commands is applied at another index than Start gave it. It
// returns the last write that moved the later entries of that server's log: one that keeps a command or appends it
// again behind the snapshot that covers it, or one that removes the beginning of the log.
func misplaced(run []simnet.Event, v figure2.Finding) []write {
	wrong := slices.DeleteFunc(append(slices.Clone(v.Because), v.At), func(at int) bool {
		a, _ := run[at].Value.(figure2.Applied)
		index, ok := acceptedAs(run, a.Command)
		return !ok || index == a.Index
	})
	if len(wrong) != 1 { // if both are, Start may count in another way
		return nil
	}
	at := wrong[0]
	if kept := keptCovered(run, at); kept != nil {
		return kept
	}
	for _, w := range slices.Backward(writes(run, run[at].Node, at, isEntries)) {
		if isReplaced(run[w.at:at], run[at].Node) {
			break
		}
		if w.why = revived(run, w); w.why != "" {
			return []write{w}
		}
		if _, ok := trigger(run, w.at).Value.(figure2.SnapshotTaken); ok && len(w.after.Items) < len(w.before.Items) {
			a, _ := run[at].Value.(figure2.Applied)
			index, _ := acceptedAs(run, a.Command)
			w.why = fmt.Sprintf(" for a snapshot, and then applies command %s of entry %d at index %d",
				a.Command, index, a.Index)
			return []write{w}
		}
	}
	return nil
}

// isReplaced reports whether a server restarts or applies a snapshot in a run. Either may move its entries.
func isReplaced(run []simnet.Event, node int) bool {
	return slices.ContainsFunc(run, func(e simnet.Event) bool {
		_, applies := e.Value.(figure2.SnapshotApplied)
		return e.Node == node && (applies || e.Kind == simnet.Started)
	})
}

// keptCovered returns the last write that raises the index of a server's snapshot beyond the command which the server
// applies at an event, if that command stays in its log until then.
func keptCovered(run []simnet.Event, at int) []write {
	a, _ := run[at].Value.(figure2.Applied)
	index, _ := acceptedAs(run, a.Command)
	isCovered := func(name string) bool { return named("include", "snapshot")(name) && named("index")(name) }
	for _, w := range last(writes(run, run[at].Node, at, isCovered)) {
		covered, _ := strconv.Atoi(w.after.Text)
		removed := slices.ContainsFunc(writes(run, run[at].Node, at, isEntries), func(later write) bool {
			return later.at > w.at && !holds(later.after.Items, a.Command)
		})
		if index < covered && covered < a.Index && holds(logAt(run, run[at].Node, w.at), a.Command) && !removed &&
			!isRestore(run, w) {
			w.why = fmt.Sprintf(", but keeps command %s of entry %d in its log, and then applies it at index %d",
				a.Command, index, a.Index)
			return []write{w}
		}
	}
	return nil
}

// acceptedAs returns the index that Start gave a command, if it accepted the command exactly once.
func acceptedAs(run []simnet.Event, command string) (index int, ok bool) {
	times := 0
	for _, e := range run {
		if p, ok := e.Value.(figure2.Proposed); ok && p.Command == command {
			index = p.Index
			times++
		}
	}
	return index, times == 1
}

// revived returns a clause if a write appends a command that the server's own snapshot covers, or else "". The last
// entry of a snapshot does not count, since it may be kept as a placeholder.
func revived(run []simnet.Event, w write) string {
	covered := 0
	for _, e := range run[:w.at] {
		if taken, ok := e.Value.(figure2.SnapshotTaken); ok && e.Node == run[w.at].Node {
			covered = max(covered, taken.Index)
		}
	}
	for _, entry := range w.after.Items {
		_, command, _ := strings.Cut(entry, ":")
		if holds(w.before.Items, command) {
			continue
		}
		if index, ok := acceptedAs(run, command); ok && index < covered && appending(run, w.at) {
			return fmt.Sprintf(", and appends command %s of entry %d, although its snapshot covers entries up to %d",
				command, index, covered)
		}
	}
	return ""
}
