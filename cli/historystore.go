package cli

import (
	"os"
	"path/filepath"
)

// historyFile returns the history in a directory of Jepsen's store: that of one run, or of the latest run below it.
// Any other name is returned unchanged.
func historyFile(name string) (string, error) {
	if info, err := os.Stat(name); name == "-" || err != nil || !info.IsDir() {
		return name, nil
	}
	for _, run := range []string{".", "latest"} {
		for _, file := range []string{"history.edn", "history.txt"} {
			path := filepath.Join(name, run, file)
			if _, err := os.Stat(path); err == nil {
				return path, nil
			}
		}
	}
	return "", usagef("%s: the directory has no history.edn or latest/history.edn; name the directory of one run", name)
}
