package history

import "testing"

// The register holds 1 when a client tries to replace it with 2, and a later read returns 1.
func TestRefusedAndFailedCallsDiffer(t *testing.T) {
	for name, c := range map[string]struct {
		end  func(*Pending)
		want Verdict
	}{
		"failed calls have no effect":     {(*Pending).Fail, Holds},
		"the comparison cannot be denied": {(*Pending).Refuse, Violated},
	} {
		recorder := NewRecorder(nil)
		recorder.Call(0, "write", "", 1).Return(nil)
		c.end(recorder.Call(0, "cas", "", []int{1, 2}))
		recorder.Call(0, "read", "", nil).Return(1)
		operations, err := recorder.Operations()
		if err != nil {
			t.Fatal(err)
		}
		if r, err := Check(t.Context(), Of(Register()), operations, Options{}); err != nil || r.Verdict != c.want {
			t.Errorf("%s: %+v, %v", name, r, err)
		}
	}
}
