// Package web shows the page of package page to the browsers of this machine. Nothing leaves it: other machines, and pages of other
// sites, get no answer.
package web

import (
	"context"
	_ "embed" // the backend of the page
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/mcheck/mcheck/internal/ui/explore"
	"github.com/mcheck/mcheck/internal/ui/page"
)

//go:embed backend.js
var backend string

type visitorKey struct{}

// WithVisitor returns a context in which Serve hands its service to a test, in place of serving browsers.
func WithVisitor(ctx context.Context, visit func(context.Context, *explore.Service) error) context.Context {
	return context.WithValue(ctx, visitorKey{}, visit)
}

// Serve answers at the listener until the context is cancelled.
func Serve(ctx context.Context, at net.Listener, s *explore.Service) error {
	if visit, ok := ctx.Value(visitorKey{}).(func(context.Context, *explore.Service) error); ok {
		return errors.Join(visit(ctx, s), at.Close())
	}
	server := &http.Server{
		Handler: Handler(s), ReadTimeout: 10 * time.Second, IdleTimeout: time.Minute, // and a search may take its time
		BaseContext: func(net.Listener) context.Context { return ctx },
	}
	defer context.AfterFunc(ctx, func() { _ = server.Close() })()
	if err := server.Serve(at); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

// Handler serves the page, and what it asks: api/models and api/answer. An error is the JSON object {"error": line}.
func Handler(s *explore.Service) http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		_, _ = w.Write(page.HTML(backend))
	})
	mux.HandleFunc("GET /api/models", func(w http.ResponseWriter, _ *http.Request) { reply(w, http.StatusOK, s.Models()) })
	mux.HandleFunc("POST /api/answer", func(w http.ResponseWriter, r *http.Request) {
		var asked explore.Request
		if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, explore.MaxRequestBytes)).Decode(&asked); err != nil {
			err = fmt.Errorf("expected a JSON request of at most %d bytes: %w", explore.MaxRequestBytes, err)
			refuse(w, http.StatusBadRequest, err)
			return
		}
		view, err := s.Answer(r.Context(), asked)
		if err != nil {
			refuse(w, http.StatusUnprocessableEntity, err)
			return
		}
		reply(w, http.StatusOK, view)
	})
	// Browsers say where a request that may have effects comes from.
	origin := http.NewCrossOriginProtection()
	origin.SetDenyHandler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		refuse(w, http.StatusForbidden, fmt.Errorf("origin %s is not allowed", r.Header.Get("Origin")))
	}))
	return local(origin.Handler(mux))
}

// local refuses requests that do not name this machine as their host: a site whose name leads here, too, would be the page's own
// origin for a browser.
func local(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		host, _, err := net.SplitHostPort(r.Host)
		if err != nil {
			host = strings.Trim(r.Host, "[]") // without a port
		}
		if host != "localhost" && !net.ParseIP(host).IsLoopback() {
			refuse(w, http.StatusForbidden, fmt.Errorf("host %s is not allowed; use localhost or 127.0.0.1", r.Host))
			return
		}
		h := w.Header()
		h.Set("Content-Security-Policy", "default-src 'none'; img-src data:; style-src 'unsafe-inline'; script-src 'unsafe-inline'; "+
			"connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'")
		h.Set("X-Content-Type-Options", "nosniff")
		h.Set("Cache-Control", "no-store") // the next program may have other models
		next.ServeHTTP(w, r)
	})
}

func reply(w http.ResponseWriter, status int, value any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(value) // which fails if the browser has gone
}

func refuse(w http.ResponseWriter, status int, err error) {
	line, _, _ := strings.Cut(err.Error(), "\n")
	reply(w, status, map[string]string{"error": line})
}
