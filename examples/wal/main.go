// Wal is a key-value service with a write-ahead log, and the example of docs/guides/simulation.md. Its simulation test
// finds a missing fsync:
//
//	WAL_BUG=no-sync mcheck sim ./examples/wal
//
// To run the service itself, with its log in an existing directory:
//
//	go run ./examples/wal localhost:8080 DIR
package main

import (
	"io"
	"log"
	"net/http"
	"os"

	"github.com/mcheck/mcheck/simnet/disk"
)

func main() {
	if len(os.Args) != 3 {
		log.Fatal("usage: wal HOST:PORT DIR")
	}
	store, err := Open(disk.Dir(os.Args[2]), NoBug)
	if err != nil {
		log.Fatal(err)
	}
	log.Fatal(http.ListenAndServe(os.Args[1], Handler(store)))
}

// Handler serves PUT /KEY and GET /KEY.
func Handler(s *Store) http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("PUT /{key}", func(w http.ResponseWriter, r *http.Request) {
		value, err := io.ReadAll(http.MaxBytesReader(w, r.Body, 1<<20))
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
		} else if err := s.Put(r.PathValue("key"), string(value)); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
		}
	})
	mux.HandleFunc("GET /{key}", func(w http.ResponseWriter, r *http.Request) {
		value, ok := s.Get(r.PathValue("key"))
		if !ok {
			http.NotFound(w, r)
			return
		}
		w.Header().Set("Content-Type", "application/octet-stream")
		_, _ = io.WriteString(w, value) // fails only if the client has gone
	})
	return mux
}
