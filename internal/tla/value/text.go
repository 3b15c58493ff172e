package value

import (
	"math"
	"strconv"
	"strings"
	"unicode/utf8"
)

// briefLimit is the number of bytes after which Brief cuts the text.
const briefLimit = 200

// String returns v in TLA+, as TLC prints it.
func (v Value) String() string {
	p := printer{limit: math.MaxInt}
	p.value(v)
	return string(p.out)
}

// Brief returns the beginning of String, for a message.
func (v Value) Brief() string {
	p := printer{limit: briefLimit}
	if p.value(v); len(p.out) <= briefLimit {
		return string(p.out)
	}
	end := briefLimit
	for end > 0 && !utf8.RuneStart(p.out[end]) {
		end--
	}
	return string(p.out[:end]) + "..."
}

// Fits reports whether v has at most size parts and characters, nested at most depth levels. A shared part counts each
// time that it occurs, and a lazy value counts as one. The cost is proportional to size at most.
func (v Value) Fits(size, depth int) bool { return v.remaining(size, depth) >= 0 }

// remaining returns size minus that of v, or a negative number if v does not fit.
func (v Value) remaining(size, depth int) int {
	switch kind := v.Kind(); {
	case kind == KindString:
		return size - 1 - len(v.Text())
	case kind < KindSet || v.IsLazy():
		return size - 1
	case depth == 0:
		return -1
	}
	size--
	for i, x := range v.p.items() {
		if v.p.kind == KindFunc && v.p.aux != nil && v.p.key(i).Kind() >= KindSet {
			size = v.p.key(i).remaining(size, depth-1)
		}
		if size < 0 {
			break
		}
		size = x.remaining(size, depth-1)
	}
	return size
}

type printer struct {
	out   []byte
	limit int
}

func (p *printer) text(s string) { p.out = append(p.out, s...) }

// list prints n items.
func (p *printer) list(open, separator, end string, n int, item func(i int)) {
	p.text(open)
	for i := 0; i < n && len(p.out) <= p.limit; i++ {
		if i > 0 {
			p.text(separator)
		}
		item(i)
	}
	p.text(end)
}

func (p *printer) values(open, separator, end string, vs ...Value) {
	p.list(open, separator, end, len(vs), func(i int) { p.value(vs[i]) })
}

func (p *printer) value(v Value) {
	switch v.Kind() {
	case KindNone:
		p.text("(no value)")
	case KindBool:
		p.text(strings.ToUpper(strconv.FormatBool(v.Bool())))
	case KindInt:
		p.out = strconv.AppendInt(p.out, v.Int(), 10)
	case KindModel:
		p.text(v.Text())
	case KindString:
		p.quote(v.Text())
	default:
		if v.IsLazy() {
			p.lazy(v.lazy())
		} else if v.p.kind == KindSet {
			p.values("{", ", ", "}", v.p.items()...)
		} else {
			p.function(v.p)
		}
	}
}

func (p *printer) quote(s string) {
	p.text(`"`)
	for i := range len(s) {
		if at := strings.IndexByte("\"\\\t\n\f\r", s[i]); at >= 0 {
			p.out = append(p.out, '\\', `"\tnfr`[at])
		} else {
			p.out = append(p.out, s[i])
		}
	}
	p.text(`"`)
}

func (p *printer) function(h *header) {
	switch {
	case h.aux == nil:
		p.values("<<", ", ", ">>", h.items()...)
	case areFields(h.domain().items()):
		p.fields(h.domain().items(), " |-> ", h.items())
	default:
		p.list("(", " @@ ", ")", int(h.len), func(i int) { p.values("", " :> ", "", h.key(i), h.item(i)) })
	}
}

func (p *printer) fields(names []Value, separator string, vals []Value) {
	p.list("[", ", ", "]", len(names), func(i int) { p.values(names[i].Text()+separator, "", "", vals[i]) })
}

// areFields reports whether all keys are strings that can be written as the names of fields.
func areFields(keys []Value) bool {
	const letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
	for _, k := range keys {
		if k.p.kind != KindString {
			return false
		}
		s := k.Text()
		if strings.Trim(s, letters+"0123456789_") != "" || !strings.ContainsAny(s, letters) ||
			strings.HasPrefix(s, "WF_") || strings.HasPrefix(s, "SF_") {
			return false
		}
	}
	return true
}

func (p *printer) lazy(l *lazy) {
	// A message must not enumerate: it may be about the failure to do so.
	if p.limit == math.MaxInt && l.op != opRange {
		if v := l.value().Settle(); !v.IsLazy() {
			p.value(v)
			return
		}
	}
	switch l.op {
	case opRange:
		p.values("", "..", "", Int(l.lo), Int(l.hi))
	case opNat:
		p.text("Nat")
	case opInt:
		p.text("Int")
	case opString:
		p.text("STRING")
	case opPowerSet:
		p.values("SUBSET (", "", ")", l.args...)
	case opFuncSet:
		p.values("[", " -> ", "]", l.dom, l.args[0])
	case opProduct:
		if asDomain(l.dom.p) == nil {
			p.values("(", ` \X `, ")", l.args...)
		} else {
			p.fields(l.dom.Elems(), ": ", l.args)
		}
	case opSeq:
		p.values("Seq(", "", ")", l.args...)
	case opFilter:
		p.values(`{x \in `, "", " : ...}", l.args...)
	case opUnion:
		p.values("(", ` \cup `, ")", l.args...)
	case opIntersect:
		p.values("(", ` \cap `, ")", l.args...)
	case opMinus:
		p.values("(", ` \ `, ")", l.args...)
	case opList:
		p.values("{", ", ", "}", l.args...)
	case opFunc:
		p.values(`[x \in `, "", " |-> ...]", l.dom)
	}
}
