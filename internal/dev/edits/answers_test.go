package edits

func violates(property string, says ...string) []command {
	return []command{{"", 12, append(says, "VIOLATED: "+property), "undecided"}}
}

func needsRepair(says ...string) []command {
	return []command{{"", 0, append(says, "but the proof needs repair"), "VIOLATED"}}
}

// answerVerdicts has the edits of testdata/cases.json, in which one failure could hide another.
var answerVerdicts = map[string][]command{
	// These are unsafe, although a search first meets a deadlock or a false lemma, or no difference at all.
	"threepc-no-acks": {
		{"", 12, []string{"VIOLATED: TCConsistent", "also has a deadlock"}, "Terminal"},
		{"--property TCConsistent", 12, []string{"VIOLATED: TCConsistent"}, ""},
		{"report" + short, 12, []string{"the variant is not safe"}, ""},
		{"verify DIR", 0, []string{"VERIFIED"}, ""},
	},
	"primarybackup-any-view":          violates("Linearizable", "mcheck chose --views 4"),
	"primarybackup-later-view":        violates("Linearizable", "mcheck chose --views 4", "the default size holds"),
	"ricartagrawala-one-reply-less":   violates("Mutex"),
	"ricartagrawala-request-as-reply": {{"", 12, []string{"VIOLATED: Mutex", "4, on Request(1)"}, "4, p2 receives"}},
	"raft-newer-append":               violates("StateMachineSafety", "--nodes 5"),
	"raft-wipe":                       violates("CommitIndexInLog"),
	"raft-vote-unrecorded":            violates("ElectionSafety"),
	"raft-vote-not-persisted":         violates("ElectionSafety", "--crashes 1"),
	"vsr-no-log":                      violates("NothingLost", "with view 1 and the empty log"),
	"abd-fast-read": {
		{"", 12, []string{"mcheck chose --writers 1 --read-quorum 1", "default size holds", "ends its operation"}, "takes 0"},
	},
	"twopc-three-prepared": violates("TCConsistent", "--rms 5"),

	// These are safe, but a lemma of the original's proof is false. All three commands give the same answers.
	"mutex-omit-ack": {
		{"", 0, []string{
			"but the proof needs repair", "(Mutex)", "no run blocks", "because AcksCurrent is false",
		}, "faulty step"},
		{"--property AcksCurrent", 12, []string{"VIOLATED: AcksCurrent"}, ""},
		{"prove", 3, []string{"safety no violation", "progress no run blocks", "because AcksCurrent is false"}, ""},
		{"report" + short, 0, []string{
			"**Is it safe?** No violation was found", "**Does it make progress?** Yes",
			"No, it needs repair. The supporting property AcksCurrent",
		}, "selected"},
		{"verify DIR", 0, []string{"VERIFIED", "but the proof needs repair"}, ""},
	},
	"ricartagrawala-higher-wins":      needsRepair("(Mutex)", "no run blocks"),
	"ricartagrawala-keep-permissions": needsRepair("(Mutex)", "no run blocks"),

	// These do not make progress, or no search can tell.
	"primarybackup-never-learns": {
		{"", 3, []string{"INCOMPLETE: the edit disables every step of Learn and Transfer"}, ""},
	},
	"ricartagrawala-same-number": {{"", 14, []string{"SomeExit is unreachable"}, ""}},
	"pbft-stays-waiting":         {{"", 3, []string{"INCOMPLETE: progress is undecided", "--liveness=false"}, ""}},
	"paxos-nack":                 {{"", 3, []string{"progress is undecided", "lacks the edit of Sent"}, ""}},

	// These change no step at the default size.
	"twopc-comment":        {{"", 0, []string{"the edit is empty"}, " but "}},
	"threepc-always-abort": {{"", 3, []string{"with rms = 3", "not seen to change any step"}, "take effect"}},
	"twopc-refactored":     {{"", 0, []string{"HOLDS"}, " but "}},
	"twopc-new-property":   {{"", 0, []string{"HOLDS"}, " but "}},
	"twopc-never-aborts":   {{"", 0, []string{"HOLDS"}, " but "}},
	"paxos-tidy":           {{"--down 1 --property EventuallyChosen", 3, []string{"Refactored"}, "make it in"}},

	// These panic.
	"chain-clean-early":     {{"", 1, []string{"panicked", "on the step Acknowledge(s1)"}, ""}},
	"paxos-index-minus-one": {{"", 1, []string{"Phase2a(", "panicked"}, "spec.Fn"}},
}
