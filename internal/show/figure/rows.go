package figure

import (
	"slices"

	"github.com/mcheck/mcheck/picture"
)

// alignRows gives each node the same row in all pictures. A map may lack a node in some states, so the order of the
// variables does not tell where the node belongs.
func alignRows(all []picture.State, nodes []string) {
	var order []string
	for _, p := range all {
		for _, row := range p.Rows {
			if slices.Contains(nodes, row.Name) && !slices.Contains(order, row.Name) {
				order = append(order, row.Name)
			}
		}
	}
	for k := range all {
		rows := make([]picture.Row, len(order))
		for i, node := range order {
			rows[i].Name = node
		}
		for _, row := range all[k].Rows {
			if i := slices.Index(order, row.Name); i >= 0 {
				rows[i] = row
			} else {
				rows = append(rows, row)
			}
		}
		all[k].Rows = rows
	}
}
