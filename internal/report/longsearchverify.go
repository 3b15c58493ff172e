package report

// This file records and verifies that the proof for all sizes has answered in place of a long search. Such evidence
// has a smaller or a brief search, so its own verdict and constants are not those that the report prints.

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/mirror/gate"
	"github.com/mcheck/mcheck/internal/model/entries"
)

// provedSizeField holds, in the evidence's result, the provedSize. Earlier releases ignore it there.
const provedSizeField = "proved_for"

// provedSize is the size that the user asked about.
type provedSize struct {
	Params    map[string]any `json:"params"`
	Partition string         `json:"partition,omitempty"`
}

// withProvedSize adds provedSizeField to the JSON object of a result, if a proof has ended its search.
func withProvedSize(object []byte, s *Subject) ([]byte, error) {
	if s.Theorem == nil {
		return object, nil
	}
	size := provedSize{Params: map[string]any{}, Partition: s.Theorem.Partition}
	for _, p := range s.Entry.Params {
		size.Params[p.Name] = p.Value(s.Theorem.At.Int(p.Name))
	}
	stored, err := json.Marshal(size)
	open := bytes.TrimSuffix(bytes.TrimSpace(object), []byte("}"))
	return fmt.Appendf(open, ",%q:%s}", provedSizeField, stored), err
}

// resolveProvedSize sets c.provedAt, if the evidence has such a size.
func (c *claim) resolveProvedSize() error {
	given, entry := map[string]string{}, c.entry
	params, _ := at(c.result, provedSizeField, "params").(fields)
	for name, value := range params {
		given[name] = fmt.Sprint(value)
	}
	c.provedPartition = textAt(c.result, provedSizeField, "partition")
	if params == nil {
		if given, c.provedPartition = c.sizeInNote(); given == nil {
			return nil
		}
		entry = entry.Current() // the note omits the constants that have the command line's defaults
	}
	values, err := entry.Parse(given)
	if err != nil {
		return fmt.Errorf("result.%s: %w", provedSizeField, err)
	}
	constants, err := entry.Constants(values, c.constants.Bug)
	c.provedAt = &constants
	return err
}

// sizeInNote reads the size from the note in which release 21337234 stored it. It returns nil if there is no such note.
func (c *claim) sizeInNote() (given map[string]string, partition string) {
	for _, note := range listAt(c.result, "ledger", "notes") {
		text, covers := strings.CutPrefix(textAt(note), "the proof for all sizes also covers "+c.entry.Name+" ")
		text, tooLarge := strings.CutSuffix(text, ", which is too large to search")
		if !covers || !tooLarge {
			continue
		}
		text, partition, _ = strings.Cut(text, ", under the partition ")
		given = map[string]string{}
		for flag := range strings.SplitSeq(text, "--") {
			if name, value, ok := strings.Cut(strings.Replace(strings.TrimSpace(flag), "=", " ", 1), " "); ok {
				given[name] = value
			}
		}
	}
	return given, partition
}

// byProof returns the claim as the report prints it, or nil if no proof has answered in place of the search.
func (c *claim) byProof() *claim {
	printed := *c
	switch {
	case c.provedAt != nil && c.verdict() == explorer.Holds:
		printed.constants = *c.provedAt
	case at(c.result, "question", "proof") != nil && c.verdict() == explorer.Incomplete:
		verdict := explorer.Holds
		if at(c.result, "question", "reach") != nil {
			verdict = explorer.NotShown
		}
		printed.result, printed.stated = fields{"verdict": string(verdict)}, verdict
		printed.Options.MaxStates = 0 // of the brief search
	default:
		return nil
	}
	return &printed
}

// describeByProof says in the first finding what a report claims that rests on a proof.
func (c *claim) describeByProof(f *Finding, printed *claim) {
	f.Note = fmt.Sprintf("claims %s for %s", printed.verdictText(), printed.command())
	if c.provedPartition != "" {
		f.Note += ", under the partition " + c.provedPartition
	}
	f.Note += ", by the proof for all sizes"
	if c.provedAt != nil {
		f.Remarks = []string{"that size is too large to search; the report's search is of " + c.command()}
	}
}

// provedProperties confirms that the proof covers the model's own properties at the size that the report prints, and
// sets c.provedNames. It returns no finding if only the answer to a question rests on the proof.
func (v *Verifier) provedProperties(ctx context.Context, c, printed *claim, earlier []Finding) ([]Finding, error) {
	base, q := c.entry, asking.Question{}
	if asked := catalog.AskedOf(c.entry); asked != nil {
		base, q = asked.Base, asked.Question
	}
	needed := search.Needed(base, printed.constants, q, c.Options.Properties)
	if len(needed) == 0 {
		return nil, nil
	}
	f := Finding{What: "proof at the requested size"}
	if v.Quick {
		return []Finding{f.skip("not re-checked with --quick")}, nil
	}
	var err error
	if !c.alreadyProved(base, printed.constants, needed, earlier) {
		_, err = gate.ProveProperties(ctx, base, printed.constants, needed, gate.ClaimRequest{Load: v.TLA})
	}
	unproved, _ := errors.AsType[*gate.UnprovedError](err)
	switch {
	case ctx.Err() != nil:
		f = f.abandon("not finished: " + context.Cause(ctx).Error())
	case unproved != nil && (unproved.Inapplicable || unproved.Lacks):
		f = f.abandon(unproved.Why + "; an earlier release could overlook that, so ask again")
	case err != nil: // this depends on the solver's version and on the machine, and accuses no one
		f = f.skip("not confirmed: " + err.Error())
	default:
		f.Note, c.provedNames = "it covers "+strings.Join(needed, ", "), needed
	}
	return []Finding{f}, ctx.Err()
}

// alreadyProved reports whether an earlier finding has confirmed the needed properties in the module for a size.
func (c *claim) alreadyProved(e *catalog.Entry, size catalog.Constants, needed []string, earlier []Finding) bool {
	proof, covered := gate.ProofAt(e, size)
	k := slices.IndexFunc(earlier, func(f Finding) bool { return f.What == allSizesFinding })
	if !covered || k < 0 || !earlier[k].confirmed() {
		return false
	}
	claimed := listAt(c.proved, allSizesField)
	return !slices.ContainsFunc(needed, func(name string) bool {
		return !slices.Contains(claimed, any(proof.Module+"!"+name))
	})
}

// allSizesFinding is the subject of the finding about the solver's proof.
const allSizesFinding = "proof for all sizes"

func (f Finding) confirmed() bool { return len(f.Wrong) == 0 && !f.Skipped }

// verdictByProof is Verifier.verdict for a report that rests on a proof. The findings about it decide.
func (c *claim) verdictByProof(printed *claim, ofProof, all []Finding) Finding {
	f := Finding{What: "verdict"}
	unconfirmed := func(f Finding) bool { return !f.confirmed() }
	answerProved := c.provedAt != nil || c.basis.Proof != nil // provedAnswer removes a proof that it cannot confirm
	mismatches := slices.ContainsFunc(all, func(f Finding) bool { return len(f.Wrong) > 0 })
	if !answerProved || mismatches || slices.ContainsFunc(ofProof, unconfirmed) {
		return f.abandon(printed.verdictText() + " was not confirmed, since it rests on the proof for all sizes")
	}
	f.Note = printed.verdictText() + " confirmed by the proof for all sizes"
	if c.provedAt != nil {
		size := search.Flags(c.entry, entries.Given(c.entry.Current(), *c.provedAt))
		f.Note += ", which covers " + c.entry.Name + " " + size
	}
	if c.provedNames != nil {
		f.Note += "; properties: " + strings.Join(c.provedNames, ", ")
	}
	if k := slices.IndexFunc(all, func(f Finding) bool { return f.Answer != nil }); k >= 0 {
		f.Note = all[k].Answer[0] + "; " + f.Note
	}
	return f
}
