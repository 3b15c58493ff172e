package reservation

// This file has all kinds of reservation, and the table that decides what each does to a verdict.

// The kinds about what a request or its search leaves out.
const (
	BugNotExposed     Kind = "bug_not_exposed"
	Selected          Kind = "selected_properties"
	ProgressUnchecked Kind = "progress_not_requested"
	// NoProperty means that at most the absence of deadlock was checked, and NothingChecked that not even that was.
	NoProperty     Kind = "no_property"
	NothingChecked Kind = "nothing_checked"
	// OnlySafety means that progress was requested, and that the model states it only in invariants.
	OnlySafety Kind = "only_safety"
	// NoProgressProperty means that progress was requested, and that the model does not state it at all.
	NoProgressProperty   Kind = "no_progress_property"
	OnlyProgress         Kind = "only_progress"
	SafetyUndecided      Kind = "safety_undecided"
	LivelockBeyondBounds Kind = "livelock_beyond_bounds"
	LoweredBounds        Kind = "lowered_bounds"
	// VacuousProgress means that no run meets the premise of a temporal property, or that fairness forces a fault.
	VacuousProgress Kind = "vacuous_progress"
)

// The kinds whose details are in the warnings of a result.
const (
	Overflow     Kind = "overflow"
	SharedSlices Kind = "shared_slices"
	// OtherSearchFailed means that a search at other constants has ended in an error or a doubt.
	OtherSearchFailed Kind = "other_search_failed"
)

// The kinds of an edited copy.
const (
	EditWithoutEffect       Kind = "edit_without_effect"
	PartWithoutEffect       Kind = "part_without_effect"
	FurtherSearchUnfinished Kind = "further_search_unfinished"
	EditFailsElsewhere      Kind = "edit_fails_elsewhere"
	EditBlocks              Kind = "edit_blocks"
	UncertifiedReductions   Kind = "uncertified_reductions"
	ProofNeedsRepair        Kind = "proof_needs_repair"
	// PropertyNeedsUpdate means that the edit violates a supporting property which its original checks by default.
	PropertyNeedsUpdate Kind = "property_needs_update"
	// FormLacksEdit means that some constants, such as those for crashes, select a model that does not have the edit.
	FormLacksEdit Kind = "form_lacks_edit"
	// ProgressUndecided is about a search for progress that the user has not asked for.
	ProgressUndecided Kind = "progress_undecided"
	ActionDisabled    Kind = "action_disabled"
	OtherSize         Kind = "other_size"
)

// The kinds about a model that a user has written. Each is a usual slip that violates no property.
const (
	// BlockedLink is a message that a handler refuses for good, in front of others on a link of a FIFO.
	BlockedLink Kind = "blocked_link"
	// HiddenDeadlock is a state from which the protocol cannot go on, although some steps may be possible.
	HiddenDeadlock Kind = "hidden_deadlock"
	// CrashedNodeReceives is a node that handles a message between its crash and its recovery.
	CrashedNodeReceives Kind = "crashed_node_receives"
	// IdleFault is a fault action that is enabled, but changes nothing, or only a counter that bounds read.
	IdleFault Kind = "idle_fault"
	// UnusedAction is an action that changes no state in a whole search, although the model does not expect that.
	UnusedAction Kind = "unused_action"
	// UnreceivedMessage is a message that no handler accepts in any state of a model that allows deadlock.
	UnreceivedMessage Kind = "unreceived_message"
	// NoResponse is a claim of linearizability about operations that never end.
	NoResponse Kind = "no_response"
	// UnknownWrites is a claim of linearizability about a register that does not know which values were written.
	UnknownWrites Kind = "unknown_writes"
	// BoundHidesLoops is a bound on the protocol's own steps, which keeps a check from seeing a livelock or a hang.
	// The bounds of a built-in model are its constants, so that has the kind LivelockBeyondBounds.
	BoundHidesLoops Kind = "bound_hides_loops"
)

// The kinds about given states, partitions and stories.
const (
	// DependsOnPast means that another reachable state with the given values gives the opposite answer.
	DependsOnPast Kind = "depends_on_past"
	// PartitionBeginsLater means that the answer is about a partition that exists from the start, and that one which
	// begins later gives the opposite answer.
	PartitionBeginsLater Kind = "partition_begins_later"
	// UnsafeBeforePartition means that the opposite answer is a violation of one of the model's own safety properties.
	UnsafeBeforePartition Kind = "unsafe_before_partition"
	// PartitionOnlyFromStart means that the search for such a run was not finished.
	PartitionOnlyFromStart Kind = "partition_only_from_start"
	// IgnoredProse means that words of a stored story or of stored logs were skipped, although they may change the run.
	// A new question with such words is refused.
	IgnoredProse Kind = "ignored_prose"
)

// The kinds for a replicated data type that uses timestamps, but whose description does not name their clock.
const (
	// FailsWithWallClock means that the type holds with Lamport times, but not with clocks that tie or lag. Only its
	// author knows which it has, so that run is no violation yet.
	FailsWithWallClock Kind = "fails_with_wall_clock"
	// WallClockUndecided means that the search with clocks that tie or lag was stopped early.
	WallClockUndecided Kind = "wall_clock_undecided"
)

// Class says what a reservation does to a verdict that would otherwise be a success. A greater class is more serious.
type Class int

const (
	// Scope only states what was checked, or concerns something that was not asked. The verdict stands.
	Scope Class = iota + 1
	// Doubt means that the request was not decided, or that the result may be wrong. The verdict is INCOMPLETE.
	Doubt
	// Failure means that mcheck has found a run that fails. The verdict is VIOLATED.
	Failure
)

func (c Class) String() string {
	return [...]string{Scope: "scope", Doubt: "doubt", Failure: "failure"}[c]
}

var classes = map[Kind]Class{
	HiddenDeadlock:        Failure,
	BlockedLink:           Failure,
	EditBlocks:            Failure,
	EditFailsElsewhere:    Failure,
	UnsafeBeforePartition: Failure,

	BugNotExposed:           Doubt,
	NothingChecked:          Doubt,
	NoProgressProperty:      Doubt,
	SafetyUndecided:         Doubt,
	LoweredBounds:           Doubt,
	VacuousProgress:         Doubt,
	Overflow:                Doubt,
	SharedSlices:            Doubt,
	OtherSearchFailed:       Doubt,
	EditWithoutEffect:       Doubt,
	PartWithoutEffect:       Doubt,
	FurtherSearchUnfinished: Doubt,
	UncertifiedReductions:   Doubt,
	ActionDisabled:          Doubt,
	PropertyNeedsUpdate:     Doubt,
	FormLacksEdit:           Doubt,
	ProgressUndecided:       Doubt,
	CrashedNodeReceives:     Doubt,
	IdleFault:               Doubt,
	UnusedAction:            Doubt,
	UnreceivedMessage:       Doubt,
	NoResponse:              Doubt,
	UnknownWrites:           Doubt,
	BoundHidesLoops:         Doubt,
	DependsOnPast:           Doubt,
	IgnoredProse:            Doubt,
	FailsWithWallClock:      Doubt,
	WallClockUndecided:      Doubt,

	Selected:               Scope,
	ProgressUnchecked:      Scope,
	NoProperty:             Scope,
	OnlySafety:             Scope,
	OnlyProgress:           Scope,
	LivelockBeyondBounds:   Scope,
	ProofNeedsRepair:       Scope,
	OtherSize:              Scope,
	PartitionBeginsLater:   Scope,
	PartitionOnlyFromStart: Scope,
}

// Class returns the class of a kind. An unknown kind, which a stored file may have, is a doubt.
func (k Kind) Class() Class {
	if class, known := classes[k]; known {
		return class
	}
	return Doubt
}

// Class returns the class of the reservation's kind, unless it is waived.
func (x Reservation) Class() Class {
	if x.Waived {
		return Scope
	}
	return x.Kind.Class()
}

// Waive returns the list with the reservations of one kind waived. It does not modify l.
func (l List) Waive(kind Kind) (all List) {
	for _, x := range l {
		x.Waived = x.Waived || x.Kind == kind
		all = append(all, x)
	}
	return all
}

// Of returns the reservations of one class.
func (l List) Of(class Class) (kept List) {
	for _, x := range l {
		if x.Class() == class {
			kept = append(kept, x)
		}
	}
	return kept
}

// Unrequested returns the reservations that do not merely restate the request.
func (l List) Unrequested() List { return l.Without(BugNotExposed, Selected, ProgressUnchecked) }

// AfterProof returns the reservations that remain once safety is proved for all sizes. The others say what the searches
// for safety have not covered.
func (l List) AfterProof() List {
	return l.Without(EditWithoutEffect, PartWithoutEffect, FurtherSearchUnfinished, LoweredBounds, UncertifiedReductions,
		FormLacksEdit)
}
