package goexit

import (
	"runtime"
	"testing"
)

func TestCatch(t *testing.T) {
	if Catch(func() {}) || !Catch(runtime.Goexit) {
		t.Error("Catch must report Goexit, and only that")
	}
	defer func() {
		if cause := recover(); cause != "boom" {
			t.Errorf("recovered %v, want the panic of the function", cause)
		}
	}()
	Catch(func() { panic("boom") })
}
