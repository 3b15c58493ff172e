package shard

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"
)

func TestEveryUnitHasOneShard(t *testing.T) {
	for total := range 20 {
		for count := 1; count <= 20; count++ {
			var shards [][]int
			for index := 1; index <= count; index++ {
				p := Part{index, count}
				units := slices.Collect(p.Units(total))
				if shards = append(shards, units); len(units) != p.Size(total) {
					t.Errorf("%v of %d has the units %v, but the size %d", p, total, units, p.Size(total))
				}
			}
			var want []int
			for unit := range total {
				want = append(want, unit)
			}
			if got := Interleave(shards); !slices.Equal(got, want) {
				t.Errorf("%d units in %d shards: got %v", total, count, got)
			}
		}
	}
	if got := Interleave([][]int{{0, 2, 4}, {1}}); !slices.Equal(got, []int{0, 1, 2}) {
		t.Errorf("a shard that ended early: got %v", got)
	}
}

func TestParse(t *testing.T) {
	for _, c := range []struct{ text, env, want string }{ // want is empty for an error
		{"2/16", "", "2/16"},
		{"0/3", "", ""}, {"4/3", "", ""}, {"1", "", ""}, {"1/100001", "", ""}, {"-1/-1", "", ""}, {"auto", "", ""},
		{"auto", "ID=0 MIN=0 MAX=15 COUNT=16", "1/16"},
		{"auto", "ID=16 MIN=1 MAX=16 COUNT=16", "16/16"},
		{"auto", "ID=15 MIN=5 MAX=25 COUNT=3 STEP=1", "2/3"},
		{"auto", "ID=7 MIN=7 MAX=7 COUNT=1", "1/1"},
		{"auto", "ID=2 MIN=1 MAX=7 COUNT=3", ""},
		{"auto", "ID=1 MIN=1 MAX=4 COUNT=3", ""},
		{"auto", "ID=1", ""},
		{"auto", "ID=7 MIN=3 MAX=7 COUNT=2 MCHECK_SHARDS=16", "7/16"},
		{"auto", "ID=0 MIN=0 MAX=15 COUNT=16 MCHECK_SHARDS=16", ""},
		{"auto", "JOB_COMPLETION_INDEX=0 MCHECK_SHARDS=4", "1/4"},
		{"auto", "JOB_COMPLETION_INDEX=4 MCHECK_SHARDS=4", ""},
		{"auto", "JOB_COMPLETION_INDEX=x MCHECK_SHARDS=4", ""},
		{"auto", "JOB_COMPLETION_INDEX=0", ""},
	} {
		env := map[string]string{}
		for pair := range strings.FieldsSeq(c.env) {
			name, value, _ := strings.Cut(pair, "=")
			env[name], env["SLURM_ARRAY_TASK_"+name] = value, value
		}
		p, err := Parse(c.text, func(name string) string { return env[name] })
		if (err != nil) != (c.want == "") || err == nil && p.String() != c.want {
			t.Errorf("%s with %q: got %v, %v; expected %q", c.text, c.env, p, err, c.want)
		}
	}
}

func TestRanges(t *testing.T) {
	if got := Ranges([]int{1, 2, 3, 7, 9, 10}); got != "1-3,7,9-10" {
		t.Errorf("got %s", got)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func example(index, count int) *File {
	job := Job{Build: "ours", Command: []string{"sweep", "m"}, Inputs: "same"}
	return &File{Part: Part{index, count}, Job: job, Data: json.RawMessage(`{"runs":12}`)}
}

func TestCollect(t *testing.T) {
	dir := t.TempDir()
	changes := map[int]func(*File){
		1: func(f *File) { f.Command = []string{"sweep", "other"} },
		3: func(f *File) { f.Build = "theirs" },
		4: func(f *File) { f.Inputs = "edited" },
		5: func(f *File) { f.Found = true },
	}
	for index := 1; index <= 12; index++ {
		f := example(index, 12)
		if change := changes[index]; change != nil {
			change(f)
		}
		_, _, err := f.Write(dir)
		must(t, err)
	}
	_, _, err := example(1, 2).Write(dir)
	must(t, err)
	path := func(index int) string { return filepath.Join(dir, Part{index, 12}.Name()) }
	edit := func(index int, old, replacement string) {
		data, err := os.ReadFile(path(index))
		must(t, err)
		must(t, os.WriteFile(path(index), bytes.Replace(data, []byte(old), []byte(replacement), 1), 0o666))
	}
	edit(6, `"runs":12`, `"runs":13`)
	edit(7, "shard 1", "shard 2")
	must(t, os.Truncate(path(8), 100))
	must(t, os.Rename(path(9), path(10)))
	must(t, os.WriteFile(filepath.Join(dir, ".tmp-killed"), []byte("{"), 0o666))

	s, err := Collect(dir, "ours")
	must(t, err)
	s.Reject(OtherInputs, func(f *File) bool { return f.Inputs != "same" })
	want := map[Cause][]int{
		OtherCommand: {1}, OtherBuild: {3}, OtherInputs: {4}, Damaged: {6, 8, 10}, NewerFormat: {7}, Missing: {9},
	}
	if !reflect.DeepEqual(s.Problems, want) || s.Complete() || Ranges(s.Rerun()) != "1,3-4,6-10" ||
		!slices.Equal(s.Found(), []int{5}) || !slices.Equal(s.Strays, []string{"shard-1-of-2.json"}) {
		t.Errorf("got %+v", s)
	}
}

func TestConcurrentWritersLeaveAWholeFile(t *testing.T) {
	dir := t.TempDir()
	var writers sync.WaitGroup
	for range 4 {
		writers.Go(func() {
			_, _, err := example(1, 1).Write(dir)
			if s, err2 := Collect(dir, "ours"); err != nil || err2 != nil || !s.Complete() {
				t.Errorf("got %+v, %v, %v", s, err, err2)
			}
		})
	}
	writers.Wait()
	if entries, err := os.ReadDir(dir); err != nil || len(entries) != 1 {
		t.Errorf("the directory holds %v, %v", entries, err)
	}
}
