// Package proofs implements part of the mcheck command; to get a model with its proof, use
// [github.com/mcheck/mcheck/models].
//
// It holds the written proofs and the proof sketches, for the models whose steps they cite.
package proofs

import (
	"embed"
	"slices"

	"github.com/mcheck/mcheck/catalog"
)

// Files holds a write-up for each model that has one, and the reasons for claims.
//
//go:embed *.md reasons/*.md
var Files embed.FS

// Sketch returns the proof that has the given write-up and obligations.
func Sketch(file string, obligations ...[]catalog.Obligation) *catalog.Proof {
	return &catalog.Proof{Files: Files, File: file, Obligations: slices.Concat(obligations...)}
}

// Hold claims that each of the properties holds in all of the scopes.
func Hold(scopes []catalog.Scope, properties ...string) (all []catalog.Obligation) {
	for _, p := range properties {
		all = append(all, catalog.Holds(p, scopes...))
	}
	return all
}

// Breaks claims that each of the properties is violated in the scope, which usually has a bug.
func Breaks(scope catalog.Scope, properties ...string) (all []catalog.Obligation) {
	for _, p := range properties {
		all = append(all, catalog.Violated(p, scope))
	}
	return all
}
