package play

// This file matches the names in a story of arrows with those of the model.

import (
	"cmp"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/exercise/rowtext"
)

var (
	nodeName     = regexp.MustCompile(`^[\pL_][\pL\pN_]*$`)
	valueName    = regexp.MustCompile(`^[\pL\pN_]+$`)
	letterName   = regexp.MustCompile(`^\pL$`)
	numberedName = regexp.MustCompile(`^(\D+)(\d{1,2})$`)
)

// names returns the nodes as the story and the model call them. Only the nodes of a declared network can be renamed, or
// those of a model that declares Values: others may have several kinds.
func (p *player) names() (user, model []string) {
	model = p.stage.nodes()
	var mentioned, written []string
	for _, c := range p.cues {
		mentioned = append(mentioned, c.nodes...)
	}
	for _, c := range p.changes {
		mentioned = append(mentioned, c.Names()...)
	}
	for _, name := range mentioned {
		if rowtext.Find(written, name) < 0 {
			written = append(written, name)
		}
	}
	user = slices.Clone(model)
	renamed := user
	if p.declared.Values != nil {
		renamed = user[:p.stage.model.Domains[0].Size]
	} else if p.namesParticipants() {
		renamed = user[:p.stage.model.Domains[0].Size]
		if written = filter(written, p.votes); !areOwnNames(written, model[0]) {
			return user, model
		}
	} else if p.stage.model.Network == nil {
		return user, model
	}
	// A numbered name or a single letter sets the style, so that a word such as "all" does not become a further node.
	k := slices.IndexFunc(written, numberedName.MatchString)
	if k < 0 {
		if letters := filter(written, letterName.MatchString); len(letters) > 0 {
			written = letters
		}
		slices.Sort(written)
		copy(renamed, written)
		return user, model
	}
	prefix, first := numberedName.FindStringSubmatch(written[k])[1], 1
	if rowtext.Find(slices.Concat(written, model), prefix+"0") >= 0 {
		first = 0
	}
	for i := range renamed {
		renamed[i] = prefix + strconv.Itoa(first+i)
	}
	return user, model
}

// namesParticipants reports whether the model has a coordinator, and participants to which a story may give its own
// names. Only a vote shows that such a name is not the coordinator's.
func (p *player) namesParticipants() bool {
	return p.textbook && p.stage.model.Network == nil && len(p.phrases(anyNode, votesYes)) > 0
}

// votes reports whether the story has a vote of a node.
func (p *player) votes(name string) bool {
	return slices.ContainsFunc(p.cues, func(c cue) bool {
		isVote := func(vote catalog.Phrase) bool {
			return vote.Text == anyNode+" "+c.verb || strings.HasPrefix(vote.Step, c.action+"(")
		}
		votes := slices.Concat(p.phrases(anyNode, votesYes), p.phrases(anyNode, votesNo))
		return slices.ContainsFunc(votes, isVote) && rowtext.Find(c.nodes, name) >= 0
	})
}

// areOwnNames reports whether some names are all letters or all numbered alike, and unlike that of the model's node.
func areOwnNames(names []string, node string) bool {
	isOdd := func(name string) bool {
		if numberedName.MatchString(name) {
			return rowtext.Alike(name, node) || !rowtext.Alike(name, names[0])
		}
		return !letterName.MatchString(name) || !letterName.MatchString(names[0])
	}
	return len(names) > 0 && !slices.ContainsFunc(names, isOdd)
}

// isIdentified reports whether a name is the coordinator's, or a participant's at these or larger constants.
func (p *player) isIdentified(name string, nodes []string) bool {
	first := p.stage.nodes()[0]
	if nodes[0] == first {
		return rowtext.Find(nodes, name) >= 0 || numberedName.MatchString(name) && rowtext.Alike(name, first)
	}
	return strings.EqualFold(name, "TM") || p.votes(name)
}

// aliased returns the node that a role such as "coordinator" stands for, or else the word.
func (p *player) aliased(word string) string {
	if p.namesParticipants() && strings.EqualFold(word, "coordinator") {
		return "TM"
	}
	return p.stage.aliased(word)
}

// isNodeType reports whether an argument of a type is known to be a node.
func (p *player) isNodeType(t reflect.Type) bool {
	m := p.stage.model
	if m.Network != nil {
		return t == m.Network.Name
	}
	return (p.declared.NamesAll || p.declared.Values != nil) && t == m.Domains[0].Type
}

// nameValues gives the story's own names for values, such as the elements of a set, to those of the model that the
// story does not mention. It changes user, which has the names of the first two domains.
func (p *player) nameValues(user []string, q asking.Question) error {
	if p.declared.Values == nil {
		return nil
	}
	domains := p.stage.model.Domains
	values := user[domains[0].Size:][:domains[1].Size]
	model := slices.Clone(values)
	var written []string
	lines := map[string]rowtext.Line{}
	for _, c := range p.cues {
		for _, argument := range argumentsOf(c.arguments) {
			word, name, _ := strings.Cut(argument, " ")
			if !slices.Contains(p.declared.Values, word) || !valueName.MatchString(name) {
				continue
			}
			switch k := rowtext.Find(written, name); {
			case slices.Contains(user[:domains[0].Size], name):
				return c.line.Errorf("%s is the name of both a node and an element; rename one of them", name)
			case k < 0:
				written, lines[name] = append(written, name), c.line
			case written[k] != name && rowtext.Find(model, name) < 0:
				return c.line.Errorf("the elements %s and %s differ only in letter case; spell them alike, or rename "+
					"one of them", written[k], name)
			}
		}
	}
	asked := nameOrWord().FindAllString(strings.Join(slices.Concat(q.Reach, q.Invariants), " "), -1)
	free := filter(model, func(name string) bool { return rowtext.Find(written, name) < 0 })
	isOwn := func(name string) bool { return !numberedName.MatchString(name) || !rowtext.Alike(name, model[0]) }
	for k, name := range filter(written, isOwn) {
		if k == len(free) {
			err := lines[name].Errorf("no room for the element %s: the story has %d, but these constants allow %d",
				name, len(written), len(model))
			// The elements that lack room count against the progress, so that more room is seen to help.
			return &roomError{error: err, least: len(written), done: len(model) - len(written)}
		}
		if !nodeName.MatchString(name) && slices.Contains(asked, name) {
			return lines[name].Errorf("in the question, %s may be this element or a number; give the element a name "+
				"such as x%[1]s", name)
		}
		values[slices.Index(model, free[k])] = name
	}
	return nil
}

// nodes returns the names that may send or receive messages.
func (s *stage) nodes() (names []string) {
	add := func(name string) {
		if nodeName.MatchString(name) && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	net := s.model.Network
	for _, d := range s.model.Domains {
		for k := 1; k <= d.Size && (net == nil || d.Type == net.Name); k++ {
			add(codec.Name(codec.IndexOf(d.Type, k).Interface()))
		}
	}
	if net != nil {
		return names
	}
	if s.network != nil {
		for _, node := range s.network.Nodes {
			add(node)
		}
	}
	for _, node := range s.ends {
		add(node)
	}
	start := s.initial[0].(*position)
	for _, row := range start.Picture().Rows {
		add(row.Name)
	}
	for _, q := range start.next() {
		add(q.step().Node)
		for _, m := range q.step().InFlight {
			add(cmp.Or(m.To, m.From))
		}
	}
	return names
}

// aliases returns the roles that only one node has at the start, such as "coordinator". Prose may call it by that.
func (s *stage) aliases() (roles []string) {
	holders := map[string]int{}
	for _, row := range s.initial[0].Picture().Rows {
		holders[row.Role]++
		roles = append(roles, row.Role)
	}
	return filter(roles, func(role string) bool { return role != "" && holders[role] == 1 })
}

// aliased returns the node that has a word of aliases as its role, or else the word.
func (s *stage) aliased(word string) string {
	for _, row := range s.initial[0].Picture().Rows {
		if strings.EqualFold(row.Role, word) && slices.Contains(s.aliases(), row.Role) {
			return row.Name
		}
	}
	return word
}

// arrowEnd returns the node that a word in an arrow stands for. If a story may have its own names for nodes,
// then a word such as "primary" is one of those names, and not a role.
func (p *player) arrowEnd(word string) string {
	if p.stage.model.Network != nil || p.declared.Values != nil {
		return word
	}
	if node := p.aliased(word); node != word && rowtext.Find(p.stage.nodes(), word) < 0 {
		return node
	}
	return word
}
