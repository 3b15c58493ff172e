package shard

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
)

// A Cause says why a shard must be run again.
type Cause string

// The causes.
const (
	Missing      Cause = "missing"
	Unfinished   Cause = "unfinished"
	Failed       Cause = "failed"
	Unreadable   Cause = "unreadable"
	Damaged      Cause = "damaged"
	NewerFormat  Cause = "newer-format"
	OtherBuild   Cause = "other-build"
	OtherCommand Cause = "other-command"
	OtherInputs  Cause = "other-inputs"
)

// Causes lists all causes.
var Causes = []Cause{
	Missing, Unfinished, Failed, Unreadable, Damaged, NewerFormat, OtherBuild, OtherCommand, OtherInputs,
}

// A Set is the contents of a directory of shards.
type Set struct {
	Job      Job             // that most files belong to; zero if no file is intact
	Count    int             // of its shards; 0 if the directory has no shard file
	Files    []*File         // the usable ones, in the order of their indexes
	Problems map[Cause][]int // the indexes of all other shards, ascending
	Strays   []string        // the files of arrays with another number of shards
	Error    string          // of the first shard that was rejected as Failed
}

// Collect reads the shard files in dir for the executable with the given hash. It ignores files with other names. It
// does not compare Inputs: only the command knows which are current, and those may be the minority.
func Collect(dir, build string) (*Set, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	var parts []Part
	var names []string
	files, causes := map[Part]*File{}, map[Part]Cause{}
	for _, entry := range entries { // sorted, so a result precedes its marker
		p, ok := partNamed(entry.Name())
		if !ok {
			continue
		}
		parts, names = append(parts, p), append(names, entry.Name())
		switch f, cause := read(filepath.Join(dir, entry.Name()), p); {
		case entry.Name() == p.Name():
			files[p], causes[p] = f, cause
		case f == nil: // the shard has just finished, and removed its marker
		case files[p] == nil:
			files[p], causes[p] = f, cmp.Or(causes[p], Missing)
		case !files[p].sameRun(f.Job):
			files[p], causes[p] = f, Unfinished
		}
	}
	var intact []*File
	for _, p := range slices.Compact(slices.Clone(parts)) {
		if files[p] != nil {
			intact = append(intact, files[p])
		}
	}
	s := &Set{Problems: map[Cause][]int{}}
	if f := majority(intact, build); f != nil {
		s.Job, s.Count = f.Job, f.Count
	} else if len(parts) > 0 {
		s.Count = parts[0].Count
	}
	for index := 1; index <= s.Count; index++ {
		p := Part{index, s.Count}
		if cause := cmp.Or(causes[p], s.mismatch(files[p], build)); cause != "" {
			s.Problems[cause] = append(s.Problems[cause], index)
		} else {
			s.Files = append(s.Files, files[p])
		}
	}
	for i, p := range parts {
		if p.Count != s.Count {
			s.Strays = append(s.Strays, names[i])
		}
	}
	return s, nil
}

// majority returns a file of the array that has the most files, preferring those of the given build.
func majority(files []*File, build string) (best *File) {
	votes, most := map[string]int{}, 0
	for _, f := range files {
		key := fmt.Sprintf("%d %q %q %q", f.Count, f.Build, f.Command, f.Arguments)
		votes[key]++
		score := votes[key]
		if f.Build == build {
			score += MaxCount
		}
		if score > most {
			best, most = f, score
		}
	}
	return best
}

// mismatch says why f, which may be nil, is not a shard of the set's job.
func (s *Set) mismatch(f *File, build string) Cause {
	switch {
	case f == nil:
		return Missing
	case f.Build != build:
		return OtherBuild
	case !f.SameCommand(s.Job):
		return OtherCommand
	}
	return ""
}

// SameCommand reports whether two jobs have the same command line.
func (j Job) SameCommand(other Job) bool {
	return slices.Equal(j.Command, other.Command) && slices.Equal(j.Arguments, other.Arguments)
}

func (j Job) sameRun(other Job) bool { return j.Build == other.Build && j.SameCommand(other) }

// Reject marks the usable files that match as unusable.
func (s *Set) Reject(cause Cause, match func(*File) bool) {
	s.Files = slices.DeleteFunc(s.Files, func(f *File) bool {
		rejected := match(f)
		if rejected {
			s.Problems[cause] = append(s.Problems[cause], f.Index)
			s.Error = cmp.Or(s.Error, f.Error)
		}
		return rejected
	})
	slices.Sort(s.Problems[cause])
}

// ErrRejected ends a merge that has rejected files of its Set.
var ErrRejected = errors.New("some shards must be run again")

// require is like Reject, and returns ErrRejected unless the set is still complete.
func (s *Set) require(cause Cause, match func(*File) bool) error {
	s.Reject(cause, match)
	if !s.Complete() {
		return ErrRejected
	}
	return nil
}

// RequireInputs rejects the shards that have read other files than those with this hash.
func (s *Set) RequireInputs(hash string) error {
	return s.require(OtherInputs, func(f *File) bool {
		return f.Inputs != hash && (f.Inputs != "" || f.Error == "") // a shard may fail before it knows them
	})
}

// Read returns the data of each shard, in order, and rejects those that have failed or are damaged. valid may be nil.
func Read[T any](s *Set, valid func(Part, T) bool) ([]T, error) {
	s.Reject(Failed, func(f *File) bool { return f.Error != "" }) // the merge has come this far without their error
	all := make([]T, s.Count)
	return all, s.require(Damaged, func(f *File) bool {
		data := &all[f.Index-1]
		return json.Unmarshal(f.Data, data) != nil || valid != nil && !valid(f.Part, *data)
	})
}

// Complete reports whether the directory holds every shard of one job, and no other shard.
func (s *Set) Complete() bool { return s.Count > 0 && len(s.Files) == s.Count && len(s.Strays) == 0 }

// Rerun returns the indexes of the shards that must be run again, ascending.
func (s *Set) Rerun() []int {
	all := slices.Concat(slices.Collect(maps.Values(s.Problems))...)
	slices.Sort(all)
	return all
}

// Found returns the indexes of the usable shards that have found a violation or an error.
func (s *Set) Found() (indexes []int) {
	for _, f := range s.Files {
		if f.Found {
			indexes = append(indexes, f.Index)
		}
	}
	return indexes
}
