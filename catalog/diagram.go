package catalog

// DiagramReader answers exercises that give an event diagram, for --story. It computes from the diagram, and does not
// run the model. Only the readers of the built-in models are valid values.
type DiagramReader interface {
	// Computes says what the answers contain, for the help text.
	Computes() string
}
