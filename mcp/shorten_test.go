package mcp

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
)

func TestEveryReplyIsBounded(t *testing.T) {
	var steps []string
	for k := range 1000 {
		steps = append(steps, fmt.Sprintf(`{"action":"Step(%d)","path":"%s"}`, k, strings.Repeat("0.", k)))
	}
	list := "[" + strings.Join(steps, ",") + "]"
	for name, reply := range map[string]string{
		"check":   `{"distinct":9007199254740993,"violation":{"trace":` + list + `}}`,
		"explore": `{"distinct":9007199254740993,"trace":` + list + `}`,
		"text":    "9007199254740993\n" + strings.Join(steps, "\n"),
	} {
		got := shorten(reply)
		if len(got) > most || json.Valid([]byte(got)) != json.Valid([]byte(reply)) {
			t.Errorf("%s: %d bytes, which begin %.80q", name, len(got), got)
		}
		for _, want := range []string{"Step(0)", "Step(999)", "9007199254740993", "left"} {
			if !strings.Contains(got, want) {
				t.Errorf("%s: the reply lacks %s", name, want)
			}
		}
	}
}

func TestACancelledCallGetsNoAnswer(t *testing.T) {
	const cancel = `{"jsonrpc":"2.0","method":"notifications/cancelled","params":{"requestId":2}}` + "\n"
	var out strings.Builder
	requests := strings.NewReader(handshake + checkTwoPhase + cancel)
	if err := endlessCalls(func() {}).Run(t.Context(), newTransport(requests, &out)); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(out.String(), `"id":1`) || strings.Contains(out.String(), `"id":2`) {
		t.Errorf("want an answer only to request 1, got %s", &out)
	}
}
