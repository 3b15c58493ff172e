package library

import (
	"bytes"
	"encoding/json"
	"strconv"

	"github.com/mcheck/mcheck/internal/tla/value"
)

var jsonOperators = map[string]*Operator{
	"JsonDeserialize":   {Reads: true, F: jsonDeserialize},
	"ndJsonDeserialize": {Reads: true, F: ndJSONDeserialize},
	"ToJson":            toJSON(writeJSON),
	"ToJsonArray": toJSON(func(out *bytes.Buffer, v val) {
		if v.Kind() != value.KindSet && v.Kind() != value.KindFunc {
			value.Fail("ToJsonArray expects a set or a sequence, found %v", v)
		}
		writeJSON(out, v)
	}),
	"ToJsonObject": toJSON(writeObject),
}

func toJSON(write func(*bytes.Buffer, val)) *Operator {
	return &Operator{F: func(env *Env, args []val, _ []Op) val {
		var out bytes.Buffer
		write(&out, args[0].Norm())
		return env.Names.String(out.String())
	}}
}

func writeJSON(out *bytes.Buffer, v val) {
	switch v.Kind() {
	case value.KindBool:
		out.WriteString(strconv.FormatBool(v.Bool()))
	case value.KindInt:
		out.WriteString(v.String())
	case value.KindString, value.KindModel:
		writeString(out, v.Text())
	case value.KindSet:
		writeArray(out, v.Elems())
	default:
		if v.IsSeq() {
			writeArray(out, v.Seq())
		} else {
			writeObject(out, v)
		}
	}
}

func writeString(out *bytes.Buffer, s string) {
	e := json.NewEncoder(out)
	e.SetEscapeHTML(false)
	_ = e.Encode(s)             // Encoding a string into a buffer cannot fail.
	out.Truncate(out.Len() - 1) // the newline
}

func writeArray(out *bytes.Buffer, items []val) {
	out.WriteByte('[')
	for i, x := range items {
		if i > 0 {
			out.WriteByte(',')
		}
		writeJSON(out, x)
	}
	out.WriteByte(']')
}

// writeObject writes a function. As in TLC, the keys of a sequence count from 0.
func writeObject(out *bytes.Buffer, f val) {
	out.WriteByte('{')
	for i, x := range f.Vals() {
		if i > 0 {
			out.WriteByte(',')
		}
		switch key := f.KeyAt(i); {
		case f.IsSeq():
			writeString(out, strconv.Itoa(i))
		case isString(key):
			writeString(out, key.Text())
		default:
			writeString(out, key.String())
		}
		out.WriteByte(':')
		writeJSON(out, x)
	}
	out.WriteByte('}')
}
