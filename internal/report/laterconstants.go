package report

// This file keeps a constant that was added to a model from invalidating the reports that were written without it.

import (
	"encoding/json"
	"strconv"

	"github.com/mcheck/mcheck/internal/model/answer"
)

// completeBasis gives the constants that the model has gained their defaults, at every size that the answer to a
// question cites. These sizes can then be compared with today's. The claim has each size twice, in basis and in result.
func (c *claim) completeBasis() {
	question := c.result["question"]
	c.completeSizes(c.basis.Sizes, listAt(question, "sizes"))
	if later := c.basis.Later; later != nil {
		c.completeSizes(later.Same, listAt(question, "later", "same"))
		c.completeValues(later.Differs, at(question, "later", "differs"))
	}
}

func (c *claim) completeSizes(sizes []answer.Size, stored list) {
	for k := range min(len(sizes), len(stored)) {
		c.completeValues(sizes[k].Values, at(stored[k], "params"))
	}
}

// completeValues adds the omitted constants to values, and to the object from which they were read. It leaves invalid
// values as they are, because the search at that size reports them.
func (c *claim) completeValues(values map[string]int, stored any) {
	object, isObject := stored.(fields)
	all, err := c.entry.Constants(values, c.constants.Bug)
	if values == nil || !isObject || err != nil {
		return
	}
	for name, v := range all.Values {
		if _, stated := values[name]; !stated {
			values[name], object[name] = v, json.Number(strconv.Itoa(v))
		}
	}
}
