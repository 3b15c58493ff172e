package infer

import (
	"context"
	"errors"
)

// Find searches for lemmas whose conjunction with the problem's safety properties is inductive.
func Find(context.Context, *Problem, Options) (*Result, error) {
	return nil, errors.New("the search for lemmas is not available")
}
