package machine

// Origin describes a step of an interpreted model in the terms of its source. It is computed only for traces.
type Origin struct {
	// Definition is the innermost operator that describes the step, which may be its action. Args are its arguments,
	// Node is the first node among them, and the position is that of its name.
	Definition, Node string
	Args             []string
	File             string // without its directory
	Line, Column     int
	// Chosen has the values that existential quantifiers chose, in order. A name may occur more than once.
	Chosen []Field
	// Read has the values that the step chose from a set that depends on the state, or found in one.
	Read []Value
	// Via applies Definition to its arguments; it is empty if the label does. With has the values that neither shows,
	// such as "m = 1".
	Via  string
	With []string
	// Sentence consists of the label, Via, With and the position.
	Sentence string
}

// Narrator is a Session that can describe its steps.
type Narrator interface {
	// Origin describes the step with the given label and arguments. It may return nil.
	Origin(action int, label string, args []any, from, to []uint64) *Origin
}

// OriginOf describes a step from the worker's parent. It returns nil unless the model's session is a Narrator.
func OriginOf(from Worker, id Instance) *Origin {
	w, ok := from.(*interpreted)
	if !ok {
		return nil
	}
	narrator, ok := w.session.(Narrator)
	if !ok {
		return nil
	}
	label, args := w.Label(id), w.Args(id)
	return narrator.Origin(id.Action(), label, args, w.from, w.Interpreted.words(w.params(id).Value(id.Value())))
}
