package report

import (
	"context"

	"github.com/mcheck/mcheck/explorer"
)

// Write writes the bundle of a run into a directory, which it creates. See CheckDir for when it refuses.
func Write(ctx context.Context, dir string, subject Subject, result *explorer.Result) error {
	_, err := Save(ctx, dir, subject, result)
	return err
}
