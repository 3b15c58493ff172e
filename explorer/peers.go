package explorer

// This file builds the collective operations of a distributed check on Transport.Exchange, and makes sure that ranks
// end together. All ranks run the same code, and branch only on values that they have exchanged.

import (
	"bytes"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"reflect"
	"slices"
	"sync"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
)

// peers is one rank's connection to the others, for one check.
type peers struct {
	transport  Transport
	rank, size int
	sent       uint64 // bytes, to other ranks
	saved      int    // the number of the last checkpoint that all ranks have; 0 if there is none
	layouts    map[reflect.Type]*codec.Layout
}

// peerError is what a collective operation panics with if the transport has failed or another rank has left. No
// exchange may follow it. Cluster.run returns it as an error.
type peerError struct{ error }

// The last byte of a batch names the operation. leaving marks the error of a rank that takes part in no other.
const leaving = 0

// run calls f, with nil if there is no cluster. If f fails on one rank, the next collective operation of the others
// fails too.
func (c *Cluster) run(f func(*peers) error) (err error) {
	if c == nil {
		return f(nil)
	}
	if c.Transport == nil {
		return errors.New("explorer: the cluster has no transport")
	}
	p := &peers{
		transport: c.Transport, rank: c.Transport.Rank(), size: c.Transport.Size(),
		layouts: map[reflect.Type]*codec.Layout{},
	}
	if p.rank < 0 || p.rank >= p.size {
		return fmt.Errorf("explorer: invalid rank %d of %d", p.rank, p.size)
	}
	defer func() {
		switch cause := recover().(type) {
		case nil:
		case peerError:
			err = cause.error
		default:
			p.leave(fmt.Errorf("panic: %v", cause))
			panic(cause)
		}
	}()
	if err := f(p); err != nil {
		p.leave(err)
		return err
	}
	p.exchange("end", make([][]byte, p.size))
	return nil
}

// leave answers the next exchange of the other ranks, whichever it is, with an error.
func (p *peers) leave(why error) {
	_, _ = p.transport.Exchange(slices.Repeat([][]byte{append([]byte(why.Error()), leaving)}, p.size))
}

// quit ends the check on all ranks with an error.
func (p *peers) quit(why error) {
	p.leave(why)
	panic(peerError{why})
}

// exchange sends out[r] to rank r, and returns what the ranks have sent. It appends to the batches.
func (p *peers) exchange(operation string, out [][]byte) [][]byte {
	tag := byte(1 + codec.Hash([]byte(operation))%255)
	for r := range out {
		if out[r] = append(out[r], tag); r != p.rank {
			p.sent += uint64(len(out[r]))
		}
	}
	got, err := p.transport.Exchange(out)
	if err == nil && (len(got) != p.size || slices.ContainsFunc(got, func(b []byte) bool { return len(b) == 0 })) {
		err = errors.New("a batch is missing")
	}
	if err != nil {
		panic(peerError{fmt.Errorf("exchange between ranks failed: %w", err)})
	}
	in, astray := make([][]byte, p.size), -1
	for r, batch := range got {
		switch in[r] = batch[:len(batch)-1]; batch[len(batch)-1] {
		case tag:
		case leaving:
			panic(peerError{fmt.Errorf("rank %d: %s", r, in[r])})
		default:
			astray = r
		}
	}
	if astray >= 0 {
		panic(peerError{fmt.Errorf("ranks %d and %d are out of step; check that they run the same build", p.rank, astray)})
	}
	return in
}

// gather returns the value of each rank.
func gather[T any](p *peers, own T) []T {
	t := reflect.TypeFor[T]()
	layout := p.layouts[t]
	if layout == nil {
		var err error
		if layout, err = codec.Of(t, nil); err != nil {
			panic(err) // a type of our own
		}
		p.layouts[t] = layout
	}
	all, encoded := make([]T, p.size), layout.Append(nil, unsafe.Pointer(&own))
	for r, batch := range p.exchange(t.String(), slices.Repeat([][]byte{encoded}, p.size)) {
		layout.NewScratch().Decode(unsafe.Pointer(&all[r]), bytes.Clone(batch))
	}
	return all
}

// same reports whether all ranks have the same number. Without a cluster it is true.
func (p *peers) same(n uint64) bool {
	return p == nil || len(slices.Compact(gather(p, n))) == 1
}

// sameFacts returns an error, on all ranks, unless they have the same facts.
func (p *peers) sameFacts(facts []Fact) error {
	all := gather(p, facts)
	for r, other := range all {
		for _, f := range slices.Concat(all[0], other) {
			first, _ := factValue(all[0], f.Name)
			if value, _ := factValue(other, f.Name); value != first {
				return fmt.Errorf("the ranks do not run the same check: the %s is %q on rank 0 and %q on rank %d",
					f.Name, first, value, r)
			}
		}
	}
	return nil
}

// executable identifies the build. Fingerprints and the numbers of steps are comparable only within one.
var executable = sync.OnceValue(func() string {
	path, err := os.Executable()
	if err != nil {
		return "unknown"
	}
	file, err := os.Open(path)
	if err != nil {
		return "unknown"
	}
	defer func() { _ = file.Close() }()
	sum := crc32.New(crc32.MakeTable(crc32.Castagnoli))
	size, err := io.Copy(sum, file)
	if err != nil {
		return "unknown"
	}
	return fmt.Sprintf("%d bytes, checksum %08x", size, sum.Sum32())
})

// connect checks that all ranks were asked for the same run, and adapts the options to this rank.
func (o *Options) connect(p *peers, facts ...Fact) error {
	if o.peers = p; p == nil {
		return nil
	}
	facts = slices.Concat([]Fact{{"executable", executable()}}, o.Cluster.Facts, facts, o.checkpointFacts())
	if err := p.sameFacts(facts); err != nil {
		return err
	}
	return p.ownCheckpoints(o)
}

// facts lists the options of a check that the facts of its searches do not show in time.
func (k *checker) facts() []Fact {
	o := &k.opts
	return []Fact{
		{"model", k.model.Untyped().Name},
		{"choice of properties", fmt.Sprint(o.Properties, o.Liveness, o.Show)},
		{"choice of reductions", fmt.Sprint(o.NoReduction, o.Without, o.Small != nil, o.SmallName)},
	}
}

// decision is what a checker has decided about the next search.
type decision struct {
	search     bool // there is one
	halted     bool
	dropped    []ReductionStatus
	asymmetric string
}

// agree makes sure that all ranks have decided the same. Each certifies reductions on its own, so if a limit has
// stopped one of them there, the others follow it into a search that ends at once.
func (k *checker) agree(search bool) error {
	p := k.opts.peers
	if p == nil {
		return nil
	}
	all := gather(p, decision{search, k.halted, k.dropped, k.asymmetric})
	if r := slices.IndexFunc(all, func(d decision) bool { return d.halted }); r >= 0 && search {
		k.dropped, k.asymmetric, k.opts.Checkpoints = all[r].dropped, all[r].asymmetric, nil
		return nil
	}
	for r, d := range all {
		sameName := func(a, b ReductionStatus) bool { return a.Name == b.Name }
		if d.search != all[0].search || !slices.EqualFunc(d.dropped, all[0].dropped, sameName) {
			return fmt.Errorf("ranks 0 and %d disagree on which reductions are sound: %s", r, outside)
		}
	}
	return nil
}
