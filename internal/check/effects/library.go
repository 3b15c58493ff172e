package effects

import (
	"go/ast"
	"go/types"
	"regexp"
	"slices"
	"strings"
)

// This file describes the functions of the standard library and of mcheck, whose bodies are not analysed.

var (
	// mutator matches the functions and methods of the standard library and of mcheck that change their first argument.
	mutator = regexp.MustCompile(`^(Add|Remove|Set|Send|Append|Tail|Truncate|Drop|Store|Swap|CompareAndSwap|Write.*|` +
		`Fprint.*|Push.*|Pop|Insert.*|Sort.*|Slice|SliceStable|Ints|Strings|Reverse|Copy|Delete.*|Seed|Put.*)$`)
	// encoder matches the packages whose results depend on all parts of their arguments.
	encoder = regexp.MustCompile(`^(fmt$|io$|encoding/|crypto/|hash)`)
	// decoder matches those that write through their later arguments.
	decoder = regexp.MustCompile(`^(Unmarshal.*|Decode.*|[FS]scan.*|Read|As)$`)
	// filler matches those that write to a part of an array.
	filler = regexp.MustCompile(`^(Sum|Append.+|Encode|FillBytes)$`)
	// wrapper matches those that return a writer to their first argument.
	wrapper = regexp.MustCompile(`\.New(Encoder|Writer.*|(Text|JSON)Handler)$|^log(/slog)?\.New$`)
	// reader matches those that are known not to change their arguments.
	reader = regexp.MustCompile(`^(time|fmt|errors|context|` + module + `/[a-z/]+)\.`)
	// output matches those whose results do not tell what was printed.
	output = regexp.MustCompile(`^(log|log/slog|os|io|testing)\.|^bufio\.(Write|Flush)|^errors\.New|` +
		`^fmt\.(Print|Fprint)|^encoding/(json|gob|xml)\.Encode`)
)

var processIDs = []string{"Getpid", "Getppid"}

// effectOf returns the effect of calling a function of the standard library, if it has one.
func effectOf(o *types.Func) (k kind, ok bool) {
	name := o.Name()
	if receiver := o.Signature().Recv(); receiver != nil {
		if from(o) == "hash/maphash" {
			return random, strings.HasPrefix(name, "Sum")
		}
		return goroutine, from(o) == "sync" && name == "Go"
	}
	switch from(o) {
	case "time", "context":
		if name == "AfterFunc" {
			return timer, true
		}
		return clock, strings.HasPrefix(name, "WithTimeout") || strings.HasPrefix(name, "WithDeadline") ||
			slices.Contains([]string{"Now", "Since", "Until", "After", "Tick", "NewTimer", "NewTicker"}, name)
	case "math/rand", "math/rand/v2", "crypto/rand":
		return random, !strings.HasPrefix(name, "New") && name != "Seed"
	case "os":
		return random, slices.Contains(processIDs, name)
	case "hash/maphash":
		return random, name == "MakeSeed"
	}
	return random, strings.HasPrefix(from(o), "crypto/") && strings.HasPrefix(name, "GenerateKey")
}

// opaque calls a function whose body is not analysed. Its result depends on its arguments, and it calls those that are
// functions.
func (f *frame) opaque(o *types.Func, c *site) value {
	all := value(nil).join(c.args...)
	v := all.rearranged()
	if all.has(isFunction) || o.Name() == "As" || o.Name() == "Is" { // which may read only some fields
		v = all.data()
	} else if encoder.MatchString(from(o)) {
		v = v.effects().join(all.data().edit(func(m *mark) bool { return m.kind < clock }))
	}
	v = v.join(f.draw(o, c), f.formatted(o, c))
	v = v.join(f.callBack(o, c, v))
	switch name := from(o) + "." + o.Name(); {
	case name == "sync.Unlock" || name == "sync.RUnlock":
		f.signals = f.signals.join(f.control.doubted(true))
	case slices.Contains([]string{"context.Err", "context.Done", "context.Cause", "sync.TryLock", "sync.TryRLock"}, name):
		v = v.join(f.signals)
	}
	if from(o) == "context" { // which keeps its values apart
		v = v.doubted(true)
	}
	// A deadline may be generous, and hashes may only be compared with each other.
	doubt := f.doubt || from(o) == "context" || strings.HasPrefix(o.Name(), "Sum")
	effect := mark{call: o.Name(), pos: c.pos, doubt: doubt}
	if o.Pkg() != nil {
		effect.call = strings.Replace(o.Pkg().Name()+"."+o.Name(), "sync.", "WaitGroup.", 1)
	}
	var ok bool
	if effect.kind, ok = effectOf(o); ok && effect.kind >= timer {
		f.later(effect, func() { f.apply(c.args[len(c.args)-1], &site{pos: c.pos}) })
		effect.kind = clock // Stop tells whether the timer has fired
		return value{effect}
	} else if ok {
		v = v.join(value{effect})
	}
	if from(o) == "sync" && strings.HasPrefix(o.Name(), "Once") { // it returns a function with the same results
		return all.doubted(true)
	}
	shared := all.edit(func(m *mark) bool { return m.kind == isState })
	for _, arg := range c.args {
		if arg.has(isFunction) {
			yield := new(frame)
			params := slices.Repeat([]value{v.join(shared)}, 3)
			if arg.iterates() {
				params[0] = value{{kind: isYield, env: yield}}
			}
			v = v.join(value(nil).join(f.apply(arg, &site{pos: c.pos, args: params})...).data(), yield.yielded.data())
		}
	}
	f.mutate(o, c, v)
	if !f.contained(o, c) {
		f.escape(v)
	}
	switch results := o.Signature().Results(); {
	case wrapper.MatchString(from(o)+"."+o.Name()) && len(c.exprs) > 0 && from(f.object(c.exprs[0])) != "os":
		return v.join(f.writer(effect, c))
	case o.Name() == "Errorf":
		return f.wrapped(c)
	case !ok && output.MatchString(from(o)+"."+o.Name()):
		return nil
	case results.Len() > 0 && o.Signature().Recv() != nil && !strings.HasPrefix(from(o), "math/"):
		return v.join(shared) // a method such as At returns a part of its receiver
	case from(o) == "maps" && o.Name() != "Clone" || from(o) == "slices" && (o.Name() == "All" || o.Name() == "Values"):
		return v.join(shared)
	}
	return v
}

// timestamps lists the names that make a logger write the time.
var timestamps = []string{"Ldate", "Ltime", "Lmicroseconds", "LstdFlags", "NewTextHandler", "NewJSONHandler"}

// writer returns the marks of a writer that a call makes for its first argument. A logger may add the time.
func (f *frame) writer(call mark, c *site) value {
	stamps := slices.ContainsFunc(timestamps, func(name string) bool {
		return strings.HasSuffix(call.call, name) || strings.Contains(types.ExprString(c.exprs[len(c.exprs)-1]), name)
	})
	if stamps {
		call.kind, call.doubt = clock, true
		f.write(c.exprs[0], value{call})
	}
	inner := c.args[0].edit(func(m *mark) bool { return m.kind == isWriter })
	return inner.join(value{{kind: isWriter, env: f, target: c.exprs[0]}})
}

// wrapped returns the marks of the errors among the arguments of a call, which its result may wrap.
func (f *frame) wrapped(c *site) (v value) {
	for k, e := range c.exprs {
		if e != nil && k < len(c.args) && len(f.methodsOf(f.info.TypeOf(e), "Error")) > 0 {
			v = v.join(c.args[k].data())
		}
	}
	return v
}

func isError(t types.Type) bool { return t == types.Universe.Lookup("error").Type() }

// formatted returns what the methods give that packages fmt and encoding call on their arguments, or on parts of them.
func (f *frame) formatted(o *types.Func, c *site) (v value) {
	names := []string{"String", "Error"}
	if strings.HasPrefix(from(o), "encoding/") {
		names = []string{"MarshalJSON", "MarshalText", "MarshalBinary", "GobEncode"}
	} else if from(o) != "fmt" {
		return nil
	}
	seen := map[types.Type]bool{}
	var visit func(t types.Type, receiver value)
	visit = func(t types.Type, receiver value) {
		if t == nil || seen[t] {
			return
		}
		seen[t] = true
		for _, m := range f.methodsOf(t, names...) {
			if fn := f.funcs[m]; fn != nil {
				v = v.join(f.descend(fn, nil, &site{pos: c.pos, args: []value{receiver}})...)
			}
		}
		switch t := t.Underlying().(type) {
		case interface{ Elem() types.Type }:
			visit(t.Elem(), receiver)
		case *types.Struct:
			for field := range t.Fields() {
				if field.Exported() {
					visit(field.Type(), receiver)
				}
			}
		}
	}
	for k, e := range c.exprs[:min(len(c.exprs), len(c.args))] {
		visit(f.info.TypeOf(e), c.args[k].data())
	}
	return v.data()
}

// iterates reports whether v is a function literal that takes a function, as an iterator does.
func (v value) iterates() bool {
	return slices.ContainsFunc(v, func(m mark) bool {
		if m.fn == nil || m.fn.sig.Params().Len() != 1 {
			return false
		}
		_, ok := m.fn.sig.Params().At(0).Type().Underlying().(*types.Signature)
		return ok
	})
}

// draw returns the marks of a call that makes or uses a generator of math/rand. A generator that outlives the step
// gives other numbers each time that the step runs, whatever its seed.
func (f *frame) draw(o *types.Func, c *site) value {
	receiver := o.Signature().Recv()
	switch {
	case !strings.HasPrefix(from(o), "math/rand"):
	case receiver == nil && strings.HasPrefix(o.Name(), "New"):
		return value{{kind: isGenerator}}
	case o.Name() == "Seed":
		f.reseeded = f.reseeded || f.fn != nil && receiver != nil
	case receiver != nil && len(c.args) > 0 && !c.args[0].has(isGenerator) && !c.args[0].has(isState) && !f.reseeded &&
		f.fn != nil:
		doubt := f.doubt || len(c.args[0].effects()) == 0
		return value{{kind: random, call: "Rand." + o.Name() + " of a shared generator", pos: c.pos, doubt: doubt}}
	}
	return nil
}

// mutate writes v to the arguments that a function without a body changes.
func (f *frame) mutate(o *types.Func, c *site, v value) {
	v = v.rearranged()
	for k, e := range c.exprs {
		if e == nil || k >= len(c.args) {
			continue
		}
		_, buffer := f.under(e).(*types.Slice)
		_, sliced := ast.Unparen(e).(*ast.SliceExpr)
		address, _ := ast.Unparen(e).(*ast.UnaryExpr)
		switch {
		case k == 0 && c.args[0].has(isWriter):
			for _, m := range c.args[0] {
				if m.kind == isWriter {
					m.env.write(m.target, v)
				}
			}
		case k > 0 && from(o) == "reflect" && strings.HasPrefix(o.Name(), "Set"): // what it writes to is not followed
			f.sink(c.args[k].doubted(true), "")
		case buffer && strings.HasPrefix(o.Name(), "Read"), o.Name() == "Need", sliced && filler.MatchString(o.Name()),
			k > 0 && decoder.MatchString(o.Name()) && (f.refers(e) || address != nil):
			f.write(e, v)
		case k == 0 && from(o) != "time" && mutator.MatchString(o.Name()), k == 1 && strings.HasPrefix(o.Name(), "Put"):
			switch {
			case from(o) != "io" && output.MatchString(from(o)+"."), f.console(e):
			case c.args[k].has(isState):
				f.change(v)
			default:
				f.write(e, v)
			}
		case !reader.MatchString(from(o)+"."+o.Name()) && !output.MatchString(from(o)+"."+o.Name()):
			f.mayWrite(c, k, k == 0 && o.Signature().Recv() != nil)
		}
	}
}

// mayWrite treats an argument of unknown code as changed by the effects in the others, if it is the receiver or an
// address. That is not certain, so it leads at most to a warning.
func (f *frame) mayWrite(c *site, k int, receiver bool) {
	e := c.exprs[k]
	if _, address := ast.Unparen(e).(*ast.UnaryExpr); !address && !receiver {
		return
	}
	others := value(nil).join(slices.Concat(c.args[:k], c.args[k+1:])...)
	if v := others.effects().doubted(true); len(v) > 0 {
		f.write(e, v)
	}
}
