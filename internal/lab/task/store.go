package task

// A Store is what a random run of a key-value lab has shown.
type Store struct {
	Operations int      // that returned
	Story      []string // the steps that lead to a failure
	Faulty     int      // the number of the step that shows it, from 1; 0 if there is none
	Sites      []Site   `json:",omitempty"` // the code behind it
}

// A Site is a place in the lab's code, with what happens there.
type Site struct{ What, Traceback string }
