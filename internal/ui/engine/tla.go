//go:build js && wasm

package engine

import (
	"encoding/json"
	"fmt"
	"maps"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/ui/explore"
)

// RunTLA is like Run for TLA+ modules, which load loads: it is tla.Load. A request also has the field "files", with the
// texts of the modules and the configuration by file name.
func RunTLA(load func(module string, opts tlafiles.Options) (*catalog.Entry, error)) {
	var (
		files   map[string]string
		service *explore.Service
	)
	serve(func(request []byte) (*explore.Service, error) {
		var r struct {
			Model string            `json:"model"`
			Files map[string]string `json:"files"`
		}
		if err := json.Unmarshal(request, &r); err != nil || service != nil && maps.Equal(files, r.Files) {
			return service, err
		}
		dir, err := tlafiles.InMemory(r.Files)
		if err != nil {
			return nil, err
		}
		entry, err := load(r.Model, tlafiles.Options{FS: dir})
		if located := tlafiles.Located(err); located != nil {
			return nil, fmt.Errorf("%w, at %.60q", err, located.Pos.Text())
		} else if err != nil {
			return nil, err
		}
		files, service = r.Files, explore.NewService([]catalog.Entry{*entry})
		return service, nil
	})
}
