package reduction

import "slices"

// Seen returns the encodings of the messages that are kept, as they are and as they were, in order.
func (t *Certificate) Seen() (are, were []string) {
	for encoding, m := range t.messages.numbers {
		are = append(are, string(t.messages.layout.Append(nil, t.messages.at[m])))
		were = append(were, encoding)
	}
	slices.Sort(are)
	slices.Sort(were)
	return are, were
}
