//go:build !(linux && (amd64 || arm64))

package simnet

func birthOf(string) int64 { return 0 }
