package threepc

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"RMPrepare":          "{0} prepares and votes yes",
		"RMChooseToAbort":    "{0} aborts on its own",
		"TMPreCommit":        "the TM sends precommit",
		"TMAbort":            "the TM decides to abort",
		"Commit":             "coordinator {0} decides to commit",
		"RMRcvPreCommit":     "{0} acknowledges the precommit of coordinator {1}",
		"RMRcvCommit":        "{0} commits on the decision of coordinator {1}",
		"RMRcvAbort":         "{0} aborts on the decision of coordinator {1}",
		"TMCrash":            "the TM crashes",
		"RMCrash":            "{0} crashes",
		"Suspect":            "{0} wrongly suspects that {1} has crashed",
		"DecideAlone":        "{0} returns from a crash and decides without asking the others",
		"TakeOver":           "{0} takes over as coordinator",
		"RMPromise":          "{0} promises to obey coordinator {1} and reports its state",
		"TerminateCommit":    "coordinator {0} decides from the reports to commit",
		"TerminateAbort":     "coordinator {0} decides from the reports to abort",
		"TerminatePreCommit": "coordinator {0} decides from the reports to send precommit",
	}
}
