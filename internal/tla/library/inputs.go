package library

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"math"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/tla/value"
)

// Inputs is all that a specification reads besides its modules and its configuration. Evidence stores it as JSON.
type Inputs struct {
	Seed  uint64 `json:"seed,omitempty"`
	Walks uint64 `json:"walks,omitempty"` // 0 unless the run is a simulation
	Depth int    `json:"depth,omitempty"`

	Files map[string]string `json:"files,omitempty"` // by the path that the specification gives
	Env   map[string]string `json:"env,omitempty"`

	// Read returns a file that is not in Files yet. It is nil once the specification is loaded.
	Read func(path string) (string, error) `json:"-"`
	// Failed has the error of each file that could not be read.
	Failed map[string]error `json:"-"`
}

func (in *Inputs) file(path string) string {
	text, known := in.Files[path]
	switch {
	case known:
	case in.Failed[path] != nil:
		value.Fail("cannot read %q: %s", path, in.Failed[path].Error())
	case in.Read == nil:
		unsupported("reading " + strconv.Quote(path) + " is not supported here: the path of a file must be a constant")
	default:
		if text, in.Failed[path] = in.Read(path); in.Failed[path] == nil {
			in.Files[path] = text
		}
		return in.file(path)
	}
	return text
}

func ioEnv(env *Env, _ []val, _ []Op) val {
	all := map[string]val{}
	for name, text := range env.run("IOEnv").Inputs.Env {
		all[name] = env.Names.String(text)
	}
	return env.record(all)
}

func jsonDeserialize(env *Env, args []val, _ []Op) val {
	path := text(args[0])
	v, err := env.parseJSON(env.run("JsonDeserialize").Inputs.file(path))
	if err != nil {
		value.Fail("%q is not valid input: %s", path, err.Error())
	}
	return v
}

func ndJSONDeserialize(env *Env, args []val, _ []Op) val {
	path := text(args[0])
	var all []val
	for n, line := range strings.Split(env.run("ndJsonDeserialize").Inputs.file(path), "\n") {
		if strings.TrimSpace(line) == "" {
			continue
		}
		v, err := env.parseJSON(line)
		if err != nil {
			value.Fail("line %d of %q is not valid input: %s", n+1, path, err.Error())
		}
		all = append(all, v)
	}
	return value.Tuple(all...)
}

func (env *Env) parseJSON(text string) (val, error) {
	var raw json.RawMessage // decoding it checks the syntax and limits the nesting
	if err := json.Unmarshal([]byte(text), &raw); err != nil {
		return val{}, err
	}
	d := json.NewDecoder(bytes.NewReader(raw))
	d.UseNumber()
	return env.decode(d)
}

// decode reads tokens, so that strings are made in the order of the file.
func (env *Env) decode(d *json.Decoder) (val, error) {
	token, err := d.Token()
	switch t := token.(type) {
	case bool:
		return value.Bool(t), nil
	case string:
		return env.Names.String(t), nil
	case json.Number:
		if n, err := t.Int64(); err == nil {
			return value.Int(n), nil
		}
		x, err := t.Float64()
		if err != nil || math.Abs(x) >= 1<<53 {
			return val{}, errors.New("the number " + t.String() + " is too large")
		}
		return value.Int(int64(x)), nil // TLC drops the fraction too
	case json.Delim:
		var items []val
		for d.More() {
			x, err := env.decode(d)
			if err != nil {
				return x, err
			}
			items = append(items, x)
		}
		if _, err := d.Token(); err != nil || t == '[' {
			return value.Tuple(items...), err
		}
		fields := map[string]val{}
		for k := 0; k < len(items); k += 2 {
			fields[items[k].Text()] = items[k+1]
		}
		return env.record(fields), nil
	}
	if err == nil || errors.Is(err, io.EOF) {
		err = errors.New("null has no value in TLA+")
	}
	return val{}, err
}
