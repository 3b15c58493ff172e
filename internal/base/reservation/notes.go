package reservation

// This file has the notes under a verdict. A note never changes the verdict, so it must have one of three topics that
// leave no doubt. Anything else that mcheck notices about a model is a Reservation, and gets the class of its kind.

// Topic says why a text may be a note.
type Topic string

const (
	// Method is the topic of how a search ran, or how its result is shown.
	Method Topic = "method"
	// Assumption is the topic of what a correct model assumes too. It has the class Scope.
	Assumption Topic = "assumption"
	// Explanation is the topic of the cause of a verdict that is no success, or of a reservation.
	Explanation Topic = "explanation"
)

// Note is a line under a verdict.
type Note struct {
	Topic Topic
	Text  string
}

// Notes has the notes of one verdict, in the order in which they are shown.
type Notes []Note

// Add appends the texts that are not empty. It does not modify a list that shares its memory.
func (n *Notes) Add(topic Topic, texts ...string) {
	for _, text := range texts {
		if text != "" {
			*n = append((*n)[:len(*n):len(*n)], Note{topic, text})
		}
	}
}

// Texts returns the text of each note.
func (n Notes) Texts() (texts []string) {
	for _, note := range n {
		texts = append(texts, note.Text)
	}
	return texts
}
