//go:build js && wasm

// Package engine answers the requests of a page as WebAssembly, in a worker of the browser: see package site.
package engine

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"syscall/js"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/ui/explore"
)

// Run gives the worker a function answer(request, respond) for the models. Both the request and what respond is called with
// are JSON: an explore.Request, and an object with the explore.View, or with an error in a line.
func Run(entries ...catalog.Entry) {
	service := explore.NewService(entries)
	serve(func([]byte) (*explore.Service, error) { return service, nil })
}

// serviceFor returns the service that answers a request.
type serviceFor func(request []byte) (*explore.Service, error)

func serve(service serviceFor) {
	js.Global().Set("answer", js.FuncOf(func(_ js.Value, args []js.Value) any {
		go args[1].Invoke(answer(service, args[0].String()))
		return nil
	}))
	select {}
}

type response struct {
	View  *explore.View `json:"view,omitempty"`
	Error string        `json:"error,omitempty"`
}

func answer(serviceOf serviceFor, request string) string {
	var (
		r       explore.Request
		service *explore.Service
		out     response
	)
	err := fmt.Errorf("the request exceeds the limit of %d bytes", explore.MaxRequestBytes)
	if len(request) <= explore.MaxRequestBytes {
		err = json.Unmarshal([]byte(request), &r)
	}
	if err == nil {
		service, err = serviceOf([]byte(request))
	}
	if err == nil {
		out.View, err = service.Answer(context.Background(), r)
	}
	if err != nil {
		out.Error = strings.ReplaceAll(err.Error(), "\n", "; ")
	}
	text, err := json.Marshal(out)
	if err != nil { // a View is made of strings and numbers
		panic(err)
	}
	return string(text)
}
