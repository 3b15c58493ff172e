package syntax

import (
	"strings"

	"github.com/mcheck/mcheck/internal/base/source"
)

type fixity uint8

const (
	infix     fixity = iota
	leftInfix        // associates to the left
	prefix
	postfix
)

// operator is an operator symbol with its range of precedence.
type operator struct {
	name      string
	low, high int
	fixity    fixity
}

func (op *operator) isInfix() bool { return op.fixity <= leftInfix }

// precedence lists the operators. A word holds the spellings of one operator, separated by commas, with the canonical
// one first.
var precedence = []struct {
	low, high int
	fixity    fixity
	words     string
}{
	{1, 1, infix, `=>,⇒,⟹`},
	{2, 2, infix, `\equiv,<=>,≡,⇔,⟺ ~>,↝,⇝ -+->,⇸,⥅`},
	{3, 3, leftInfix, `\land,/\,∧ \lor,\/,∨`},
	{4, 4, prefix, `\lnot,~,\neg,¬`},
	{4, 15, prefix, `[],□ <>,◇,⋄ ENABLED UNCHANGED`},
	{5, 5, infix, `= /=,#,≠ < > \leq,<=,=<,≤ \geq,>=,≥ \in,∈ \notin,∉ \subseteq,⊆ \subset,⊂ \supseteq,⊇ \supset,⊃
		|-,⊢ |=,⊨ -|,⊣ =|,⫤ :=,≔ ::=,⩴ \prec,≺ \preceq,⪯ \succ,≻ \succeq,⪰ \sim,∼ \simeq,≃ \ll,≪ \gg,≫ \asymp,≍
		\approx,≈ \cong,≅ \sqsubset,⊏ \sqsubseteq,⊑ \sqsupset,⊐ \sqsupseteq,⊒ \doteq,≐ \propto,∝`},
	{5, 14, leftInfix, `\cdot,⋅`},
	{6, 6, leftInfix, `@@`},
	{7, 7, infix, `:> <:`},
	{8, 8, infix, `\`},
	{8, 8, leftInfix, `\intersect,\cap,∩ \union,\cup,∪`},
	{9, 9, infix, `..,‥ ...,…`},
	{9, 13, infix, `!!,‼`},
	{9, 13, leftInfix, `$ $$ ??,⁇ ## \uplus,⊎ \sqcap,⊓ \sqcup,⊔`},
	{9, 14, infix, `\wr,≀`},
	{10, 10, leftInfix, `+ ++ \oplus,(+),⊕`},
	{10, 11, infix, `%`},
	{10, 11, leftInfix, `%% | ||,‖`},
	{10, 13, prefix, `SUBSET UNION DOMAIN`},
	{10, 13, leftInfix, `\times,\X,×`},
	{11, 11, leftInfix, `- -- \ominus,(-),⊖`},
	{12, 12, prefix, `-.`},
	{13, 13, infix, `/ // \div,÷ \oslash,(/),⊘`},
	{13, 13, leftInfix, `* ** & && \odot,(.),⊙ \otimes,(\X),⊗ \star,⋆ \o,\circ,∘ \bigcirc,◯ \bullet,●`},
	{14, 14, infix, `^ ^^`},
	{15, 15, postfix, `' ^+,⁺ ^* ^#`},
}

// reserved lists the keywords and the punctuation, in the same form.
const reserved = `ACTION,ACTIONS ASSUME ASSUMPTION AXIOM BY CASE CHOOSE CONSTANT,CONSTANTS DEF,DEFS DEFINE ELSE EXCEPT
	EXTENDS HAVE HIDE IF IN INSTANCE LAMBDA LET LOCAL MODULE NEW OBVIOUS OMITTED ONLY OTHER PICK PROOF PROVE QED
	RECURSIVE STATE SUFFICES TAKE TEMPORAL,TEMPORALS THEN THEOREM,LEMMA,PROPOSITION,COROLLARY USE VARIABLE,VARIABLES
	WITH WITNESS WF_ SF_ \A,\forall,∀ \E,\exists,∃ \AA,∀∀ \EE,∃∃ : ::,∷ . _ ==,≜ ( ) [ ] ]_ { } <<,⟨,〈 >>,⟩,〉
	>>_,⟩_,〉_ ! ->,→,⟶ <-,←,⟵ |->,↦,⟼`

// lexeme is what a fixed spelling stands for.
type lexeme struct {
	kind tokenKind
	text string
	op   *operator
}

// longestSymbol is the length in bytes of the longest key of lexemes that is not a word.
const longestSymbol = len(`\sqsubseteq`)

var lexemes = func() map[string]lexeme {
	m := map[string]lexeme{
		",": {kind: keyword, text: ","}, "@": {kind: identifier, text: "@"},
		"ℕ": {kind: identifier, text: "Nat"}, "ℤ": {kind: identifier, text: "Int"}, "ℝ": {kind: identifier, text: "Real"},
	}
	for word := range strings.FieldsSeq(reserved) {
		spellings := strings.Split(word, ",")
		for _, s := range spellings {
			m[s] = lexeme{kind: keyword, text: spellings[0]}
		}
	}
	for _, row := range precedence {
		for word := range strings.FieldsSeq(row.words) {
			spellings := strings.Split(word, ",")
			op := &operator{spellings[0], row.low, row.high, row.fixity}
			for _, s := range spellings {
				m[s] = lexeme{symbol, op.name, op}
			}
		}
	}
	return m
}()

// Canonical returns the canonical spelling of an operator symbol, such as \leq for <=. It returns any other name as
// it is.
func Canonical(name string) string {
	if l := lexemes[name]; l.op != nil {
		return l.text
	}
	return name
}

// suggestKeyword returns a suggestion if name resembles a keyword that starts a statement.
func suggestKeyword(name string) string {
	return source.Suggest(name, strings.Fields(
		"EXTENDS CONSTANT CONSTANTS VARIABLE VARIABLES ASSUME THEOREM INSTANCE LOCAL RECURSIVE"))
}
