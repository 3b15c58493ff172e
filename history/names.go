package history

// elleNames are Elle's names for the models that have another name here.
var elleNames = map[string]Consistency{
	"strict-serializable": Linearizable, "strong-serializable": Linearizable,
	"strong-session-serializable": Sequential, "snapshot-isolation": Snapshot,
}

// Canonical returns the one of Consistencies that Elle calls c. Any other name is returned unchanged.
func (c Consistency) Canonical() Consistency {
	if own, ok := elleNames[string(c)]; ok {
		return own
	}
	return c
}

// base returns the model that c strengthens by the order of sessions or by real time, or else c.
func (c Consistency) base() Consistency {
	switch c {
	case SessionSnapshot, StrongSnapshot:
		return Snapshot
	case SessionReadCommitted:
		return ReadCommitted
	case SessionReadUncommitted:
		return ReadUncommitted
	}
	return c
}
