package examrows

// This file translates between the names of an exercise and those of the model.

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/exercise/rowtext"
	"github.com/mcheck/mcheck/internal/exercise/story"
	"github.com/mcheck/mcheck/models/voting"
)

// names has the exercise's words for a1, a2, ..., for v1, v2, ..., and for the ballots from 0.
type names struct{ acceptors, values, numbers []string }

func acceptorName(k int) string { return "a" + strconv.Itoa(k+1) }
func valueName(k int) string    { return "v" + strconv.Itoa(k+1) }

// parts splits a proposal number such as 3.1 into its round and its server.
func parts(number string) (round, server int) {
	first, second, _ := strings.Cut(number, ".")
	round, _ = strconv.Atoi(first)
	server, _ = strconv.Atoi(second) // 0 if there is none
	return round, server
}

func compareNumbers(a, b string) int {
	roundA, serverA := parts(a)
	roundB, serverB := parts(b)
	return cmp.Or(cmp.Compare(roundA, roundB), cmp.Compare(serverA, serverB))
}

// ballot returns the rank of a proposal number, or -1.
func (n *names) ballot(number string) int {
	return slices.IndexFunc(n.numbers, func(other string) bool { return compareNumbers(number, other) == 0 })
}

// addNumber returns the first spelling of a number.
func (n *names) addNumber(number string) string {
	if n.ballot(number) < 0 {
		n.numbers = append(n.numbers, number)
	}
	return n.numbers[n.ballot(number)]
}

// value returns the index of a value, or -1. That of a2v3 may be called 3 or v3.
func (n *names) value(name string) int {
	if k := rowtext.Find(n.values, name); k >= 0 {
		return k
	}
	return rowtext.Find(n.values, strings.TrimPrefix(name, "v"))
}

func (n *names) addValue(name string) int {
	if strings.Trim(name, "?") == "" {
		return unknown
	}
	if rowtext.Find(n.values, name) < 0 {
		n.values = append(n.values, name)
	}
	return n.value(name)
}

// complete names what the model may have beyond the exercise.
func (n *names) complete() {
	for k := len(n.acceptors); len(n.acceptors) < voting.MaxAcceptors; k++ {
		if rowtext.Find(n.acceptors, acceptorName(k)) < 0 {
			n.acceptors = append(n.acceptors, acceptorName(k))
		}
	}
	for k := 1; len(n.values) < voting.MaxValues; k++ {
		n.addValue("new" + strconv.Itoa(k))
	}
	for len(n.numbers) < voting.MaxBallots {
		round, _ := parts(n.numbers[len(n.numbers)-1])
		n.addNumber(strconv.Itoa(round + 1))
	}
}

const relation = `\s*(=|==|#|!=|/=|<|>|<=|=<|>=)\s*`

// What precedes a word of a question decides what it names, since an exercise may have both acceptor 1 and value 1.
var (
	beforeValue = regexp.MustCompile(`(Chosen\(|(Proposed|Phase2a)\([^,()]*,|(Accepted|Phase2b)\([^,()]*,[^,()]*,|` +
		`maxVal'?\[[^\]]*\]'?` + relation + `)\s*"?$`)
	beforeAcceptor = regexp.MustCompile(`((maxBal|maxVBal|maxVal|phase[12]b)'?\[|(Accepted|Phase[12]b|Restart)\()\s*$`)
	beforeNumber   = regexp.MustCompile(`((Proposed|Phase[12]a)\(|(Accepted|Phase[12]b)\([^,()]*,|(msgs|votes)'?\[|` +
		`maxV?Bal'?\[[^\]]*\]'?` + relation + `)\s*$`)
	beforeCount = regexp.MustCompile(`(\)|restarts'?)` + relation + `$`)
	beforeNone  = regexp.MustCompile(relation + `-$`)
	digits      = regexp.MustCompile(`^\.?\d+$`)
	fraction    = regexp.MustCompile(`^\.\d+`)
)

// meaning is what a word of a question names.
type meaning int

const (
	isOther meaning = iota
	isAcceptor
	isValue
	isNumber
	isFraction // the second part of a number
	isUnclear
)

func (n *names) meaningOf(before, word, after string) meaning {
	numeric := digits.MatchString(word)
	acceptor, value := rowtext.Find(n.acceptors, word) >= 0, n.value(word) >= 0
	switch {
	case word == "nil", strings.IndexAny(after, "(['") == 0:
		return isOther
	case beforeValue.MatchString(before):
		return isValue
	case beforeAcceptor.MatchString(before) && acceptor:
		return isAcceptor
	case numeric && word[0] == '.':
		return isFraction
	case numeric && beforeNumber.MatchString(before):
		return isNumber
	case numeric && beforeCount.MatchString(before), word == "1" && beforeNone.MatchString(before):
		return isOther
	case numeric, acceptor && value:
		return isUnclear
	case acceptor:
		return isAcceptor
	case value:
		return isValue
	}
	return isOther
}

// learn adds the values and numbers that only the question has, and returns a note about each.
func (n *names) learn(question []string) (notes []string, err error) {
	for _, text := range question {
		story.Rewrite(text, func(before, word, after string) string {
			number := word + fraction.FindString(after)
			switch meaning := n.meaningOf(before, word, after); {
			case meaning == isValue && n.value(word) < 0:
				n.addValue(word)
				notes = append(notes, "the story does not name the value "+word)
			case meaning == isNumber && n.ballot(number) < 0:
				n.addNumber(number)
				notes = append(notes, "the story does not use the number "+number)
			case meaning == isUnclear:
				err = cmp.Or(err, fmt.Errorf("it is unclear what %s names in the question; expected it in a form such as "+
					"maxBal[A] >= 10, maxVal[A] = red, Proposed(10, red) or Cardinality(S) = 2", word))
			}
			return word
		})
	}
	return notes, err
}

// toModel rewrites a text that learn has accepted.
func (n *names) toModel(text string) string {
	return story.Rewrite(text, func(before, word, after string) string {
		switch n.meaningOf(before, word, after) {
		case isAcceptor:
			return acceptorName(rowtext.Find(n.acceptors, word))
		case isValue:
			return valueName(n.value(word))
		case isNumber:
			return strconv.Itoa(n.ballot(word + fraction.FindString(after)))
		case isFraction:
			return ""
		default:
			return word
		}
	})
}

// printed matches an acceptor, a value or a ballot. The model's sentences and pictures have no other numbers.
var printed = regexp.MustCompile(`\b[avb]?\d\b`)

// vote matches a note of the model's picture, which is unclear once the value and the ballot may both be numbers.
var vote = rowtext.Pattern(`\b(has v\d) of (b\d)\b`)

// promiseMark matches the letter for a promise in the model's picture, and in its key.
var promiseMark = rowtext.Pattern(`^P$|(promise \()P(\))`)

func (n *names) toUser(text string) string {
	if slices.Contains(n.values, "P") {
		text = promiseMark().ReplaceAllString(text, "${1}pr${2}")
	}
	text = vote().ReplaceAllString(text, "$1 from proposal $2")
	return printed.ReplaceAllStringFunc(text, func(word string) string {
		list, k := n.numbers, int(word[len(word)-1]-'0')
		switch word[0] {
		case 'a':
			list, k = n.acceptors, k-1
		case 'v':
			list, k = n.values, k-1
		}
		if k < 0 || k >= len(list) {
			return word
		}
		return list[k]
	})
}
