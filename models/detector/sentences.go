package detector

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Send":    "the process sends a heartbeat",
		"Receive": "the detector receives a heartbeat",
		"Tick":    "time passes without a heartbeat arriving",
		"Suspect": "the detector times out and suspects the process",
		"Limit":   "delays are bounded from now on",
		"Crash":   "the process crashes",
	}
}
