//go:build !unix

package simnet

func readThroughPipe([]byte, bool, func(uintptr) bool) (n int, done bool, err error) {
	return 0, false, notSimulated("reading from the file descriptor of a connection")
}
