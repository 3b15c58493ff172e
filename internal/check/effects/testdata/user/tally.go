package main

import (
	"context"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/effects"
	"github.com/mcheck/mcheck/spec"
)

type Poll struct{ Round, Winner int }

// checkTally checks a model whose vote is tied in only one round, after those that a search watches.
func checkTally() error {
	const tied = 30_000
	tally := func(name string, enabled bool) spec.Action[Poll] { // both actions have the same code
		return spec.Do(name, func(s *Poll) bool {
			if !enabled || s.Round > tied {
				return false
			}
			s.Round, s.Winner = s.Round+1, 1
			if s.Round == tied {
				for s.Winner = range map[int]bool{1: true, 2: true} {
				}
			}
			return true
		})
	}
	m := spec.Model[Poll]{
		Name: "tally", Init: spec.Only(Poll{}), AllowDeadlock: true,
		Actions: []spec.Action[Poll]{tally("Unused", false), tally("Tally", true)},
	}
	_, err := effects.Check(context.Background(), m)
	if err == nil {
		_, err = explorer.Check(context.Background(), m, explorer.CheckOptions{})
	}
	return err
}
