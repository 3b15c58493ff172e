package breaker

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Begin":    "the breaker admits a call by {0}",
		"Refuse":   "the open breaker rejects a call by {0}",
		"Succeed":  "{0}'s call succeeds",
		"Fail":     "{0}'s call fails",
		"Wait":     "the open breaker's timer expires",
		"HalfOpen": "the breaker becomes half-open",
		"Outage":   "the service fails",
		"Mend":     "the service recovers",
	}
}
