package main

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/ui/explore"
	"github.com/mcheck/mcheck/models"
)

// TestScenarios checks that the models take the steps of each scenario, with the outcome that it announces.
func TestScenarios(t *testing.T) {
	slowtest.Skip(t)
	service := explore.NewService(models.All())
	for _, s := range scenarios() {
		if err := s.perform(t.Context(), service); err != nil {
			t.Errorf("%s: %v", s.Name, err)
		}
	}
}

// TestScenarioNeedsItsBug checks that a script cannot produce a violation which the model does not have.
func TestScenarioNeedsItsBug(t *testing.T) {
	service := explore.NewService(models.All())
	for _, s := range raftScenarios() {
		if s.Bug == "" {
			continue
		}
		s.Bug = ""
		if err := s.perform(t.Context(), service); err == nil || !strings.Contains(err.Error(), "cannot take the step") {
			t.Errorf("%s without its bug: got %v, want a step that the model cannot take", s.Name, err)
		}
	}
}
