package cli

import (
	"os"
	"path/filepath"
	"slices"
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

// convergingWorkload returns the name of the Maelstrom workload whose store contains the file, if that workload
// promises only that the final reads are right. Maelstrom writes to store/WORKLOAD/TIME.
func convergingWorkload(name string) (string, bool) {
	path, err := filepath.EvalSymlinks(name)
	if err == nil {
		path, err = filepath.Abs(path)
	}
	workload := filepath.Base(filepath.Dir(filepath.Dir(path)))
	return workload, err == nil && slices.Contains([]string{"g-set", "g-counter", "pn-counter"}, workload)
}
