// Package draw lays Graphviz drawings out and writes them as SVG or PNG.
//
// It is a package of its own because the layout engine, Graphviz as WebAssembly, is loaded when a program
// that imports it starts: some 50 ms, and nearly a second the first time, when its machine code is put in a
// cache of the user's. Programs that only want text need not pay.
package draw

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"

	"github.com/goccy/go-graphviz"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/show/wasmcache"
)

func init() { wasmcache.Restore() }

// Format is what to write.
type Format string

// The formats.
const (
	SVG Format = "svg"
	PNG Format = "png"
)

// engine guards Graphviz, which is not safe for concurrent use.
var engine sync.Mutex

// Render lays out a drawing in the DOT language and writes it in the given
// format. The same drawing always gives the same bytes: fonts of the system are
// not looked at.
func Render(ctx context.Context, w io.Writer, dot []byte, format Format) error {
	switch format {
	case SVG:
		b, err := layout(ctx, dot, graphviz.SVG)
		if err != nil {
			return err
		}
		_, err = w.Write(b)
		return err
	case PNG:
		b, err := layout(ctx, dot, "json")
		if err != nil {
			return err
		}
		return paint(w, b)
	}
	return fmt.Errorf("draw: unknown format %q; expected svg or png", format)
}

// Positions lays out a drawing without subgraphs, and returns the centres of its nodes in their order, in points.
func Positions(ctx context.Context, dot []byte) ([][2]float64, error) {
	b, err := layout(ctx, dot, "json")
	if err != nil {
		return nil, err
	}
	var g struct {
		Objects []struct {
			Pos string `json:"pos"`
		} `json:"objects"`
	}
	if err := json.Unmarshal(b, &g); err != nil {
		return nil, fmt.Errorf("draw: layout: %w", err)
	}
	centres := make([][2]float64, len(g.Objects))
	for k, node := range g.Objects {
		if _, err := fmt.Sscanf(node.Pos, "%g,%g", &centres[k][0], &centres[k][1]); err != nil {
			return nil, fmt.Errorf("draw: layout: %w", err)
		}
	}
	return centres, nil
}

// layoutBytes is about the memory that Graphviz takes for each byte of a trace in DOT.
const layoutBytes = 100

func layout(ctx context.Context, dot []byte, format graphviz.Format) (out []byte, err error) {
	limit.Announce(int64(layoutBytes * len(dot))) // the engine's memory grows in leaps, and the engine cannot be stopped
	engine.Lock()
	defer engine.Unlock()
	// Graphviz reports some failures by panicking in its bindings.
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("draw: graphviz failed: %v", r)
		}
	}()
	// Without any plugin go-graphviz would pass on a list that has no end, and with its default ones
	// a program has its painter, too, which is as large as ours.
	device, err := graphviz.PNGDevicePlugin(ctx)
	if err != nil {
		return nil, fmt.Errorf("draw: %w", err)
	}
	g, err := graphviz.NewWithPlugins(ctx, device)
	if err != nil {
		return nil, fmt.Errorf("draw: %w", err)
	}
	defer func() { _ = g.Close() }()
	graph, err := graphviz.ParseBytes(dot)
	if err != nil {
		return nil, fmt.Errorf("draw: %s", strings.TrimSpace(err.Error()))
	}
	if graph == nil {
		return nil, errors.New("draw: no graph")
	}
	defer func() { _ = graph.Close() }()
	var b bytes.Buffer
	if err := g.Render(ctx, graph, format, &b); err != nil {
		return nil, fmt.Errorf("draw: %w", err)
	}
	return b.Bytes(), nil
}
