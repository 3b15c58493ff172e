package tlc

import "testing"

func TestUnnamedTemporalViolation(t *testing.T) {
	const output = "Error: Temporal properties were violated.\n"
	if got, ok := read(nameTemporal(output, []string{"Termination"})); !ok || got.Violated != "Termination" {
		t.Errorf("one property: %+v, %t", got, ok)
	}
	if got, ok := read(nameTemporal(output, []string{"A", "B"})); ok {
		t.Errorf("two properties: %+v; want no result", got)
	}
}
