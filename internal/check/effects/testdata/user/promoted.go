//go:build go1.27

package main

import "time"

type (
	inner struct{ Year int }
	outer struct{ inner }
)

func init() {
	newer = append(newer, do("error-promoted", func(s *State) bool {
		o := outer{Year: time.Now().Year()} // error-promoted
		s.N = o.inner.Year
		return true
	}))
}
