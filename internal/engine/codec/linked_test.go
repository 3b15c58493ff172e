package codec

import (
	"errors"
	"fmt"
	"io"
	"reflect"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"unsafe"
)

var errWrapped = fmt.Errorf("wrapped: %w", io.EOF)

func twins() (first, second any) {
	{
		type twin struct{ N int }
		first = twin{1}
	}
	type twin struct{ N int }
	return first, twin{1}
}

type holder struct {
	Errors [2]error
	Values [2]any
	Count  int
	At     *int
}

func holderLayout(t *testing.T) *Layout {
	t.Helper()
	l, err := Of(reflect.TypeFor[holder](), nil)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

// Each build either copies a value faithfully, or refuses it and names the build that can.
func TestWhatNeedsTheRuntime(t *testing.T) {
	first, second := twins()
	type pair = [2]error
	for name, c := range map[string]struct {
		state    holder
		portable bool
		faithful func(c holder) bool
	}{
		"errors.New": {holder{Errors: pair{io.EOF}}, true, func(c holder) bool { return c.Errors[0] == io.EOF }},
		"interface":  {holder{Values: [2]any{first}}, true, func(c holder) bool { return c.Values[0] == first }},
		"package-level error": {holder{Errors: pair{errWrapped}}, false,
			func(c holder) bool { return c.Errors[0] == errWrapped }},
		"new error": {holder{Errors: pair{fmt.Errorf("new: %w", io.EOF)}}, false,
			func(c holder) bool { return errors.Is(c.Errors[0], io.EOF) }},
		"errors with one text": {holder{Errors: pair{io.EOF, errors.New("EOF")}}, false,
			func(c holder) bool { return c.Errors[0] == io.EOF && c.Errors[1] != io.EOF && c.Errors[1] != nil }},
		"types with one name": {holder{Values: [2]any{first, second}}, false,
			func(c holder) bool { return c.Values == [2]any{first, second} }},
	} {
		l, copied := holderLayout(t), new(holder)
		err := func() (err error) {
			defer catch(&err)
			l.NewScratch().Copy(unsafe.Pointer(copied), unsafe.Pointer(&c.state))
			return nil
		}()
		if linked() || c.portable {
			if err != nil || !c.faithful(*copied) {
				t.Errorf("%s: copy %+v, error %v", name, copied, err)
			}
		} else if err == nil || !strings.Contains(err.Error(), linkedRemedy) {
			t.Errorf("%s: error %v, expected a refusal", name, err)
		}
	}
	if err := holderLayout(t).Confined(); (err == nil) != linked() {
		t.Errorf("Confined of a graph type: %v", err)
	}
	if flat, _ := Of(reflect.TypeFor[[]string](), nil); flat.Confined() != nil {
		t.Errorf("Confined of a flat type: %v", flat.Confined())
	}
}

func TestStranded(t *testing.T) {
	l, original := holderLayout(t), new(holder)
	if what := l.Stranded(unsafe.Pointer(original)); what != "" {
		t.Errorf("without a pointer: %s", what)
	}
	original.At = &original.Count
	yielded := *original
	if what := l.Stranded(unsafe.Pointer(&yielded)); !strings.Contains(what, "own field holder.Count") {
		t.Errorf("with a pointer into the original: %q", what)
	}
	yielded.At = new(int)
	if what := l.Stranded(unsafe.Pointer(&yielded)); linked() && what != "" {
		t.Errorf("with a pointer to another object: %s", what)
	}
}

// Every release of Go so far answers the questions of linked.go. If a later one does not, only some states are refused.
func TestTheRuntimeAnswers(t *testing.T) {
	info, _ := debug.ReadBuildInfo()
	isPure := func(s debug.BuildSetting) bool { return s.Key == "-tags" && strings.Contains(s.Value, "purego") }
	if want := !slices.ContainsFunc(info.Settings, isPure); linked() != want {
		t.Errorf("linked() = %t with %s", linked(), info.GoVersion)
	}
}
