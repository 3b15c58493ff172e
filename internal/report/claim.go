package report

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/input"
	"github.com/mcheck/mcheck/internal/model/answer"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
)

// claim is well-formed evidence. None of its values can be trusted yet.
type claim struct {
	evidence
	result  fields // Result as a tree
	digests list
	proved  any // Proof.Result as a tree

	asInTLA bool // entry has been given machine.Model.AsInTLA
	// stated is the verdict that the report states. The one in result is that of its search: see asSearched.
	stated explorer.Verdict

	// Set during verification.
	today     string // why this version gives no verdict, or another one, for a reason that is no reservation
	entry     *catalog.Entry
	constants catalog.Constants
	changed   bool                // the source hash is not the model's
	added     []string            // the properties that the model has gained since, which entry leaves out
	checked   []string            // the properties that the repeated run checked
	repeated  *explorer.Result    // nil unless the whole run was repeated with the same result
	laterRun  *explorer.Behaviour // the confirmed run with the other answer if a partition begins later; may be nil
	basis     answer.Basis        // of the answer to a question, as the report has it

	// These are set if the proof for all sizes has answered for a size that is too large to search.
	provedAt        *catalog.Constants
	provedPartition string
	provedNames     []string // the properties that were confirmed at that size

	runInDoubt    bool // today means that even a counterexample may be wrong
	selfContained bool // entry was loaded from the TLA+ files in the evidence
	progressOpen  bool // the report has a search for progress, which was not confirmed
	sameBuild     bool // this build wrote the evidence, so its sentences can be compared too
}

var (
	sourceHash = regexp.MustCompile(`^(sha256:[0-9a-f]{64}|` + unknownSources + `)$`)
	fieldName  = regexp.MustCompile(`^[a-z0-9_]+$`)
)

// readClaim parses evidence and checks its form.
func readClaim(raw []byte) (*claim, error) {
	all, err := tree(raw)
	if err != nil {
		return nil, err
	}
	format := at(all, "format")
	if err := cmp.Or(input.CheckFormat(format), input.CheckFormat(at(all, "result", "format"))); err != nil {
		return nil, err
	}
	c := &claim{digests: listAt(all, "digests"), proved: at(all, "proof", "result")}
	d := json.NewDecoder(bytes.NewReader(raw))
	d.DisallowUnknownFields()
	if err := d.Decode(&c.evidence); err != nil {
		if wrong, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
			return nil, fmt.Errorf("%s: unexpected JSON %s", cmp.Or(wrong.Field, EvidenceFile), shorten(wrong.Value))
		}
		return nil, errors.New(shorten(err.Error()))
	}
	if err := checkFieldNames(all); err != nil {
		return nil, err
	}
	c.result, _ = at(all, "result").(fields)
	c.stated, c.Options.trusting = asSearched(c.result), c.predates(classedVerdictFormat)
	_, hasBug := c.result["bug"].(string)
	_, hasParams := c.result["params"].(fields)
	switch {
	case !knownFormat(format):
		return nil, fmt.Errorf("format = %s; expected %q", brief(format), input.EvidenceFormat)
	case c.result == nil:
		return nil, fmt.Errorf("result = %s; expected an object", brief(at(all, "result")))
	case !sourceHash.MatchString(c.Sources):
		return nil, fmt.Errorf("sources = %s; expected a SHA-256 hash", brief(c.Sources))
	case textAt(c.result, "model") == "":
		return nil, fmt.Errorf("result.model = %s; expected a name", brief(c.result["model"]))
	case c.TLA != nil && c.TLA.Module != textAt(c.result, "model"):
		return nil, fmt.Errorf("tla.module = %s, but result.model = %s", brief(c.TLA.Module), brief(c.result["model"]))
	case !hasParams:
		return nil, fmt.Errorf("result.params = %s; expected an object", brief(c.result["params"]))
	case !hasBug:
		return nil, fmt.Errorf("result.bug = %s; expected a name", brief(c.result["bug"]))
	case c.Hidden != "" && c.result["bug"] != "":
		return nil, fmt.Errorf("result.bug = %s, but the report is blind", brief(c.result["bug"]))
	}
	return c, cmp.Or(c.Options.wrong(c.TLA != nil), c.Program.wrong(), c.contradiction())
}

// checkFieldNames rejects names that no version writes. Package json ignores case, so a grader's script could read
// "Verdict" in place of the "verdict" that was verified.
func checkFieldNames(v any) error {
	for _, element := range listAt(v) {
		if err := checkFieldNames(element); err != nil {
			return err
		}
	}
	object, _ := v.(fields)
	for _, name := range slices.Sorted(maps.Keys(object)) {
		if !fieldName.MatchString(name) {
			return fmt.Errorf("unknown field %.40q", name)
		}
		chosenByModel := []string{"state", "states", "params", "named", "moved", "differs"}
		if slices.Contains(chosenByModel, name) {
			continue
		}
		if err := checkFieldNames(object[name]); err != nil {
			return err
		}
	}
	return nil
}

func (c *claim) verdict() explorer.Verdict { return explorer.Verdict(textAt(c.result, "verdict")) }

// exhaustive reports whether the verdict is a statement about all reachable states.
func (c *claim) exhaustive() bool {
	return c.verdict() == explorer.Holds || c.verdict() == explorer.NotShown
}

// contradiction returns an error if no run with these options can have this verdict and these behaviours.
func (c *claim) contradiction() error {
	o, verdict := &c.Options, c.verdict()
	possible := []explorer.Verdict{explorer.Holds, explorer.Incomplete, explorer.Violated}
	if o.Show != "" && (c.TLA == nil || textAt(c.result, "violation", "property") != explorer.AssertProperty) {
		possible = []explorer.Verdict{explorer.Shown, explorer.Incomplete, explorer.NotShown}
	}
	if at(c.result, "question", "replay", "possible") == false { // whatever was asked
		possible = []explorer.Verdict{explorer.NotShown}
	}
	violation, all := c.result["violation"], listAt(c.result, "violations")
	var but string
	switch {
	case !slices.Contains(possible, verdict):
		return fmt.Errorf("result.verdict = %s; expected one of %v", brief(c.result["verdict"]), possible)
	case (c.result["witness"] != nil) != (verdict == explorer.Shown):
		but = "result.witness = " + brief(c.result["witness"])
	case c.exhaustive() && has(c.result, "reason"):
		but = "result.reason shows that the run stopped early"
	case c.exhaustive() && len(o.From) > 0:
		but = "options.from shows that the run did not begin at the initial states"
	case c.exhaustive() && (o.Order == explorer.Simulate || o.Bitstate > 0):
		but = "a simulation or bit-state search cannot establish that"
	case (violation != nil) != (verdict == explorer.Violated):
		but = "result.violation = " + brief(violation)
	case len(all) > 0 && (violation == nil || len(differences("", violation, all[0])) > 0):
		but = "result.violations does not start with result.violation"
	case c.exhaustive() && len(behaviours(c.result)) > 0:
		but = "the result contains a counterexample"
	case slices.ContainsFunc(listAt(c.result, "bounded"), func(b any) bool { return !isLasso(b) }):
		but = "result.bounded contains a trace that is not a lasso"
	case verdict == explorer.Shown && textAt(c.result, "witness", "kind") != string(explorer.Reached):
		but = "result.witness.kind = " + brief(at(c.result, "witness", "kind"))
	default:
		return nil
	}
	return fmt.Errorf("result.verdict = %s, but %s", brief(verdict), but)
}

func isLasso(behaviour any) bool { return textAt(behaviour, "kind") == string(explorer.Liveness) }

// inconsistencies lists the report's figures that disagree with each other. No change of the model explains these, so
// they expose an edited report even if its source hash was edited too.
func (c *claim) inconsistencies() (out []string) {
	report := func(format string, args ...any) { out = append(out, fmt.Sprintf(format, args...)) }
	if c.exhaustive() && at(c.result, "ledger", "exhausted") != true {
		report("result.verdict = %s, but result.ledger.exhausted is not true", brief(c.verdict()))
	}
	if order := textAt(c.result, "ledger", "order"); order != string(c.Options.Order) {
		report("result.ledger.order = %s, but options.order = %s", brief(order), brief(c.Options.Order))
	}
	if from := listAt(c.result, "ledger", "from"); len(from) != len(c.Options.From) {
		report("result.ledger.from has %d steps, but options.from has %d", len(from), len(c.Options.From))
	}
	if c.Options.Order != explorer.BFS || len(c.Options.From)+len(c.Options.States) > 0 || c.mayHaveExited() {
		return out
	}
	levels := c.levels()
	if depth := countAt(c.result, "depth"); len(levels) != len(c.digests) || uint64(len(levels)) != depth {
		report("result.depth = %d, but there are %d levels and %d digests", depth, len(levels), len(c.digests))
	}
	// A search that stops early or is guided counts states that are in no level.
	exact := !has(c.result, "reason") && !c.repeatedSearch()
	if distinct, sum := countAt(c.result, "distinct"), total(levels); distinct < sum || exact && distinct != sum {
		report("result.distinct = %s, but the levels add up to %d", brief(c.result["distinct"]), sum)
	}
	return out
}

func (c *claim) levels() list { return listAt(c.result, "coverage", "levels") }

func total(counts list) (sum uint64) {
	for _, n := range counts {
		sum += countAt(n)
	}
	return sum
}

// resolve sets the constants and the bug of the claim's model.
func (c *claim) resolve() error {
	given := map[string]string{}
	params, _ := c.result["params"].(fields)
	for name, value := range params {
		given[name] = fmt.Sprint(value)
	}
	if files := tlafiles.Of(c.entry); files != nil {
		if err := sameConstants(files, given); err != nil {
			return err
		}
		given = nil // they are not parameters
	}
	c.entry = c.entry.Of(given)
	if err := c.askAgain(); err != nil {
		return err
	}
	values, err := c.entry.Parse(given)
	if err != nil {
		return fmt.Errorf("result.params: %w", err)
	}
	bug := textAt(c.result, "bug")
	if c.Hidden != "" {
		if bug, err = Unhide(c.entry, c.Hidden); err != nil {
			return err
		}
	}
	if c.constants, err = c.entry.Constants(values, bug); err != nil {
		return err
	}
	c.completeBasis()
	return c.resolveProvedSize()
}

// command describes the run: the model, all its constants, the bug, and the options that affect the result.
func (c *claim) command() string {
	s := Subject{Entry: c.entry, Constants: c.constants, Options: c.Options.check()}
	var extra string
	switch {
	case c.Hidden != "":
		s.Constants.Bug, extra = "", ", bug hidden by --blind"
	case c.constants.Bug == "" && tlafiles.Of(c.entry) == nil:
		extra = ", no injected bug"
	}
	if n := len(c.Options.From); n > 0 {
		extra += fmt.Sprintf(", starting after %d given steps", n)
	}
	return s.command() + extra
}

// verdictText returns the verdict with the properties that it names.
func (c *claim) verdictText() string {
	text := strings.ToUpper(string(c.stated))
	if v := c.result["violation"]; v != nil {
		text += " (" + pathElement(cmp.Or(textAt(v, "property"), textAt(v, "kind"))) + ")"
	}
	return text
}

// unexposed returns the clause that qualifies HOLDS if a bug may be injected, or "". For a blind report, it does not
// reveal whether there is one.
func (c *claim) unexposed() string {
	switch {
	case c.verdict() != explorer.Holds:
		return ""
	case c.Hidden != "":
		return "; a blind report may have an injected bug that was not exposed"
	case c.constants.Bug != "":
		return "; the injected bug was not exposed, which does not show that it is harmless"
	}
	return ""
}
