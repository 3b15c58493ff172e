package nakamoto

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Mine":         "an honest miner extends block {0}",
		"MineSecretly": "the adversary secretly extends block {0}",
		"Publish":      "the adversary publishes the chain up to block {0}, and honest miners adopt it",
	}
}
