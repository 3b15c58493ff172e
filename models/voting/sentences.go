package voting

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"IncreaseMaxBal": "{0} promises not to vote below ballot {1}",
		"VoteFor":        "{0} votes for {1.Val} in ballot {1.Bal}",
	}
}
