package terminal

import (
	"slices"

	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/ui/explore"
)

// narrow is the least width of a column that values are broken into.
const narrow = 15

// cells are a row of a table: what each process has of a variable.
type cells struct {
	name   string
	values []explore.Variable
}

// table has a column for each process, and a row for each variable. It is nil if the processes do not fit side by side.
func table(processes []explore.Process, columns int) []line {
	rows := tabulate(processes)
	first := 0
	for _, r := range rows {
		first = max(first, width(r.name)+2)
	}
	widths := widths(processes, rows, columns-first)
	if widths == nil {
		return nil
	}
	head := line{{pad("", first), plain}}
	for i, p := range processes {
		head = append(head, span{"  " + pad(p.Name, widths[i]), strong})
	}
	out := []line{head}
	for _, r := range rows {
		out = append(out, r.lines(first, widths)...)
	}
	return out
}

// tabulate finds the variables that processes have in common. A process may have two with the same name.
func tabulate(processes []explore.Process) []cells {
	var rows []cells
	for i, p := range processes {
		for _, v := range p.Variables {
			k := slices.IndexFunc(rows, func(r cells) bool { return r.name == v.Name && r.values[i].Name == "" })
			if k < 0 {
				k = len(rows)
				rows = append(rows, cells{v.Name, make([]explore.Variable, len(processes))})
			}
			rows[k].values[i] = v
		}
	}
	return rows
}

// widths returns those of the columns, or nil if there is not enough room. The widest are narrowed first.
func widths(processes []explore.Process, rows []cells, room int) []int {
	if len(processes) == 0 {
		return nil
	}
	natural := make([]int, len(processes))
	for i, p := range processes {
		natural[i] = width(p.Name)
		for _, r := range rows {
			natural[i] = max(natural[i], width(r.values[i].Value))
		}
	}
	for most := slices.Max(natural); ; most-- {
		out, sum := slices.Clone(natural), 0
		for i := range out {
			out[i] = min(out[i], most)
			sum += out[i] + 2
		}
		if sum <= room {
			return out
		}
		if most <= narrow {
			return nil
		}
	}
}

// lines shows a row. The name of its variable is as wide as first, and a long value takes several lines.
func (r cells) lines(first int, widths []int) []line {
	broken := make([][]string, len(widths))
	height := 0
	for i, v := range r.values {
		broken[i] = display.Lines(v.Value, widths[i])
		height = max(height, len(broken[i]))
	}
	out := make([]line, height)
	for n := range out {
		name := ""
		if n == 0 {
			name = "  " + r.name
		}
		out[n] = line{{pad(name, first), minor}}
		for i, v := range r.values {
			part := ""
			if n < len(broken[i]) {
				part = broken[i][n]
			}
			out[n] = append(out[n], span{" ", plain}, value(v, n == 0, pad(part, widths[i])))
		}
	}
	return out
}
