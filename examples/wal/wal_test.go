package main

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/simnet"
	"github.com/mcheck/mcheck/simnet/disk"
)

func put(url, value string) error {
	request, err := http.NewRequest(http.MethodPut, url, strings.NewReader(value))
	if err != nil {
		return err
	}
	reply, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	if reply.StatusCode != http.StatusOK {
		err = errors.New(reply.Status)
	}
	return errors.Join(err, reply.Body.Close())
}

// An ordinary test, on the real disk and network. It passes although the store never syncs a put.
func TestRestart(t *testing.T) {
	dir := disk.Dir(t.TempDir())
	for _, want := range []string{"404 page not found\n", "value"} {
		store, err := Open(dir, NoSync)
		if err != nil {
			t.Fatal(err)
		}
		server := httptest.NewServer(Handler(store))
		reply, err := http.Get(server.URL + "/key")
		if err != nil {
			t.Fatal(err)
		}
		got, err := io.ReadAll(reply.Body)
		err = errors.Join(err, reply.Body.Close(), put(server.URL+"/key", "value"))
		server.Close()
		if err := errors.Join(err, store.Close()); string(got) != want || err != nil {
			t.Fatalf("got %q, %v; want %q", got, err, want)
		}
	}
}

// The simulated disk also works under plain go test, and without the rest of a simulation.
func TestPowerFailure(t *testing.T) {
	for _, bug := range []Bug{NoBug, NoSync, NoSyncDir} {
		lost := 0
		for seed := range uint64(50) {
			simnet.Bubble(t, func(t *testing.T) {
				n := simnet.New(seed, simnet.Conditions{})
				store, err := Open(n.Start(0).Disk(), bug)
				if err != nil {
					t.Fatal(err)
				}
				if err := store.Put("key", "value"); err != nil {
					t.Fatal(err)
				}
				n.Crash(0)
				if store, err = Open(n.Start(0).Disk(), bug); err != nil {
					t.Fatal(err)
				}
				if value, _ := store.Get("key"); value != "value" {
					lost++
				}
			})
		}
		if (lost > 0) != (bug != NoBug) {
			t.Errorf("bug %q: %d of 50 crashes lose the value", bug, lost)
		}
	}
}
