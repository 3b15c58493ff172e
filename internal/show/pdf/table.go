package pdf

import "github.com/mcheck/mcheck/internal/show/doc"

// cellPadding is the space between the text of two columns.
const cellPadding = 9

// table lays out a table with horizontal rules. Its head is repeated on every page.
func (col column) table(t doc.Table) (rows []row) {
	size := 0.86 * col.size
	var cells [][][]glyph
	shape := func(face *typeface, texts []doc.Text) {
		var line [][]glyph
		for _, text := range texts {
			line = append(line, pen{face, size, black}.styled(text))
		}
		cells = append(cells, line)
	}
	if t.Head != nil {
		shape(serifBold, t.Head)
	}
	for _, texts := range t.Rows {
		shape(serif, texts)
	}
	if len(cells) == 0 {
		return nil
	}
	widths := columnWidths(cells, col.width)
	var head []row
	for k, line := range cells {
		next := col.tableRow(line, widths, size)
		if k == 0 && t.Head != nil {
			head = kept(next)
		} else {
			next[0].head = head
		}
		rows = append(rows, next...)
	}
	return rows
}

// tableRow returns a row for each line of text, so that cells that are higher than a page can still be set.
func (col column) tableRow(cells [][]glyph, widths []float64, size float64) []row {
	wrapped, lines := make([][][]glyph, len(cells)), 1
	for k, cell := range cells {
		wrapped[k] = wrap(cell, widths[k])
		lines = max(lines, len(wrapped[k]))
	}
	rows := make([]row, lines)
	for i := range rows {
		rows[i] = row{height: leading * size, keep: true, draw: func(c *canvas, y, _ float64) {
			x := col.x
			for k, cell := range wrapped {
				if i < len(cell) {
					c.text(x, y+size, cell[i])
				}
				x += widths[k] + cellPadding
			}
		}}
	}
	rule := row{height: 0.5 * size, draw: func(c *canvas, y, height float64) {
		c.fill(col.x, y+height/2, col.width, 0.4, thin)
	}}
	return append(rows, rule)
}

// columnWidths gives each column room for its longest word, and shares the rest by how much more each could use.
func columnWidths(cells [][][]glyph, total float64) []float64 {
	n := len(cells[0])
	total -= cellPadding * float64(n-1)
	least, most := make([]float64, n), make([]float64, n)
	for _, line := range cells {
		for k, cell := range line {
			most[k] = max(most[k], widthOf(cell))
			word := 0.0
			for _, g := range cell {
				if word += g.width; g.char == ' ' {
					word = 0
				}
				least[k] = max(least[k], word)
			}
		}
	}
	spare, wanted := total, 0.0
	for k := range least {
		// A column of short texts is not wrapped, and a very long word is broken.
		if share := total / float64(n); most[k] <= 0.6*share {
			least[k] = most[k]
		} else {
			least[k] = min(least[k], share)
		}
		spare -= least[k]
		wanted += most[k] - least[k]
	}
	for k := range least {
		if wanted > 0 {
			least[k] += (most[k] - least[k]) * min(1, spare/wanted)
		}
	}
	return least
}
