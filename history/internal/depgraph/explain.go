package depgraph

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// txnID is an argument of Anomaly.sprintf that stands for a transaction.
type txnID int

// index returns the position of a transaction in the anomaly, and adds it if it is new.
func (a *Anomaly) index(t int) int {
	if at := slices.Index(a.Txns, t); at >= 0 {
		return at
	}
	a.Txns = append(a.Txns, t)
	return len(a.Txns) - 1
}

func (a *Anomaly) sprintf(format string, args ...any) string {
	named := slices.Clone(args)
	for i, arg := range args {
		if t, ok := arg.(txnID); ok {
			named[i] = fmt.Sprint("T", a.index(int(t))+1)
		}
	}
	return fmt.Sprintf(format, named...)
}

func (t txnID) String() string { return fmt.Sprint("transaction ", int(t)) }

// anomaly returns an anomaly that is not a cycle.
func (c *checker) anomaly(name, format string, args ...any) *Anomaly {
	a := &Anomaly{Name: name}
	a.Explanation = a.sprintf(format, args...)
	return a
}

func (k *key) String() string {
	if k.name == "" {
		return "the object"
	}
	return "key " + k.name
}

func show(value string) string { return cmp.Or(value, "nil") }

func showList(values []string) string {
	if n := len(values); n > 12 {
		values = slices.Concat(values[:3], []string{"..."}, values[n-8:])
	}
	return "[" + strings.Join(values, ",") + "]"
}

// observation returns the key and the result of a read.
func (c *checker) observation(op *Op) string {
	if c.Lists {
		return fmt.Sprint(c.keyByName[op.Key], " = ", showList(op.List))
	}
	return fmt.Sprint(c.keyByName[op.Key], " = ", show(op.Value))
}

// state returns the key and the value of a version that was read.
func (c *checker) state(v *version) string {
	return c.observation(&Op{Key: v.key.name, Value: v.value, List: v.key.longest[:v.position]})
}

// describe names a cycle and gives the reason for each edge.
func (c *checker) describe(cycle []edge) *Anomaly {
	a := &Anomaly{}
	for _, e := range cycle {
		a.Txns = append(a.Txns, e.from)
	}
	var kinds Kind
	antiDependencies, inferred := 0, false
	for i, e := range cycle {
		d := Dependency{From: i, To: (i + 1) % len(cycle), Kind: e.kind, Reason: c.reason(a, e)}
		if e.old != nil {
			d.Key = e.old.key.name
		}
		if e.kind == RW {
			antiDependencies++
		}
		a.Cycle, kinds, inferred = append(a.Cycle, d), kinds|e.kind, inferred || e.basis >= writerOrder
	}
	switch {
	case antiDependencies > 1:
		a.Name, a.Explanation = "G2", "a cycle in which several transactions miss a write of the next, as in write skew"
	case antiDependencies == 1:
		a.Name, a.Explanation = "G-single", "a cycle in which one transaction misses a write that must precede it"
	case inferred:
		a.Name, a.Explanation = "cyclic-versions", "no order of the writes explains all reads"
	case kinds&WR != 0:
		a.Name, a.Explanation = "G1c", "circular information flow: a transaction reads a write that must follow it"
	default:
		a.Name, a.Explanation = "G0", "write cycle: writes took effect in contradictory orders"
	}
	// An inferred order of versions may rely on any kind of edge that the level has.
	if kinds&RealTime != 0 || inferred && c.RealTime {
		a.Name += "-realtime"
	} else if kinds&Process != 0 || inferred && c.Sessions {
		a.Name += "-process"
	}
	return a
}

func (c *checker) reason(a *Anomaly, e edge) string {
	from, to := txnID(e.from), txnID(e.to)
	switch {
	case e.kind == RealTime:
		return a.sprintf("%s completed before %s was invoked", from, to)
	case e.kind == Process:
		return a.sprintf("the same client ran %s and then %s", from, to)
	case e.kind == WR && c.Lists:
		return a.sprintf("%s appended %s, and %s read %s", from, e.old.value, to, c.state(e.old))
	case e.kind == WR:
		return a.sprintf("%s wrote %s, and %s read it", from, c.state(e.old), to)
	case e.kind == RW && c.Lists:
		return a.sprintf("%s read %s, without the %s that %s appended", from, c.state(e.old), e.new.value, to)
	case e.kind == RW:
		return a.sprintf("%s read %s, which %s overwrote with %s", from, c.state(e.old), to, e.new.value) + c.why(a, e)
	case c.Lists:
		return a.sprintf("%s appended %s to %s before %s appended %s", from, e.old.value, e.old.key, to, e.new.value) +
			c.why(a, e)
	}
	return a.sprintf("%s wrote %s, which %s overwrote with %s", from, c.state(e.old), to, e.new.value) + c.why(a, e)
}

// why returns the evidence for the order of the two versions of an edge, in parentheses.
func (c *checker) why(a *Anomaly, e edge) string {
	switch k := e.old.key; {
	case e.basis == readFirst:
		return a.sprintf(" (%s read %s first)", txnID(e.to), e.old.value)
	case e.basis == writerOrder:
		return a.sprintf(" (%s, which wrote %s, must precede %s)", txnID(e.old.writer), e.old.value, txnID(e.to))
	case e.basis == laterRead:
		return a.sprintf(" (%s read %s and must follow %s, which wrote %s)",
			txnID(e.via), e.new.value, txnID(e.old.writer), e.old.value)
	case c.Lists:
		return a.sprintf(" (%s read %s)", txnID(k.witness), showList(k.longest))
	}
	return ""
}
