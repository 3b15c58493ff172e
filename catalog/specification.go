package catalog

// Specification relates a model's properties to the textbook specification of its protocol.
//
// The default properties need only catch the model's own bugs. An edit can break any clause, so an edited copy also
// checks the safety properties that the model checks only on request. Those are supporting, unless Promises lists them.
type Specification struct {
	// Added names the properties that New adds only if Constants.Edited is true. A copy from an earlier release lacks
	// them, and its verdict says so. See [IfEdited].
	Added []string
	// Promises names the properties on request that are clauses of the specification, and not steps of a proof.
	Promises []string
	// Classic names the supporting properties for which the protocol is known, so that a verdict describes them.
	Classic []string
	// OnRequest names the safety properties that an edited copy too checks only on request: those that the correct
	// protocol can violate, and those that more than double the time of a search.
	OnRequest []string
	// Abstracted lists the clauses that the model cannot state, each in a few words. A verdict names them.
	Abstracted []string
	// Unclaimed says which safety properties of the default constants the model lacks at the given ones, and why. If it
	// is nil, a verdict only names them. It returns "" if they have no meaning at those constants.
	Unclaimed func(Constants) string
	// Progress names the invariants by which a model without temporal properties claims progress, such as what has
	// happened when no step is left. A verdict then does not say that the model has no property for progress.
	Progress []string
}
