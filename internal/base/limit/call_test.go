package limit

import (
	"runtime"
	"testing"
)

func TestExits(t *testing.T) {
	if Exits(func() {}) || !Exits(runtime.Goexit) {
		t.Error("Exits must report Goexit, and only that")
	}
	defer func() {
		if cause := recover(); cause != "boom" {
			t.Errorf("recovered %v, want the panic of the function", cause)
		}
	}()
	Exits(func() { panic("boom") })
}
