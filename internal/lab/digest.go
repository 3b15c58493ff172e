package lab

import (
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/mcheck/mcheck/internal/sim/toolchain"
)

// Digest returns a hash of the target's Go files in the checkout and of the Go version that compiles them. It does
// not depend on where the checkout is.
func (t *Target) Digest(ctx context.Context) (string, error) {
	release, err := toolchain.Select(ctx, t.Package.Dir, t.goEnv())
	if err != nil {
		return "", err
	}
	text := fmt.Appendln(nil, release.Version())
	for _, p := range t.module {
		for _, name := range slices.Concat(p.GoFiles, p.TestGoFiles) {
			source, err := os.ReadFile(filepath.Join(p.Dir, name))
			if err != nil {
				return "", err
			}
			text = fmt.Appendf(text, "%q %q %x\n", p.ImportPath, name, sha256.Sum256(source))
		}
	}
	return fmt.Sprintf("sha256:%x", sha256.Sum256(text)), nil
}
