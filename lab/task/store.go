package task

// A Store is what a random run of a key-value lab has shown.
type Store struct {
	Operations int      // that returned
	Story      []string // the steps that lead to a failure
	Faulty     int      // the number of the step that shows it, from 1; 0 if there is none
}
