package play

import (
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/exercise/story"
)

// StepTo describes the step that has led to a position.
func StepTo(p story.Position) *explorer.Step { return p.(*position).step() }
