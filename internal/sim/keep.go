package sim

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/simnet"
)

// Keep copies the test binary and the task of a failure to dir, and returns a shell command that repeats the run.
func (p *Program) Keep(f *Failure, dir string) (string, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return "", err
	}
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return "", err
	}
	task := p.complete(simnet.Task{Test: f.Test, Seed: f.Seed, Plan: f.followed, NoEvents: true, Siblings: f.siblings})
	if f.late {
		task = p.lingering(task)
	}
	encoded, err := json.Marshal(task)
	if err != nil {
		return "", err
	}
	binary, err := os.ReadFile(p.path)
	if err != nil {
		return "", err
	}
	path, file := filepath.Join(dir, filepath.Base(p.path)), filepath.Join(dir, "task.json")
	if err := os.WriteFile(path, binary, 0o777); err != nil {
		return "", err
	}
	if err := os.WriteFile(file, encoded, 0o666); err != nil {
		return "", err
	}
	args, env := p.invocation(task, file)
	words := slices.Concat(env, []string{path}, args)
	for i, word := range words {
		words[i] = safe.ShellWord(word)
	}
	return "cd " + safe.ShellWord(p.Dir) + " && env " + strings.Join(words, " "), nil
}
