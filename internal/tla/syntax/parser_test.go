package syntax

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/base/source"
)

func parseBody(body string) (*Module, error) {
	return Parse(&source.File{Name: "M.tla", Text: "---- MODULE M ----\n" + body + "\n===="})
}

var kindNames = map[Kind]string{
	Product: "X", Set: "set", Tuple: "tuple", Functions: "->", Index: "index", If: "if", Square: "square",
	Angle: "angle", Record: "record", Records: "records", Except: "except", Update: "!", Case: "case", Let: "let",
	Lambda: "lambda", Filter: "filter", Map: "map", Function: "function",
}

// show prints an expression in prefix form.
func show(e *Expr) string {
	var parts []string
	names := func(ids []Ident) {
		for _, id := range ids {
			parts = append(parts, id.Name)
		}
	}
	switch e.Kind {
	case Number:
		return e.Text
	case String:
		return "'" + e.Text + "'"
	case Paren:
		return show(e.Args[0])
	case Name:
		for _, s := range e.Path {
			parts = append(parts, s.Name+showArgs(nil, s.Args))
		}
		return strings.Join(parts, "!")
	}
	names(e.Names)
	for _, b := range e.Bounds {
		if names(b.Names); b.Set != nil {
			parts = append(parts, "in "+show(b.Set))
		}
	}
	for _, u := range e.Units {
		if u.Body != nil {
			parts = append(parts, u.Name+"="+show(u.Body))
		}
	}
	return kindNames[e.Kind] + e.Text + showArgs(parts, e.Args)
}

func showArgs(parts []string, args []*Expr) string {
	for _, arg := range args {
		parts = append(parts, show(arg))
	}
	if len(parts) == 0 {
		return ""
	}
	return "(" + strings.Join(parts, " ") + ")"
}

var expressions = [][2]string{
	{`a + b * c`, `+(a *(b c))`},
	{`a - b - c + d`, `+(-(-(a b) c) d)`},
	{`a + b - c`, `+(a -(b c))`},
	{`-a ^ 2 + b`, `+(-.(^(a 2)) b)`},
	{`~ a = b /\ c => d`, `=>(\land(\lnot(=(a b)) c) d)`},
	{`SUBSET a \cup DOMAIN f[x].g`, `\union(SUBSET(a) DOMAIN(index(index(f x) 'g')))`},
	{`a :> 1 @@ b :> 2`, `@@(:>(a 1) :>(b 2))`},
	{`f[a, b]'.IF^+`, `^+(index('(index(f tuple(a b))) 'IF'))`},
	{`a \X b \times (c × d)`, `X(a b X(c d))`},
	{`1..2 =< \h1F (+) \b10 \o \o17`, `\leq(..(1 2) \oplus(\h1F \o(\b10 \o17)))`},
	{`∀ x ∈ ℕ : ¬⟨x⟩ ≠ [y ∈ S ↦ y]`, `\A(x in Nat \lnot(/=(tuple(x) function(y in S y))))`},
	{`S\T`, `\(S T)`},
	{`<<1a, _b, x<1>>`, `tuple(1a _b <(x 1))`},
	{`"a\"\\(*" (* (* b *) \* *) \o c \* d`, `\o('a"\(*' c)`},
	{`1 + IF a THEN b ELSE c + 2`, `+(1 if(a b +(c 2)))`},
	{`CASE a -> 1 [] b -> []c [] OTHER -> 3`, `case(a 1 b [](c) 3)`},
	{`LET a == 1 b ++ c == 2 f[x \in S] == 3 IN a`, `let(a=1 ++=2 f=function(x in S 3) a)`},
	{`{x \in S : x \in T}`, `filter(x in S \in(x T))`},
	{`{(x \in S) : x \in T}`, `map(x in T \in(x S))`},
	{`{<<x, 1>> \in S : x, y \in T}`, `map(x y in T \in(tuple(x 1) S))`},
	{`{x \in S, y}`, `set(\in(x S) y)`},
	{`[<<x, y>> \in S, z \in T |-> x]`, `function(x y in S z in T x)`},
	{`[a |-> [b : S], NEW |-> [S -> T]]`, `record(a NEW records(b S) ->(S T))`},
	{`[f EXCEPT ![a].b = @, !.c = d = e]`, `except(f !(a 'b' @) !('c' =(d e)))`},
	{`[][x \in S]_<<x>> /\ <><<A>>_I!v`, `\land([](square(\in(x S) tuple(x))) <>(angle(A I!v)))`},
	{`WF_v(A(p)) /\ SF_f(p)(A)`, `\land(WF_(v A(p)) SF_(f(p) A))`},
	{`F(<=, -, LAMBDA x : x, -1, +(a, b))`, `F(\leq - lambda(x x) -.(1) +(a b))`},
	{`I(a)!Op!2!(b)!<<!:!\o(c, d)`, `I(a)!Op!2!(b)!<<!:!\o(c d)`},
	{`a * lab :: b + c`, `+(*(a lab(b)) c)`},
	{"\n/\\ a\n/\\ \\/ b\n   \\/ c\n/\\ d", `\land(a \lor(b c) d)`},
	{"\n/\\ \\E x : a\n/\\ b", `\land(\E(x a) b)`},
	{"\n/\\ \\E x : a\n /\\ b", `\land(\E(x \land(a b)))`},
	{"\n/\\ a\n/\\ b\n=> c", `=>(\land(a b) c)`},
	{"\n/\\ a\n/\\ b\n => c", `\land(a =>(b c))`},
	{"\n/\\ a\n\\/ b", `\lor(\land(a) b)`},
	{"\n  /\\ a \\/ b\n /\\ c", `\land(\land(\lor(a b)) c)`},
	{"\n\t/\\ a \\/ b\n        /\\ c\n   \t/\\ d", `\land(\lor(a b) c d)`},
	{"\r\n(*é*) ∧ a\r\n      /\\ b\r      ∧ c", `\land(a b c)`},
	{"CASE a ->\n  /\\ CASE b -> c\n[] d -> e", `case(a \land(case(b c)) d e)`},
	{"IF /\\ a\n        /\\ b THEN (/\\ c) ELSE d", `if(\land(a b) \land(c) d)`},
}

func TestExpressions(t *testing.T) {
	for _, c := range expressions {
		m, err := parseBody("e == " + c[0])
		if err != nil {
			t.Errorf("%s: %v", c[0], err)
		} else if got := show(m.Units[0].Body); got != c[1] {
			t.Errorf("%s:\ngot  %s\nwant %s", c[0], got, c[1])
		}
	}
}

func TestEveryOperatorCanBeDefinedAndApplied(t *testing.T) {
	for spelling, l := range lexemes {
		if l.op == nil || l.text == `\times` {
			continue
		}
		form, want := "a "+spelling+" b", l.text+"(a b)"
		if l.op.fixity == prefix {
			form, want = spelling+" a", l.text+"(a)"
		} else if l.op.fixity == postfix {
			form, want = "a "+spelling, l.text+"(a)"
		}
		m, err := parseBody(form + " == " + form)
		if err != nil || m.Units[0].Name != Canonical(spelling) || show(m.Units[0].Body) != want {
			t.Errorf("%s is not read as %s: %v", form, want, err)
		}
	}
}

const proofs = `THEOREM T == ASSUME NEW x \in S, NEW F(_), ASSUME a PROVE b PROVE c
<1>1. SUFFICES ASSUME STATE y PROVE y
  BY ONLY <1>1, MODULE N, Z3T(30) DEF +, I!Op
<1> DEFINE inner == 1
           other(z) == 2
<1>a PICK y \in S : /\ y
                    /\ x
  PROOF
  <+> TAKE q \in S
  <*> CASE <1>1!2 OBVIOUS
  <*> QED OMITTED
<1>. QED BY DEFS inner
after == 1
USE DEF after
LEMMA after PROOF OBVIOUS
LOCAL I(p) == INSTANCE N WITH + <- -, x <- p
last == 2`

func TestProofsAreSkipped(t *testing.T) {
	m, err := parseBody(proofs)
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, u := range m.Units {
		names = append(names, u.Name)
	}
	if want := []string{"T", "after", "", "I", "last"}; !slices.Equal(names, want) {
		t.Errorf("got %q, want %q", names, want)
	}
}

func TestTextAroundTheModule(t *testing.T) {
	file := &source.File{Text: "notes \" (*\n------MODULE M------\n\\* ignored\n\n(* One *)\n\\* two\n" +
		"a == 1 \\* trailing\nb == 2\n---- MODULE In ----\n====\n======\n\xff \" (*\n---- MODULE N ----\nc == 3\n===="}
	m, err := Parse(file)
	if err != nil {
		t.Fatal(err)
	}
	if len(m.Units) != 3 || m.Units[0].Doc != "One\ntwo" || m.Units[1].Doc != "" {
		t.Errorf("got %d units, with the comments %q and %q", len(m.Units), m.Units[0].Doc, m.Units[1].Doc)
	}
	if n, err := ParseAppended(file, m.End, "N"); err != nil || n == nil || n.Units[0].Name != "c" {
		t.Errorf("the appended module is %v, %v", n, err)
	}
}

func TestErrors(t *testing.T) {
	for _, c := range [][2]string{
		{`e == a /\ b \/ c`, `2:13: \/ and the /\ at 2:8 have conflicting precedence`},
		{`e == a < 1 && b < 1`, `2:17: < and the < at 2:8 have conflicting precedence; add parentheses, or write /\`},
		{`e == a = b = c`, `2:12: = and the = at 2:8 have conflicting`},
		{`e == a % b + c`, `2:12: + and the % at 2:8 have conflicting`},
		{"e == /\\ (a\n     /\\ b)",
			`3:6: expected ) for the ( at 2:9, found /\, which is not to the right of the /\ at 2:6`},
		{"e == (a\nf == b", `3:1: expected ) for the ( at 2:6, found f, which starts the next definition`},
		{"e == a /\\\nf == b", `3:3: expected a definition or a declaration, found ==; use = to compare`},
		{`e == IF a THEN b`, `3:1: expected ELSE for the IF at 2:6, found the end of the module`},
		{`e = 1`, `2:3: expected ==, found =; use == to define`},
		{`e == a != b`, `use # or /= for inequality`},
		{`e == x<-1`, `write < -`},
		{`e == [1 |-> 2]`, `2:7: expected the name of a field`},
		{`VARIABLES x, STATE`, `2:14: expected a name, found the keyword STATE`},
		{`VARIABELS x`, `did you mean VARIABLES?`},
		{"VARIABLE x\nEXTENDS N", `3:1: EXTENDS must come directly after`},
		{`e == "abc`, `2:6: this string is not closed`},
		{`e == "\q"`, `unknown escape`},
		{`(* (* *)`, `2:1: this comment is not closed`},
		{`e == “a”`, `use " around a string`},
		{"e == \xe9", `save the file as UTF-8`},
		{"THEOREM a\n<1>1 b\nc == 1", `4:1: expected the next step of the proof`},
		{"---- MODULE In ----", `expected a line of ==== that ends the module`},
		{"e == " + strings.Repeat("(", 3*MaxDepth), `nesting more than 2000 levels deep is not supported`},
		{"e == " + strings.Repeat("[a]_", 3*MaxDepth), `nesting more than`},
		{"THEOREM " + strings.Repeat("ASSUME ", 3*MaxDepth), `nesting more than`},
		{strings.Repeat("---- MODULE M ----\n", 3*MaxDepth), `nesting more than`},
	} {
		if _, err := parseBody(c[0]); err == nil || !strings.Contains(err.Error(), c[1]) {
			t.Errorf("%.40s:\ngot  %v\nwant %s", c[0], err, c[1])
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add(proofs)
	for _, c := range expressions {
		f.Add("e == " + c[0])
	}
	f.Fuzz(func(t *testing.T, body string) {
		_, err := parseBody(body)
		if located, ok := errors.AsType[*source.Error](err); err != nil && (!ok || source.Excerpt(located.Pos) == "") {
			t.Errorf("the error has no position: %v", err)
		}
	})
}
