package history

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math/big"
	"regexp"
	"slices"
	"sort"
	"strings"
)

// arrange gives each event its position in the history. That is the position of its line if an index counts the
// lines, if the lines have no times, or if one recorder wrote them all. Otherwise the lines may come from several
// files, even if they are in the order of their times: then the times decide, and events at the same time have the
// same position. The note says so if that can matter. The error says that an event has no time then.
// Unique indexes order shuffled lines; see also followHints.
func arrange(events []event) (note string, err error) {
	if slices.ContainsFunc(events, func(e event) bool { return e.whole }) {
		return "", arrangeWhole(events)
	}
	for k := range events {
		events[k].at = k
		if events[k].Process == nemesis && k > 0 { // its own time is not used, and need not be valid
			if t, _ := instant(events[k].stamp); t == nil {
				events[k].stamp = events[k-1].stamp
			}
		}
	}
	if counted(events) {
		return "", nil
	}
	if err := readTimes(events); err != nil {
		return "", err
	}
	if sortByIndex(events) {
		return "events were sorted by index, which differs from the line order", nil
	}
	sorted := inOrder(events)
	unknown := slices.IndexFunc(events, func(e event) bool { return e.time == nil })
	switch {
	case sorted && ofOneRecorder(events):
		return "", nil
	case sorted && unknown >= 0:
		return followHints(events)
	case unknown >= 0:
		const text = "line %d: event has no time field, which is required because the other events are not in time order"
		return "", fmt.Errorf(text, events[unknown].line)
	}
	sortByTime(events)
	switch {
	case !sorted:
		note = "events were sorted by time, which differs from the line order"
	case touch(events):
		note = "events of different clients with equal times are treated as concurrent; add an index field to order them"
		// Several recorders, or an index that begins again, show that files were joined, whose lines have no common order.
		isJoined := slices.ContainsFunc(events, func(e event) bool { return e.Recorder != "" || e.index != nil })
		for k := range events {
			events[k].tied = !isJoined
		}
	}
	return note, nil
}

// sortByTime sorts the events, and gives those with equal times the same position.
func sortByTime(events []event) {
	sort.SliceStable(events, func(i, j int) bool { return events[i].time.Cmp(events[j].time) < 0 })
	for k := range events {
		events[k].at = k
		if k > 0 && events[k].time.Cmp(events[k-1].time) == 0 {
			events[k].at = events[k-1].at
		}
	}
}

// inOrder reports whether the times that are known never go back from line to line.
func inOrder(events []event) bool {
	var last *big.Float
	for _, e := range events {
		if e.time == nil {
			continue
		}
		if last != nil && e.time.Cmp(last) < 0 {
			return false
		}
		last = e.time
	}
	return true
}

// counted reports whether the events have an index that goes up from line to line: that of joined files begins again.
func counted(events []event) bool {
	for k, e := range events {
		if e.index == nil || k > 0 && e.index.Cmp(events[k-1].index) <= 0 {
			return false
		}
	}
	return true
}

// ofOneRecorder reports whether one Recorder wrote all events, which it does in their order.
func ofOneRecorder(events []event) bool {
	return !slices.ContainsFunc(events, func(e event) bool { return e.Recorder == "" || e.Recorder != events[0].Recorder })
}

// touch reports whether a client called after the line of another's answer, at the same position.
func touch(events []event) bool {
	const several = nemesis // who has no answers
	at, answered := -1, ""
	for _, e := range events {
		if e.at != at {
			at, answered = e.at, ""
		}
		switch client := fmt.Sprint(e.Process); {
		case client == nemesis || answered == "" && e.Type == "invoke":
		case answered == "":
			answered = client
		case answered != client && e.Type == "invoke":
			return true
		case answered != client:
			answered = several
		}
	}
	return false
}

// sortByIndex sorts the events by their indexes if those are unique and no time contradicts them.
func sortByIndex(events []event) bool {
	var clients, faults []event
	for _, e := range events {
		switch {
		case e.Process == nemesis:
			faults = append(faults, e)
		case e.index == nil:
			return false
		default:
			clients = append(clients, e)
		}
	}
	if counted(clients) {
		return false
	}
	if !slices.ContainsFunc(faults, func(e event) bool { return e.index == nil }) {
		clients, faults = append(clients, faults...), nil
	}
	slices.SortFunc(clients, func(a, b event) int { return a.index.Cmp(b.index) })
	if !counted(clients) || !inOrder(clients) {
		return false
	}
	copy(events, append(clients, faults...))
	for k := range events {
		events[k].at = k
	}
	return true
}

// hint is something other than the time and index fields that may give the order of an event.
type hint struct {
	field string // empty for a timestamp in the text before the event
	value any
}

var (
	// timeField matches the usual names of a time, in lower case and without punctuation.
	timeField = regexp.MustCompile(`^(?:(?:event|wall|unix|epoch|log|real|mono|monotonic|nano|start)?` +
		`(?:time|timestamp|stamp|ts|t|at|when|date|datetime|clock|now)(?:unix|utc)?` +
		`(?:[num]s|sec|seconds|nanos?|micros?|millis?)?|(?:unix|epoch)(?:[num]s|nano|micro|milli)?|nanos)$`)
	// counterField matches the usual names of an event counter.
	counterField = regexp.MustCompile(`^(?:event)?(?:index|idx|seq|seqno|seqnum|sequence|order)$`)
	punctuation  = strings.NewReplacer("_", "", "-", "", "@", "", ".", "")
	// logTime matches a timestamp within other text.
	logTime = regexp.MustCompile(`(?:\d{4}[-/.]\d\d?[-/.]\d\d?[T_ ] *)?\d\d?:\d\d:\d\d(?:[.,]\d+)?` +
		`(?:Z| ?(?:UTC|GMT)? ?[-+]\d\d:?\d\d\b|[-+]\d\d\b| [AP]M\b)?`)
)

func plainName(field string) string { return punctuation.Replace(strings.ToLower(field)) }

// fieldHints returns the fields of an event that look like a time or a counter, other than time and index.
func fieldHints(fields map[string]any) (hints []hint) {
	for field, v := range fields {
		switch field {
		case "process", "type", "f", "key", "value", "call", "time", "index", "error":
			continue
		}
		if n, ok := v.(json.Number); ok && len(n) > maxTimeDigits {
			continue
		}
		var c clock
		if text, _ := v.(string); len(text) < 100 && strings.Contains(text, ":") {
			_, c = parseTime(text)
		}
		if name := plainName(field); v != nil && (c != "" || timeField.MatchString(name) || counterField.MatchString(name)) {
			hints = append(hints, hint{field, v})
		}
	}
	slices.SortFunc(hints, func(a, b hint) int { return cmp.Compare(a.field, b.field) })
	return hints
}

// prefixHints returns the timestamp in the text before an event, if there is one.
func prefixHints(prefix string) []hint {
	if stamp := logTime.FindString(prefix[:min(len(prefix), maxTimeDigits)]); stamp != "" {
		return []hint{{value: stamp}}
	}
	return nil
}

// series is the values that one kind of hint has, in line order.
type series struct {
	field  string
	events []event // only line and stamp are set
}

func seriesOf(events []event) (all []series, clients int) {
	at := map[string]int{}
	for _, e := range events {
		if e.Process == nemesis {
			continue
		}
		clients++
		for _, h := range e.hints {
			if _, ok := at[h.field]; !ok {
				at[h.field], all = len(all), append(all, series{field: h.field})
			}
			s := &all[at[h.field]]
			s.events = append(s.events, event{line: e.line, stamp: h.value})
		}
	}
	return all, clients
}

// firstDecrease returns the first event whose time is less than that of the previous one, or -1. All have times.
func firstDecrease(events []event) int {
	for k := 1; k < len(events); k++ {
		if events[k].time.Cmp(events[k-1].time) < 0 {
			return k
		}
	}
	return -1
}

// followHints is called before line order is used for events of which some have no time. If the timestamps of the log
// lines contradict that order, it sorts by them. What any other field means is unknown, so that it is an error if one
// contradicts the order.
func followHints(events []event) (note string, err error) {
	all, clients := seriesOf(events)
	timed := slices.ContainsFunc(events, func(e event) bool { return e.time != nil && e.Process != nemesis })
	for _, s := range all {
		name := cmp.Or(s.field, "the timestamp before the event")
		isCounter := counterField.MatchString(plainName(s.field))
		if timed && s.field != "" && !isCounter {
			const text = "line %d: event has %s, but others have time; use one name"
			return "", fmt.Errorf(text, s.events[0].line, name)
		}
		if err := readTimes(s.events); err != nil {
			if s.field != "" && !isCounter {
				return "", err
			}
			note = fmt.Sprintf("events are in line order; ignored %s (%v)", name, err)
			continue
		}
		k := firstDecrease(s.events)
		if k < 0 || isCounter && (len(s.events) < clients || repeats(s.events)) { // it counts something else
			continue
		}
		if _, c := instant(s.events[0].stamp); s.field == "" && c != timeOfDay && len(s.events) == clients && !timed {
			last, next := s.events[0].time, s.events
			for k := range events {
				if events[k].Process != nemesis {
					last, next = next[0].time, next[1:]
				}
				events[k].time = last
			}
			sortByTime(events)
			return "events were sorted by the timestamps of their lines, which differ from the line order", nil
		}
		const text = "line %d: %s is less than in line %d; give the order of events in a time or index field"
		return "", fmt.Errorf(text, s.events[k].line, name, s.events[k-1].line)
	}
	var last *big.Float
	for _, e := range events {
		if e.index != nil && last != nil && e.index.Cmp(last) < 0 {
			return fmt.Sprintf("events are in line order; ignored index, which decreases in line %d "+
				"but is repeated or missing elsewhere", e.line), nil
		}
		last = cmp.Or(e.index, last)
	}
	return note, nil
}

// repeats reports whether two events have the same time.
func repeats(events []event) bool {
	sorted := slices.SortedFunc(slices.Values(events), func(a, b event) int { return a.time.Cmp(b.time) })
	return len(slices.CompactFunc(sorted, func(a, b event) bool { return a.time.Cmp(b.time) == 0 })) < len(events)
}
