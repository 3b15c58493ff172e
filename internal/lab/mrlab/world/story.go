package world

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/mcheck/mcheck/internal/lab/mrlab"
)

// An event is something that a process has done. Events are known by their index, and 0 is none.
type event struct {
	at      time.Duration
	by      *process
	text    string
	stack   []uintptr
	attempt *attempt
	answer  int // the last reply that its process had received

	method         string // of a call
	request, reply int    // the other half of a call
}

func (p *process) record(format string, args ...any) int {
	w := p.w
	e := event{at: time.Since(w.begin), by: p, attempt: p.attempt, answer: p.answer, text: fmt.Sprintf(format, args...)}
	if w.telling {
		e.stack = make([]uintptr, 32)
		e.stack = e.stack[:runtime.Callers(2, e.stack)]
	}
	w.events = append(w.events, e)
	return len(w.events) - 1
}

// placeAt gives an event the first line of a method as its site.
func (w *world) placeAt(event int, receiver reflect.Type, name string) {
	if w.telling && receiver != nil {
		if method, ok := receiver.MethodByName(name); ok {
			w.events[event].stack = []uintptr{method.Func.Pointer() + 1}
		}
	}
}

// site returns the places of an event in the lab's source.
func (w *world) site(e event) string {
	var places []string
	frames := runtime.CallersFrames(e.stack)
	for more := len(e.stack) > 0; more; {
		var f runtime.Frame
		f, more = frames.Next()
		name, inside := strings.CutPrefix(f.File, w.lab.Root+"/")
		wrapper := e.method != "" && strings.HasSuffix(f.Function, ".call") // the course provides it
		if inside && !wrapper && !strings.HasPrefix(name, "mcheck/") && !strings.HasPrefix(path.Base(name), "mcheck_") {
			places = append(places, fmt.Sprintf("%s:%d", name, f.Line))
		}
	}
	return strings.Join(places, "\n")
}

// show formats a message for a story.
func (w *world) show(message any) string {
	if !w.telling {
		return ""
	}
	text := []rune(format(reflect.ValueOf(message), 4))
	if len(text) == 0 || text[0] != '{' {
		text = []rune("{" + string(text) + "}")
	}
	if len(text) > 120 {
		text = append(text[:116], []rune("...}")...)
	}
	return string(text)
}

// format leaves out what is empty, apart from numbers. It must not change the run, so it iterates over no map and calls
// String only for numbers.
func format(v reflect.Value, depth int) string {
	var parts []string
	switch kind := v.Kind(); {
	case !v.IsValid() || v.Type() == reflect.TypeFor[time.Time]():
		return ""
	case v.CanInt() || v.CanUint() || v.CanFloat():
		return fmt.Sprint(v.Interface())
	case v.IsZero() || depth == 0:
		return ""
	case kind == reflect.Pointer || kind == reflect.Interface:
		return format(v.Elem(), depth-1)
	case kind == reflect.String:
		return fmt.Sprintf("%.40q", v.String())
	case kind == reflect.Struct:
		for i := range v.NumField() {
			if field := v.Type().Field(i); field.IsExported() {
				if text := format(v.Field(i), depth-1); text != "" {
					parts = append(parts, field.Name+": "+text)
				}
			}
		}
		return "{" + strings.Join(parts, ", ") + "}"
	case kind == reflect.Slice && v.Len() == 1:
		return "[" + cmp.Or(format(v.Index(0), depth-1), "1 item") + "]"
	case kind == reflect.Slice || kind == reflect.Array || kind == reflect.Map:
		return fmt.Sprintf("[%d items]", v.Len())
	case kind == reflect.Bool:
		return "true"
	}
	return ""
}

// tell fills in the story: the events of the finding and the faults, each with the call that led to its task.
func (w *world) tell(r *mrlab.Report) {
	shown := map[int]bool{0: true}
	var show func(events ...int)
	show = func(events ...int) {
		for _, i := range events {
			if e := w.events[i]; !shown[i] {
				shown[i], shown[e.request], shown[e.reply] = true, true, true
				if e.attempt != nil && e.by.slot > 0 {
					show(e.attempt.assigned)
				}
			}
		}
	}
	blamed := slices.Concat(w.finding.blamed, w.finding.guess.blamed)
	show(slices.Concat(blamed, w.finding.shown, w.finding.guess.shown)...)
	for _, s := range w.faults {
		show(s.event, s.attempt.reported)
		if uses := w.uses[s.attempt.task]; len(uses) > 0 { // who else has had the task
			for _, u := range uses[:min(len(uses), 3)] {
				show(u.event, u.attempt.reported)
			}
		}
	}
	position := map[int]int{}
	awaited := map[*process]int{} // the reply that the next step of a process receives
	for _, i := range slices.Sorted(maps.Keys(shown))[1:] {
		e := w.events[i]
		step := w.step(i)
		if reply := awaited[e.by]; e.request != 0 {
			call := w.events[e.request]
			step.Message, step.From, awaited[call.by] = call.method, position[e.request], i
		} else if reply != 0 && reply == e.answer {
			step.Message, step.From, awaited[e.by] = "reply", position[reply], 0
		}
		position[i], r.Story = len(r.Story), append(r.Story, step)
	}
	for _, i := range blamed {
		if i != 0 {
			r.Blamed = append(r.Blamed, w.step(i))
		}
	}
	r.Omitted, r.Dump = len(w.events)-len(shown), w.dump
	r.Holders = w.holders
}

func (w *world) step(i int) mrlab.Step {
	e := w.events[i]
	return mrlab.Step{At: e.at, Process: e.by.name, Text: e.text, Site: w.site(e)}
}
