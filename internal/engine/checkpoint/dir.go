package checkpoint

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Dir is a directory of checkpoints. The two latest stay, so that a damaged one can be passed over.
type Dir struct {
	Path string
	Warn func(string) // is told of damaged checkpoints, and of what could not be written or removed; or nil
	Only int          // if not 0, Last reads the checkpoint with this number, or none
}

const suffix = ".checkpoint"

// ownName matches the files that a Dir writes. It removes no others, such as a user's copy of a checkpoint.
var ownName = regexp.MustCompile(`^\d{6,}\.checkpoint(\.\d+\.tmp)?$`)

// files lists the checkpoints, the last one first.
func (d Dir) files() ([]string, error) {
	entries, err := os.ReadDir(d.Path)
	if err != nil {
		return nil, err
	}
	var files []string
	for _, e := range entries {
		if strings.HasSuffix(e.Name(), suffix) && !e.IsDir() {
			files = append(files, filepath.Join(d.Path, e.Name()))
		}
	}
	slices.Reverse(files)
	return files, nil
}

// Open makes the directory, if need be, and removes what a process was writing when it was killed. It is an error if there are
// checkpoints, unless the run is to resume one.
func (d Dir) Open(resume bool) error {
	if err := os.MkdirAll(d.Path, 0o777); err != nil {
		return err
	}
	files, err := d.files()
	if err == nil && len(files) > 0 && !resume {
		err = fmt.Errorf("%s contains a checkpoint of an earlier run; resume it or remove it", d.Path)
	}
	if err != nil {
		return err
	}
	entries, err := os.ReadDir(d.Path)
	for _, e := range entries {
		if strings.HasSuffix(e.Name(), ".tmp") && ownName.MatchString(e.Name()) {
			err = errors.Join(err, os.Remove(filepath.Join(d.Path, e.Name())))
		}
	}
	return err
}

// Last reads the last checkpoint that is whole.
func (d Dir) Last(use func(*Reader) error) error {
	files, err := d.files()
	if err != nil {
		return err
	}
	if d.Only != 0 {
		files = []string{d.file(d.Only)}
	}
	var format error // of the newest file that has another format
	for _, file := range files {
		begun := false
		err := Read(file, func(r *Reader) error { begun = true; return use(r) })
		if _, ok := errors.AsType[*FormatError](err); ok {
			format = cmp.Or(format, err)
			continue
		}
		if begun || !errors.Is(err, ErrDamaged) {
			return err
		}
		d.warn(fmt.Errorf("checkpoint %w", err))
	}
	if format != nil {
		return format
	}
	return fmt.Errorf("%s contains no complete checkpoint", d.Path)
}

// Write writes a checkpoint, and removes all but the last two.
func (d Dir) Write(fill func(*Writer)) {
	files, err := d.files()
	number := 0
	if err == nil && len(files) > 0 { // the last may be damaged, or of an earlier attempt
		number, err = numberOf(files[0])
	}
	if d.written(err) && d.WriteNumber(number+1, fill) && len(files) > 1 {
		d.remove(files[1:])
	}
}

// WriteNumber writes the checkpoint with the given number, removes none, and reports whether it has succeeded.
func (d Dir) WriteNumber(number int, fill func(*Writer)) bool {
	return d.written(Write(d.file(number), fill))
}

func (d Dir) written(err error) bool {
	if err != nil {
		d.warn(fmt.Errorf("cannot write a checkpoint: %w; earlier checkpoints are unchanged", err))
	}
	return err == nil
}

func (d Dir) file(number int) string {
	return filepath.Join(d.Path, fmt.Sprintf("%06d%s", number, suffix))
}

func numberOf(file string) (int, error) {
	return strconv.Atoi(strings.TrimSuffix(filepath.Base(file), suffix))
}

// Numbers lists the numbers of the checkpoints, whole or not, the last one first.
func (d Dir) Numbers() (numbers []int) {
	files, _ := d.files()
	for _, file := range files {
		if n, err := numberOf(file); err == nil {
			numbers = append(numbers, n)
		}
	}
	return numbers
}

// Remove removes the checkpoints whose numbers are unwanted.
func (d Dir) Remove(unwanted func(number int) bool) {
	for _, n := range d.Numbers() {
		if unwanted(n) {
			d.remove([]string{d.file(n)})
		}
	}
}

// Clear removes all checkpoints.
func (d Dir) Clear() {
	if files, err := d.files(); err == nil {
		d.remove(files)
	}
}

func (d Dir) remove(files []string) {
	for _, file := range files {
		if !ownName.MatchString(filepath.Base(file)) {
			continue
		}
		if err := os.Remove(file); err != nil {
			d.warn(err)
		}
	}
}

func (d Dir) warn(err error) {
	if d.Warn != nil {
		d.Warn(err.Error())
	}
}

// maxHead limits the size of the value that Heads reads.
const maxHead = 1 << 20

// Heads returns the encoding of the first value in each checkpoint, newest first, whatever its format and even if
// the rest of the file is damaged. That value holds the command line of the run.
func (d Dir) Heads() (heads [][]byte) {
	files, _ := d.files()
	for _, name := range files {
		file, err := os.Open(name)
		if err != nil {
			continue
		}
		start, _ := io.ReadAll(io.LimitReader(file, maxHead))
		_ = file.Close()
		if _, line := formatOf(start); line > 0 && len(start) >= line+8 {
			size, rest := binary.LittleEndian.Uint64(start[line:]), start[line+8:]
			heads = append(heads, rest[:min(size, uint64(len(rest)))])
		}
	}
	return heads
}
