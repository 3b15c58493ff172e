package syntax

import (
	"errors"
	"reflect"

	"github.com/mcheck/mcheck/internal/base/source"
)

// Origin maps a position in a generated file to the text from which it was generated.
type Origin func(source.Pos) source.Pos

// ParseGenerated is like Parse, but the positions in its result and its errors are their origins.
func ParseGenerated(file *source.File, origin Origin) (*Module, error) {
	m, err := parse(file, origin)
	if located, ok := errors.AsType[*source.Error](err); ok {
		located.Pos = origin(located.Pos)
	}
	if err != nil {
		return nil, err
	}
	var visit func(v reflect.Value)
	visit = func(v reflect.Value) {
		switch v.Kind() {
		case reflect.Pointer:
			visit(v.Elem())
		case reflect.Slice:
			for k := range v.Len() {
				visit(v.Index(k))
			}
		case reflect.Struct:
			if at, ok := v.Addr().Interface().(*source.Pos); !ok {
				for k := range v.NumField() {
					visit(v.Field(k))
				}
			} else if at.File == file {
				*at = origin(*at)
			}
		}
	}
	visit(reflect.ValueOf(m))
	m.End = origin(source.Pos{File: file, Start: m.End, End: m.End}).Start
	return m, nil
}

// lineColumn returns what a message says about a position.
func (p *parser) lineColumn(at source.Pos) (line, column int) {
	if p.origin != nil {
		at = p.origin(at)
	}
	return at.LineColumn()
}
