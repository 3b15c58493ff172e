package main

import (
	"time"

	"github.com/mcheck/mcheck/spec"
)

type Running struct {
	N  int
	PC spec.PC
}

func running(name string, body func(*Running, spec.Flow) string) spec.Checkable {
	process := spec.Process("p", func(s *Running) *spec.PC { return &s.PC }, body)
	return spec.Model[Running]{Name: name, Init: spec.Only(Running{}), Actions: []spec.Action[Running]{process}}
}

func processes() []spec.Checkable {
	return []spec.Checkable{
		running("error-carried", func(s *Running, p spec.Flow) string {
			var read int
			switch p {
			case p.At("load"):
				read = s.N // error-carried
			case p.At("store"):
				s.N = read + 1
			}
			return spec.Next
		}),
		running("error-stamped", func(s *Running, p spec.Flow) string {
			switch p {
			case p.At("begin"):
			case p.At("stamp"):
				s.N = time.Now().Second() // error-stamped
			}
			return spec.Next
		}),
		running("clean-process", func(s *Running, p spec.Flow) string {
			switch p {
			case p.At("add"):
				next := s.N + 1
				s.N = next
			case p.At("reset"):
				s.N = 0
			}
			return spec.Next
		}),
	}
}
