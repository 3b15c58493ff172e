//go:build !js

package tla

import (
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/internal/mirror/claims"
)

// The browser compares no models, so its download leaves this out.
func init() { mirror.CompareInvariants = claims.Compare }
