package render

import (
	"fmt"
	"strconv"

	"github.com/mcheck/mcheck/internal/check/forecast"
)

// unit is one in which amounts from a size on are given.
type unit struct {
	size float64
	name string
}

// Number writes an interval of counts, to two digits.
func Number(i forecast.Interval) string {
	return interval(i, unit{1, ""}, unit{1e3, " thousand"}, unit{1e6, " million"}, unit{1e9, " billion"})
}

// Seconds writes an interval of time.
func Seconds(i forecast.Interval) string {
	return interval(i, unit{1, " s"}, unit{60, " min"}, unit{3600, " h"}, unit{24 * 3600, " days"})
}

// Memory writes an interval of bytes.
func Memory(i forecast.Interval) string {
	return interval(i, unit{1 << 20, " MiB"}, unit{1 << 30, " GiB"}, unit{1 << 40, " TiB"})
}

func interval(i forecast.Interval, units ...unit) string {
	low, lowUnit := amount(i.Low, units)
	high, highUnit := amount(i.High, units)
	switch {
	case lowUnit != highUnit:
		return low + lowUnit + " to " + high + highUnit
	case low != high:
		return low + " to " + high + highUnit
	}
	return high + highUnit
}

func amount(n float64, units []unit) (number, name string) {
	u := units[0]
	for _, next := range units {
		if n >= next.size {
			u = next
		}
	}
	n, _ = strconv.ParseFloat(fmt.Sprintf("%.1e", n/u.size), 64)
	return strconv.FormatFloat(n, 'f', -1, 64), u.name
}
