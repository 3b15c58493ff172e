package depgraph

import (
	"fmt"
	"slices"
)

// indexWrites creates a version for each write. It returns a reason if a value does not identify its writer.
func (c *checker) indexWrites() string {
	n := len(c.Txns)
	c.keyByName, c.committed = map[string]*key{}, make([]bool, n)
	c.writes, c.reads = make([][]*version, n), make([][]read, n)
	latest := map[*key]*version{}
	for t, txn := range c.Txns {
		c.committed[t] = txn.Status == Committed
		for _, op := range txn.Ops {
			k := c.key(op.Key)
			if !op.Write {
				continue
			}
			v := &version{key: k, value: op.Value, writer: t, final: true}
			if before := latest[k]; before != nil && before.writer == t {
				v.previous, before.final = before, false
			}
			latest[k] = v
			c.writes[t] = append(c.writes[t], v)
			other := k.byValue[op.Value]
			if other == nil || other != k.initial && c.Txns[other.writer].Status == Aborted {
				k.byValue[op.Value] = v
			} else if txn.Status != Aborted {
				return fmt.Sprintf("writes are not unique: %s gets the value %s twice", k, show(op.Value))
			}
			k.versions = append(k.versions, v)
		}
		c.writes[t] = slices.DeleteFunc(c.writes[t], func(v *version) bool { return !v.final })
	}
	return ""
}

func (c *checker) key(name string) *key {
	k := c.keyByName[name]
	if k == nil {
		k = &key{name: name, byValue: map[string]*version{}}
		k.initial = &version{key: k, value: c.Initial, writer: nobody, final: true}
		if !c.Lists {
			k.byValue[c.Initial] = k.initial
		}
		c.keys, c.keyByName[name] = append(c.keys, k), k
	}
	return k
}

// view is what a transaction knows about a key from its own operations.
type view struct {
	txn     int
	read    *Op      // its latest read
	written []string // all that it has written
	fresh   int      // how many of those writes followed that read
}

// readAll checks each read against the earlier operations of its transaction, and collects the external reads.
func (c *checker) readAll() *Anomaly {
	views := map[*key]view{}
	for t, txn := range c.Txns {
		if txn.Status != Committed {
			continue
		}
		for i := range txn.Ops {
			op := &txn.Ops[i]
			k := c.keyByName[op.Key]
			v := views[k]
			if v.txn != t {
				v = view{txn: t}
			}
			if op.Write {
				v.written, v.fresh = append(v.written, op.Value), v.fresh+1
				views[k] = v
				continue
			}
			if a := c.checkRead(k, op, v); a != nil {
				return a
			}
			if len(v.written) == 0 && (v.read == nil || c.level < Snapshot) {
				c.reads[t] = append(c.reads[t], read{op: op})
			}
			v.read, v.fresh = op, 0
			views[k] = v
		}
	}
	return nil
}

func (c *checker) checkRead(k *key, op *Op, v view) *Anomaly {
	if a := c.checkValues(k, op, v.txn); a != nil {
		return a
	}
	if c.level == ReadUncommitted {
		return nil
	}
	if n := len(v.written); n > 0 {
		own := op.Value == v.written[n-1]
		if c.Lists {
			own = len(op.List) >= n && slices.Equal(op.List[len(op.List)-n:], v.written)
		}
		if !own {
			return c.anomaly("internal", "%s read %s after its own write of %s",
				txnID(v.txn), c.observation(op), show(v.written[n-1]))
		}
	}
	if v.read == nil || c.level < Snapshot {
		return nil
	}
	repeatable := v.fresh > 0 || op.Value == v.read.Value
	if c.Lists {
		repeatable = slices.Equal(op.List[:len(op.List)-v.fresh], v.read.List)
	}
	if !repeatable {
		return c.anomaly("internal", "non-repeatable read: %s read %s and then %s, which its own writes do not explain",
			txnID(v.txn), c.observation(v.read), c.observation(op))
	}
	return nil
}

// checkValues checks that what a transaction read was written and committed, and agrees with other reads of a list.
func (c *checker) checkValues(k *key, op *Op, t int) *Anomaly {
	values := op.List
	if !c.Lists {
		values = []string{op.Value}
	}
	var kept []string // without dirty reads, which may be rolled back and so reveal no order
	for _, value := range values {
		v := k.byValue[value]
		switch {
		case v == nil:
			return c.anomaly("garbage-read", "%s read %s, but no transaction wrote %s to it",
				txnID(t), c.observation(op), show(value))
		case v == k.initial:
		case c.level == ReadUncommitted:
			if c.committed[v.writer] {
				kept = append(kept, value)
			}
		case c.Txns[v.writer].Status == Aborted:
			return c.anomaly("G1a", "aborted read: %s read %s, but %s, which wrote %s, failed",
				txnID(t), c.observation(op), txnID(v.writer), show(value))
		default:
			c.committed[v.writer] = true
		}
	}
	if !c.Lists {
		return nil
	}
	if c.level == ReadUncommitted {
		values = kept
	}
	if n := min(len(values), len(k.longest)); slices.Equal(values[:n], k.longest[:n]) {
		if len(values) > n {
			k.longest, k.witness = values, t
		}
		return nil
	}
	if c.level == ReadUncommitted {
		c.undecided = fmt.Sprintf("no anomaly was found, but reads of %s disagree about the order of its elements", k)
		return nil
	}
	return c.anomaly("incompatible-order", "%s read %s = %s and %s read %s; neither is a prefix of the other",
		txnID(k.witness), k, showList(k.longest), txnID(t), showList(values))
}

// orderLists derives the order of the writes to each list from its longest read.
func (c *checker) orderLists() *Anomaly {
	for _, k := range c.keys {
		for i, value := range k.longest {
			v := k.byValue[value]
			if v.position > 0 {
				return c.anomaly("duplicate-elements", "%s read %s = %s, but %s appended %s only once",
					txnID(k.witness), k, showList(k.longest), txnID(v.writer), value)
			}
			if v.previous != nil && v.previous.position == 0 {
				return c.anomaly("incompatible-order", "%s read %s = %s, but %s appended %s before %s",
					txnID(k.witness), k, showList(k.longest), txnID(v.writer), v.previous.value, value)
			}
			v.position, k.order = i+1, append(k.order, v)
			if i > 0 {
				c.add(edge{from: k.order[i-1].writer, to: v.writer, kind: WW, old: k.order[i-1], new: v})
			}
		}
		if last := k.last(); last != k.initial {
			for _, v := range c.unordered(k) {
				c.add(edge{from: last.writer, to: v.writer, kind: WW, old: last, new: v})
			}
		}
	}
	return nil
}

// last returns the last version of a key whose position is known. For a register, that is the initial version.
func (k *key) last() *version { return k.at(len(k.order)) }

func (k *key) at(position int) *version {
	if position == 0 {
		return k.initial
	}
	return k.order[position-1]
}

// unordered returns the committed versions that follow k.last in an unknown order.
func (c *checker) unordered(k *key) (versions []*version) {
	for _, v := range k.versions {
		if v.final && v.position == 0 && c.committed[v.writer] {
			versions = append(versions, v)
		}
	}
	return versions
}

// resolveReads finds the version of each external read, and adds the edges from its writer.
func (c *checker) resolveReads() *Anomaly {
	if c.Lists && c.level == ReadUncommitted {
		return nil
	}
	for t, reads := range c.reads {
		for i, r := range reads {
			k := c.keyByName[r.op.Key]
			v := k.byValue[r.op.Value]
			if c.Lists {
				v = k.at(len(r.op.List))
			}
			reads[i].version, v.readers = v, append(v.readers, t)
			switch {
			case v == k.initial, c.level == ReadUncommitted && (!v.final || !c.committed[v.writer]):
				continue
			case c.level == ReadUncommitted:
			case v.writer == t:
				return c.anomaly("internal", "%s read %s before it wrote %s itself", txnID(t), c.observation(r.op), v.value)
			case !v.final:
				return c.anomaly("G1b", "intermediate read: %s read %s, but %s went on to write %s to it",
					txnID(t), c.observation(r.op), txnID(v.writer), show(c.written(v.writer, k).value))
			default:
				c.add(edge{from: v.writer, to: t, kind: WR, old: v})
			}
			if own := c.written(t, k); own != nil && !c.Lists {
				c.add(edge{from: v.writer, to: t, kind: WW, old: v, new: own, basis: readFirst})
			}
		}
	}
	return nil
}

// findLostUpdate looks for two transactions that read the same version of a key and then both write the key.
func (c *checker) findLostUpdate() *Anomaly {
	if c.level < Snapshot {
		return nil
	}
	updates := map[*version]*version{}
	for t, reads := range c.reads {
		for _, r := range reads {
			own := c.written(t, r.version.key)
			if own == nil {
				continue
			}
			if other := updates[r.version]; other != nil {
				a := c.describe([]edge{
					{from: other.writer, to: t, kind: RW, old: r.version, new: own},
					{from: t, to: other.writer, kind: RW, old: r.version, new: other},
				})
				a.Name = "lost-update"
				a.Explanation = fmt.Sprintf("T1 and T2 both read %s and then wrote to it", c.observation(r.op))
				return a
			}
			updates[r.version] = own
		}
	}
	return nil
}
