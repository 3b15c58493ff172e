package cli

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/census"
)

const nodesFlag = "nodes"

// nodeCount converts a number of processes, times*value + plus, to the value of a constant.
type nodeCount struct {
	param       *catalog.Param
	times, plus int
}

// addNodes adds --nodes as another name of the constant that sets the number of processes, if the model has such a
// constant and none that is named nodes.
func (s *subject) addNodes(cmd *cobra.Command, constants *pflag.FlagSet) {
	param := paramNamed(s.entry, s.entry.Nodes.Param)
	if param == nil || constants.Lookup(nodesFlag) != nil {
		return
	}
	count := nodeCount{param, cmp.Or(s.entry.Nodes.Times, 1), s.entry.Nodes.Plus}
	isSurplus := census.IsSurplus(s.entry, *param)
	target := constants.Lookup(param.Name)
	nodes := &option[string]{kind: target.Value.Type(), parse: func(text string) (string, error) {
		value, err := count.convert(text, s.ranges != nil)
		if _, notNumber := strconv.Atoi(text); notNumber == nil || isSurplus && text != "" {
			return value, nil // the other flags may still make it valid
		}
		return value, err
	}}
	usage := count.usage()
	if isSurplus {
		usage = surplusUsage(param.Name)
	}
	constants.Var(nodes, nodesFlag, usage)
	// The constant is set after parsing, so that a conflict is found in either order of the flags.
	cmd.PreRunE = func(*cobra.Command, []string) error {
		if !nodes.given {
			return nil
		}
		if isSurplus || nodes.value == "" {
			var err error
			if nodes.value, err = s.convertNodes(count, nodes.text); err != nil {
				return invalidFlag(nodesFlag, nodes.text, err)
			}
		}
		if target.Changed && target.Value.String() != nodes.value {
			return usagef("--nodes %s means --%s %s, which conflicts with --%[2]s %[4]s; use only one of them",
				nodes.text, param.Name, nodes.value, target.Value)
		}
		if err := target.Value.Set(nodes.value); err != nil {
			return invalidFlag(nodesFlag, nodes.text, count.expected(true))
		}
		return nil
	}
}

func surplusUsage(param string) string { return "sets --" + param + " from the total number of nodes" }

// convertNodes is convert for a model in which a switch or a bug changes the number of nodes. A number that only a bug
// allows selects that bug if the constant is a surplus, since the user then has no other way to ask for it.
func (s *subject) convertNodes(declared nodeCount, text string) (string, error) {
	given := s.set()
	for name, o := range s.ranges {
		if !o.given || name == declared.param.Name {
			continue
		}
		if given[name] = o.value[0]; len(o.value) > 1 && census.IsSurplus(s.entry, *declared.param) {
			return "", fmt.Errorf("it may depend on --%s, which has several values; use --%s", name, declared.param.Name)
		}
	}
	at, err := s.entry.Constants(given, s.bug.value)
	if err != nil {
		return "", err
	}
	convert := func(at catalog.Constants) (string, error) {
		count := declared
		count.plus = census.Plus(s.entry, at)
		return count.convert(text, s.ranges != nil)
	}
	value, rejection := convert(at)
	if rejection == nil || s.bug.given {
		return value, rejection
	}
	for _, b := range s.entry.Bugs {
		value, err := convert(at.WithBug(b.Name))
		if err != nil {
			continue
		}
		if census.IsSurplus(s.entry, *declared.param) && s.ranges == nil {
			return value, s.bug.Set(b.Name)
		}
		return "", fmt.Errorf("%w; for %s, add --bug %s", rejection, text, quoted(b.Name))
	}
	return "", rejection
}

var rangeItem = regexp.MustCompile(`[^,.]+`)

// convert returns the text of the constant's flag for that of --nodes. With several, it may hold ranges and lists.
func (n nodeCount) convert(text string, several bool) (string, error) {
	valid := text != "" && (several || !strings.ContainsAny(text, ",."))
	converted := rangeItem.ReplaceAllStringFunc(text, func(item string) string {
		nodes, err := strconv.Atoi(item)
		value := (nodes - n.plus) / n.times
		valid = valid && err == nil && value >= n.param.Min && value <= n.param.Max && n.nodes(value) == nodes
		return strconv.Itoa(value)
	})
	if !valid {
		return "", n.expected(several)
	}
	return converted, nil
}

func (n nodeCount) nodes(value int) int { return n.times*value + n.plus }

func (n nodeCount) expected(several bool) error {
	text := n.legal()
	if n.times != 1 || n.plus != 0 {
		text += " (" + n.formula() + ")"
	}
	if several {
		text += ", or a range or list of such values"
	}
	return fmt.Errorf("expected %s", text)
}

// legal lists the possible numbers of processes.
func (n nodeCount) legal() string {
	const mostListed = 8
	low, high := n.param.Min, n.param.Max
	switch {
	case low == high:
		return strconv.Itoa(n.nodes(low))
	case n.times == 1:
		return fmt.Sprintf("%d..%d", n.nodes(low), n.nodes(high))
	case high-low >= mostListed:
		return fmt.Sprintf("%d, %d, ..., %d", n.nodes(low), n.nodes(low+1), n.nodes(high))
	}
	var values []string
	for v := low; v < high; v++ {
		values = append(values, strconv.Itoa(n.nodes(v)))
	}
	return fmt.Sprintf("%s or %d", strings.Join(values, ", "), n.nodes(high))
}

// formula returns the number of processes in terms of the constant, such as 3*faults+1.
func (n nodeCount) formula() string {
	text := n.param.Name
	if n.times != 1 {
		text = fmt.Sprintf("%d*%s", n.times, text)
	}
	if n.plus != 0 {
		text += fmt.Sprintf("%+d", n.plus)
	}
	return text
}

func (n nodeCount) usage() string {
	if n.times == 1 && n.plus == 0 {
		return "another name for --" + n.param.Name
	}
	return fmt.Sprintf("sets --%s from the number of nodes, %s: %s", n.param.Name, n.formula(), n.legal())
}
