package web_test

import (
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/ui/explore"
	"github.com/mcheck/mcheck/internal/ui/web"
	"github.com/mcheck/mcheck/models"
	"github.com/mcheck/mcheck/spec"
)

// TestHandler: the page and its answers are for this machine and this origin, and an error is a line.
func TestHandler(t *testing.T) {
	handler := web.Handler(explore.NewService(models.All()))
	const here = "127.0.0.1:8080"
	for _, c := range []struct {
		name, method, path, host, origin, body string
		status                                 int
		want                                   string
	}{
		{"page", "GET", "/", here, "", "", 200, "<!DOCTYPE html>"},
		{"by name", "GET", "/", "localhost:8080", "", "", 200, "<!DOCTYPE html>"},
		{"IPv6", "GET", "/", "[::1]:8080", "", "", 200, "<!DOCTYPE html>"},
		{"another address of this machine", "GET", "/", "127.0.0.2", "", "", 200, "<!DOCTYPE html>"},
		{"another machine", "GET", "/", "192.0.2.1:8080", "", "", 403, `{"error":"host`},
		{"a name that leads here", "GET", "/", "rebound.example:8080", "", "", 403,
			`{"error":"host rebound.example:8080 is not allowed; use localhost or 127.0.0.1"}`},
		{"a name that leads here asks", "POST", "/api/answer", "rebound.example", "http://rebound.example", `{"model":"raft"}`, 403, `{"error":"host`},
		{"models", "GET", "/api/models", here, "", "", 200, `[{"name":"abd"`},
		{"answer", "POST", "/api/answer", here, "http://" + here, `{"model":"raft"}`, 200, `{"model":"raft"`},
		{"another site", "POST", "/api/answer", here, "https://site.example", `{"model":"raft"}`, 403,
			`{"error":"origin https://site.example is not allowed"}`},
		{"another port", "POST", "/api/answer", here, "http://127.0.0.1:80", `{"model":"raft"}`, 403, `{"error":"origin`},
		{"no JSON", "POST", "/api/answer", here, "", `model=raft`, 400, `{"error":"expected a JSON request`},
		{"no model", "POST", "/api/answer", here, "", `{"model":"rift"}`, 422, `{"error":"unknown model \"rift\"`},
		{"by a link", "GET", "/api/answer", here, "", "", 405, ""},
		{"elsewhere", "GET", "/etc/passwd", here, "", "", 404, ""},
	} {
		r := httptest.NewRequestWithContext(t.Context(), c.method, c.path, strings.NewReader(c.body))
		r.Host = c.host
		if c.origin != "" {
			r.Header.Set("Origin", c.origin)
		}
		w := httptest.NewRecorder()
		handler.ServeHTTP(w, r)
		if body := w.Body.String(); w.Code != c.status || !strings.HasPrefix(body, c.want) {
			t.Errorf("%s: %d %.200s, want %d %s", c.name, w.Code, body, c.status, c.want)
		}
		if w.Header().Get("Access-Control-Allow-Origin") != "" {
			t.Errorf("%s: other origins may read the answer", c.name)
		}
	}
}

// TestCancel checks that the server stops working on a request that the browser has abandoned.
func TestCancel(t *testing.T) {
	const cancelAt, pathLength, last = 100, 5_000, 30_000
	type counter struct{ N int32 }
	for _, c := range []struct {
		name, request string
		steps         int32 // that the request takes unless it is cancelled
		status        int
		want          string
	}{
		{"search", `{"model":"counter","find":"anything"}`, last, 200, "Not found in "},
		{"path", `{"model":"counter","path":"0` + strings.Repeat(".0", pathLength) + `"}`, pathLength, 422, "canceled"},
	} {
		t.Run(c.name, func(t *testing.T) {
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			var finished atomic.Bool
			model := spec.Model[counter]{
				Name: "counter", Init: slices.Values([]counter{{}}), AllowDeadlock: true,
				Actions: []spec.Action[counter]{spec.Do("Count", func(s *counter) bool {
					if s.N == last {
						return false
					}
					if s.N++; s.N == cancelAt {
						cancel()
					} else if s.N == c.steps {
						finished.Store(true)
					}
					return true
				})},
			}
			r := httptest.NewRequestWithContext(ctx, http.MethodPost, "/api/answer", strings.NewReader(c.request))
			r.Host = "localhost"
			w := httptest.NewRecorder()
			web.Handler(explore.NewService([]catalog.Entry{catalog.Single(model)})).ServeHTTP(w, r)

			if ctx.Err() == nil || finished.Load() {
				t.Errorf("cancelled: %v, finished: %v; want the work to stop early", ctx.Err(), finished.Load())
			}
			if w.Code != c.status || !strings.Contains(w.Body.String(), c.want) {
				t.Errorf("got %d %.200s, want %d %s", w.Code, w.Body, c.status, c.want)
			}
		})
	}
}

// TestServe: the server answers, and ends with its context.
func TestServe(t *testing.T) {
	at, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	serving, stop := context.WithCancel(t.Context())
	ended := make(chan error)
	go func() { ended <- web.Serve(serving, at, explore.NewService(models.All())) }()
	reply, err := http.Post("http://"+at.Addr().String()+"/api/answer", "application/json", strings.NewReader(`{"model":"twopc"}`))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = reply.Body.Close() }()
	if text, err := io.ReadAll(reply.Body); err != nil || !strings.Contains(string(text), "RMPrepare") {
		t.Errorf("%v: %.200s, want the steps of two-phase commit", err, text)
	}
	stop()
	if err := <-ended; err != nil {
		t.Errorf("the server ends with %v", err)
	}
}
