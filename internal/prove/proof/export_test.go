package proof

// Unchecked returns the steps that only mathematics covers.
func (d *Document) Unchecked() []string { return d.unchecked(nil) }
