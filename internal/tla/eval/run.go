package eval

// This file passes to native operators what they need beyond their arguments: the level and random numbers.

import (
	"math/rand/v2"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/library"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// circumstances describe the evaluation in progress. They make a random choice a function of the seed and the state.
type circumstances struct {
	level     value.Value // of the current state; zero if it is not tracked
	stateless bool        // there is no current state
	salt      uint64
	draws     map[ir.Expr]uint64 // how often each expression has drawn a number
}

// circumstancesOf describes the evaluation of an entry. An element of cur after the variables is the level.
func (c *Context) circumstancesOf(en *entry, cur State) circumstances {
	now := circumstances{stateless: cur == nil}
	if n := len(c.kept); len(cur) > n {
		now.level = cur[n]
	}
	if c.program.opts.Random {
		now.salt = mix(uint64(en.at.Start)+1, c.Sample)
		for _, v := range cur {
			now.salt = mix(now.salt, v.Hash())
		}
	}
	return now
}

// about returns the circumstances of a lazy value that is asked about x.
func (now circumstances) about(x value.Value, random bool) circumstances {
	if now.draws = nil; random {
		now.salt = mix(now.salt, x.Norm().Hash())
	}
	return now
}

// prepare returns a function that completes the environment for the application e of a native operator, or nil.
func (u *compiler) prepare(e ir.Expr, op *library.Operator, v env) func(*Context) {
	switch {
	case op.Random && u.opts.Random:
		seed := u.opts.Run.Inputs.Seed
		return func(c *Context) {
			if c.now.draws == nil {
				c.now.draws = map[ir.Expr]uint64{}
			}
			c.now.draws[e]++
			site := mix(mix(c.now.salt, uint64(e.Pos().Start)), c.now.draws[e])
			c.library.Random = rand.New(rand.NewPCG(mix(seed, 1), site))
		}
	case op.Random:
		refusal := u.refuse(source.Unsupported(e.Pos(), "in this command, "+e.Pos().Text()))
		return func(c *Context) { refusal.fn(c) }
	case op.Stateful:
		primed := v.cur != nil && (v.cur.frame.region != nil || v.cur.frame.base != 0)
		return func(c *Context) {
			c.library.Level, c.library.Stateless = c.now.level, c.now.stateless
			if primed && !c.now.level.IsZero() {
				c.library.Level = value.Int(c.now.level.Int() + 1)
			}
		}
	}
	return nil
}
