package examlogs

// This file gives the logs of a text to the model's servers, and keeps the text's names for them.

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/exercise/rowtext"
)

// assign gives each log its server.
func (x *exercise) assign(all []typedLog) error {
	if len(all) > maxServers {
		return all[maxServers].line.Errorf("there are %d logs; the limit is %d", len(all), maxServers)
	}
	servers, err := serversOf(all)
	if err != nil {
		return err
	}
	x.logs = slices.Repeat([]log{anyLog}, slices.Max(servers)+1)
	names, renamed := make([]string, len(x.logs)), false
	for i := range names {
		names[i] = server(i)
	}
	for k, typed := range all {
		i := servers[k]
		x.typed = append(x.typed, typed.name)
		if m := ownNumber().FindStringSubmatch(typed.name); typed.name != "" && (m == nil || "s"+m[1] != server(i)) {
			names[i], renamed = typed.name, true
		}
		if x.logs[i], err = parseLog(typed.text); err != nil {
			return typed.line.Errorf("the log of %s %v", cmp.Or(typed.name, server(i)), err)
		}
	}
	if renamed {
		x.names = names
	}
	return nil
}

// serversOf returns the index of each log's server. Names with numbers count from 0 if one has that, or else from 1.
func serversOf(all []typedLog) (servers []int, err error) {
	var numbers []int
	isLeader := func(typed typedLog) bool { return strings.HasPrefix(strings.ToLower(typed.name), "leader") }
	for k, typed := range all {
		sameName := func(other typedLog) bool { return other.name != "" && strings.EqualFold(other.name, typed.name) }
		unlike := func(other typedLog) bool { return !isLeader(other) && !rowtext.Alike(other.name, typed.name) }
		switch {
		case (typed.name == "") != (all[0].name == ""):
			return nil, typed.line.Errorf("only some logs have a name; name the server of every log, as in %q, or of none",
				notation.Example)
		case slices.ContainsFunc(all[:k], sameName):
			return nil, typed.line.Errorf("there are two logs of %s; expected one exercise", typed.name)
		case !isLeader(typed) && slices.ContainsFunc(all[:k], unlike):
			return nil, typed.line.Errorf("%.30q is named unlike the other rows; expected only logs, as in %q",
				typed.name, notation.Example)
		}
		servers = append(servers, k)
		if m := ownNumber().FindStringSubmatch(typed.name); m != nil {
			n, _ := strconv.Atoi(m[1]) // it has three digits at most
			numbers = append(numbers, n)
		}
	}
	if len(numbers) < len(all) {
		return servers, nil
	}
	for k, n := range numbers {
		servers[k] = n - min(1, slices.Min(numbers))
		if servers[k] >= maxServers || slices.Contains(servers[:k], servers[k]) {
			return nil, all[k].line.Errorf("there is no server %.20s; expected s1 to s%d", all[k].name, maxServers)
		}
	}
	return servers, nil
}

// reading says what the logs in the model's terms leave out. It is empty if that is nothing.
func (x *exercise) reading() string {
	var parts []string
	for i, name := range x.names {
		parts = append(parts, server(i)+" is "+name)
	}
	if x.first != 1 {
		parts = append(parts, fmt.Sprintf("index %d is called 1, and any earlier entries are taken to be equal", x.first))
	}
	if text := x.sheet.Reading(parts...); text != "" {
		return " (" + text + ")"
	}
	return ""
}

// plain returns the logs of a text in one line without prose, or else the text.
func plain(text string) string {
	x, err := parse(text)
	if err != nil || hasOneLine(text) && x.sheet.Reading() == "" {
		return text
	}
	var parts []string
	if x.first != 1 {
		parts = append(parts, fmt.Sprintf("index: %d %d", x.first, x.first+1))
	}
	for i, l := range x.logs {
		part := cmp.Or(strings.Trim(shown(l), "[]"), "-")
		if l == anyLog {
			part = anyLog
		}
		if x.names != nil {
			part = x.names[i] + ": " + part
		}
		parts = append(parts, part)
	}
	line := strings.Join(parts, "; ")
	y, err := parse(line)
	if err != nil || !slices.Equal(x.logs, y.logs) || !slices.Equal(x.names, y.names) || x.first != y.first {
		return text
	}
	return line
}

// named adds the text's names of the servers to a sentence.
func (x *exercise) named(sentence string) string {
	return modelsName().ReplaceAllStringFunc(sentence, func(name string) string {
		if i := int(name[1] - '1'); i < len(x.names) {
			return name + " (" + x.names[i] + ")"
		}
		return name
	})
}

// explained returns a solution whose sentences also have the text's names.
func (x *exercise) explained(s catalog.Solution) catalog.Solution {
	s.Impossible = x.named(s.Impossible)
	for k := range s.Findings {
		s.Findings[k] = x.named(s.Findings[k])
	}
	for k := range s.Commits {
		s.Commits[k] = x.named(s.Commits[k])
	}
	for k := range s.Phases {
		s.Phases[k].Says = x.named(s.Phases[k].Says)
	}
	return s
}

// inStories returns the names that a story can use, or nil for the model's.
func (x *exercise) inStories() (names []string) {
	for _, name := range x.names {
		names = append(names, strings.ReplaceAll(name, " ", ""))
	}
	return names
}
