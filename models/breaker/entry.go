package breaker

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "a circuit breaker between clients and a server that fails (Nygard, Release It!)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "breaker",
	Symbol: "github.com/mcheck/mcheck/models/breaker.Protocol",
	Topic:  "operations",
	Doc:    doc,
	Nodes:  catalog.NodeCount{Param: "clients"},
	Params: []catalog.Param{
		{Name: "clients", Doc: "clients, each with one call at a time", Min: 1, Max: MaxClients, Default: 3},
		{Name: "threshold", Doc: "so many failures, one after the other, open the breaker", Min: 1, Max: MaxThreshold, Default: 2},
		{Name: "outages", Doc: "how often the server can fail", Min: 0, Max: MaxOutages, Default: 2},
	},
	Bugs: []catalog.Bug{
		{
			Name: LateSuccess, Doc: "a call from before the outage succeeds at last, and closes the breaker",
			Rule: "a call that began before the breaker changed its position does not count", Violates: "NewEvidence",
			Exposed: constants(2, 1, 1),
		},
		{
			Name: LateFailure, Doc: "a call from the outage fails at last, and opens the breaker again",
			Rule: "a call that began before the breaker changed its position does not count", Violates: "NewEvidence",
			Exposed: constants(2, 1, 1),
		},
		{
			Name: AdmitAll, Doc: "a half-open breaker lets all calls through, to a server that may have just recovered",
			Rule: "a half-open breaker lets a single call through", Violates: "OneProbe",
			Exposed: constants(2, 1, 1),
		},
		{
			Name: RestartTimer, Doc: "the time begins anew with every call that is refused, and the breaker stays open as long as clients call",
			Rule: "the breaker is half-open after a while", Violates: "ClosesAgain",
			Exposed: constants(1, 1, 1),
		},
		{
			Name: KeepCount, Doc: "a success does not end the count of failures, and the breaker opens by failures that are far apart",
			Rule: "failures one after the other open the breaker", Violates: "InARow",
			Exposed: constants(1, 2, 1),
		},
	},
	TLA: &catalog.TLAModule{
		Module: "CircuitBreaker", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"clients":   catalog.AsSet("Client", "c"),
			"threshold": catalog.AsValue("Threshold"),
			"outages":   catalog.AsValue("Outages"),
		},
		Live: &catalog.LiveModule{Module: "CircuitBreakerLive", Temporal: []string{"ClosesAgain"}},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{
			Clients: spec.NewDomain[Client](c.Int("clients")), Threshold: c.Int("threshold"), Outages: c.Int("outages"), Bug: c.Bug,
		}.Model(), nil
	},
}

func constants(clients, threshold, outages int) map[string]int {
	return map[string]int{"clients": clients, "threshold": threshold, "outages": outages}
}
