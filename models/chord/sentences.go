package chord

import "github.com/mcheck/mcheck/spec"

func sentences() spec.Sentences {
	return spec.Sentences{
		"Join":                     "{0} joins the ring after {1}",
		"Fail":                     "{0} fails",
		"StabilizeFromSuccessor":   "{0} asks its first live successor for its successors and its predecessor",
		"StabilizeFromPredecessor": "{0} checks whether its successor's predecessor is a better successor",
		"Rectify":                  "{0} becomes the predecessor of its first successor",
	}
}
