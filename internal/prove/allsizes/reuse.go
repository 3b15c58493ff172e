package allsizes

import (
	"context"
	"fmt"

	"github.com/mcheck/mcheck/internal/check/reuse"
)

// AllowedCache is [UserCache], unless the command refuses earlier results.
func AllowedCache(ctx context.Context) string {
	if reuse.Refused(ctx) {
		return ""
	}
	return UserCache()
}

// Identity returns a text that changes with any file of the proof, and with its repair.
func (d Declaration) Identity() string {
	files, err := d.files()
	return fmt.Sprintf("%s %q %v", d.Module, files, err)
}
