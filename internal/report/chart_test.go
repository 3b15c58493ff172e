package report

import (
	"io"
	"math"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/show/figure"
	"github.com/mcheck/mcheck/internal/show/raster"
)

// TestCharts: whatever a run counted can be drawn.
func TestCharts(t *testing.T) {
	for name, bars := range map[string][]bar{
		"nothing":     levelBars([]uint64{0}),
		"many levels": levelBars(slices.Repeat([]uint64{7, 1}, 200)),
		"huge":        actionBars([]explorer.ActionCount{{Name: "<Step> & more", Enabled: math.MaxInt64, New: 1}, {Name: "Never"}}),
	} {
		t.Run(name, func(t *testing.T) {
			f := chart(bars)
			if err := raster.PNG(io.Discard, f); err != nil || len(bars) > 40 {
				t.Errorf("%d bars, %v", len(bars), err)
			}
			for _, s := range f.Shapes {
				if text, ok := s.(figure.Text); ok && (text.X < 0 || text.X+text.Bounds().W > f.Width) {
					t.Errorf("%q is outside the chart", text.Text)
				}
			}
		})
	}
}
