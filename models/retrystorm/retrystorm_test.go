package retrystorm_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/retrystorm"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config() spec.Model[retrystorm.State] {
	return retrystorm.Config{Queue: 6, Timeout: 1, Retries: 2, Outage: 3}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(), "RetryStorm.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &retrystorm.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config()) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &retrystorm.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &retrystorm.Protocol, "RetryStorm.tla") }
