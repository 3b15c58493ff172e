package history

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"sync"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

// Specification says what operations do, one at a time.
type Specification struct {
	Name, Doc string
	PerKey    bool // arguments are pairs of a key and a value: see PerKey
	model     *machine.Model
	initial   *literal // replaces the initial value of a register, if not nil
}

// Of returns a model as a specification.
func Of[S any](model spec.Model[S]) Specification {
	return Specification{Name: model.Name, Doc: model.Doc, model: model.Untyped()}
}

// Specifications lists those that mcheck has.
func Specifications() []Specification {
	kv := Of(Register())
	kv.Name, kv.Doc, kv.PerKey = "kv", "one register per key", true
	return []Specification{
		Of(Register()), kv, Of(Versions()), Of(Queue()), Of(List()), Of(Set()), Of(Lock()),
		Of(Counter()), Of(Broadcast()), Of(UniqueID()),
	}
}

// builtIns holds the result of Specifications. An initializer, such as sync.OnceValue, would link their code into every
// program that imports this package.
var builtIns struct {
	once sync.Once
	all  []Specification
}

func ownSpecifications() []Specification {
	builtIns.once.Do(func() { builtIns.all = Specifications() })
	return builtIns.all
}

// Holder is the state of a register.
type Holder struct{ Value Value }

// unseen stands for all values that no client saw, nor will, whatever is appended.
const unseen = "\xff"

// Forget implements Forgetful.
func (h *Holder) Forget(seen []Value) {
	if !begins(seen, literal(h.Value).text()) {
		h.Value = unseen
	}
}

// begins reports whether a value that was seen begins with a text.
func begins(seen []Value, text string) bool {
	at, _ := slices.BinarySearch(seen, Value(text))
	return at < len(seen) && strings.HasPrefix(string(seen[at]), text)
}

// Register holds a value. Its operations have the names that Jepsen, Maelstrom and key-value services use.
func Register() spec.Model[Holder] {
	return spec.Model[Holder]{
		Name: "register", Doc: "read (or get), write (or put), cas (compare-and-set), append and delete",
		Init: spec.Only(Holder{}),
		Actions: []spec.Action[Holder]{
			Call("read", nil, read), Call("get", nil, read), Call("r", nil, read),
			spec.ForAll("write", someValues, write), spec.ForAll("put", someValues, write), spec.ForAll("w", someValues, write),
			spec.ForAll("append", someValues, func(h *Holder, v literal) bool {
				h.Value = Value(literal(h.Value).concat(v))
				return true
			}),
			spec.ForAll("cas", somePairs, func(h *Holder, fromTo [2]literal) bool {
				if h.Value != Value(fromTo[0]) {
					return false
				}
				h.Value = Value(fromTo[1])
				return true
			}),
			spec.Do("delete", func(h *Holder) bool { return write(h, "") }),
		},
	}
}

// someValues are what a search of these models tries.
func someValues(yield func(literal) bool) { spec.Only[literal]("a", "b")(yield) }

func somePairs(yield func([2]literal) bool) {
	spec.Only([2]literal{"", "a"}, [2]literal{"a", "b"})(yield)
}

func read(h *Holder, _ struct{}) literal { return literal(h.Value) }

func write(h *Holder, v literal) bool {
	h.Value = Value(v)
	return true
}

// Versioned is the state of a register that counts its writes.
type Versioned struct {
	Value   Value
	Version uint64
}

// UnmarshalJSON implements json.Unmarshaler: it reads a list of a value and its version; null before the first write.
func (v *Versioned) UnmarshalJSON(b []byte) error {
	if string(b) == "null" {
		return nil
	}
	var pair [2]json.RawMessage
	if err := unmarshal(b, &pair); err != nil {
		return err
	}
	return errors.Join(json.Unmarshal(pair[0], (*literal)(&v.Value)), json.Unmarshal(pair[1], &v.Version))
}

// replace writes a value if the register has the version that it replaces, and reports whether it did.
func (v *Versioned) replace(put Versioned) bool {
	if v.Version != put.Version {
		return false
	}
	*v = Versioned{put.Value, v.Version + 1}
	return true
}

// Versions is a register whose put says which version it replaces, and is refused if there is another.
func Versions() spec.Model[Versioned] {
	return spec.Model[Versioned]{
		Name: "versions", Doc: "get and put of [value, version]; put specifies the version that it replaces",
		Init: spec.Only(Versioned{}),
		Actions: []spec.Action[Versioned]{
			Call("get", nil, func(v *Versioned, _ struct{}) Versioned { return *v }),
			spec.ForAll("put", spec.Only(Versioned{"a", 0}, Versioned{"b", 1}), (*Versioned).replace),
		},
	}
}

// Waiting is the state of a queue.
type Waiting struct{ Items []Value }

// Separable implements history.Separable.
func (*Waiting) Separable() {}

// Queue is first in, first out. An empty queue returns nothing.
func Queue() spec.Model[Waiting] {
	return spec.Model[Waiting]{
		Name: "queue", Doc: "enqueue and dequeue, first in, first out",
		Init: spec.Only(Waiting{}),
		Actions: []spec.Action[Waiting]{
			spec.ForAll("enqueue", someValues, func(q *Waiting, v literal) bool {
				q.Items = append(q.Items, Value(v))
				return true
			}),
			Call("dequeue", nil, func(q *Waiting, _ struct{}) (first literal) {
				if len(q.Items) > 0 {
					first, q.Items = literal(q.Items[0]), q.Items[1:]
				}
				return first
			}),
		},
	}
}

// Appended is the state of a list.
type Appended struct{ Items []element }

// Forget implements Forgetful.
func (l *Appended) Forget(seen []Value) {
	text := "["
	for k, e := range l.Items {
		if k > 0 {
			text += ","
		}
		text += string(e)
	}
	if len(l.Items) > 0 && !begins(seen, text) {
		l.Items = append(l.Items[:0], unseen)
	}
}

// List is what Jepsen's transactions append to.
func List() spec.Model[Appended] {
	all := func(l *Appended, _ struct{}) []element { return l.Items }
	return spec.Model[Appended]{
		Name: "list", Doc: "append and read (returns the whole list)",
		Init: spec.Only(Appended{}),
		Actions: []spec.Action[Appended]{
			spec.ForAll("append", spec.Only[element]("1", "2"), func(l *Appended, e element) bool {
				l.Items = append(l.Items, e)
				return true
			}),
			Call("read", nil, all), Call("r", nil, all),
		},
	}
}

// Members is the state of a set.
type Members struct{ Items []Value }

// Set has each element once.
func Set() spec.Model[Members] {
	return spec.Model[Members]{
		Name: "set", Doc: "add, remove and read (returns all elements)",
		Init: spec.Only(Members{}),
		Actions: []spec.Action[Members]{
			spec.ForAll("add", someValues, add),
			spec.ForAll("remove", someValues, func(s *Members, v literal) bool {
				if at, found := slices.BinarySearch(s.Items, Value(v)); found {
					s.Items = slices.Delete(s.Items, at, at+1)
				}
				return true
			}),
			Call("read", nil, func(s *Members, _ struct{}) sorted { return s.Items }),
		},
	}
}

func add(s *Members, v literal) bool {
	if at, found := slices.BinarySearch(s.Items, Value(v)); !found {
		s.Items = slices.Insert(s.Items, at, Value(v))
	}
	return true
}

// Held is the state of a lock.
type Held struct{ Held bool }

// Lock is acquired by one client at a time.
func Lock() spec.Model[Held] {
	return spec.Model[Held]{
		Name: "lock", Doc: "acquire and release",
		Init: spec.Only(Held{}),
		Actions: []spec.Action[Held]{
			spec.Do("acquire", func(l *Held) bool { return l.set(true) }),
			spec.Do("release", func(l *Held) bool { return l.set(false) }),
		},
	}
}

func (l *Held) set(held bool) bool {
	if l.Held == held {
		return false
	}
	l.Held = held
	return true
}
