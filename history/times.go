package history

import (
	"encoding/json"
	"fmt"
	"math/big"
	"regexp"
	"strings"
	"time"
)

// clock is a way of writing times. Only times of the same clock can be compared.
type clock string

const (
	numeric   clock = "a number"
	zoned     clock = "a date with a time zone"
	local     clock = "a date without a time zone"
	timeOfDay clock = "a time of day"
)

var (
	decimal = regexp.MustCompile(`^[-+]?(\d+\.?\d*|\.\d+)([eE][-+]?\d{1,3})?$`)
	// timestamp matches the date, time, offset and zone name of ISO 8601 and of what Go, Python, Java and SQL print.
	timestamp = regexp.MustCompile(`^(?:(\d{4}[-/.]\d\d?[-/.]\d\d?)[T_ ] *)?(\d\d?:\d\d:\d\d(?:[.,]\d+)?) *` +
		`(Z|UTC|GMT|[-+]\d\d(?::?\d\d)?)?( [A-Z]{3,5}| [-+]\d+|\[[\w/+-]+\])?(?: M=[-+][\d.]+)?$`)
	// namedOffset matches an offset after the name of its reference, as in "GMT+0100".
	namedOffset    = regexp.MustCompile(`(?:UTC|GMT) *([-+]\d\d:?\d\d)(?: \([A-Z ]+\))?$`)
	dateSeparators = strings.NewReplacer("/", "-", ".", "-")
	otherLayouts   = []struct {
		layout string
		clock  clock
	}{
		{time.RFC1123Z, zoned}, {"Mon, 02 Jan 2006 15:04:05 GMT", zoned}, {"Mon Jan _2 15:04:05 UTC 2006", zoned},
		{time.ANSIC, local}, {"20060102T150405Z0700", zoned}, {"20060102T150405", local},
	}
)

// number returns the value of a number, which may be quoted, or nil.
func number(v any) *big.Float {
	text, quoted := v.(string)
	if n, ok := v.(json.Number); ok {
		text = string(n)
	} else if text = strings.TrimSpace(text); !quoted || len(text) > maxTimeDigits || !decimal.MatchString(text) {
		return nil
	}
	n, _, _ := big.ParseFloat(text, 10, 128, big.ToNearestEven) // nil after an error
	return n
}

// instant returns a time and its clock, or nil if v is not a time. Numbers may have any unit.
func instant(v any) (*big.Float, clock) {
	if n := number(v); n != nil {
		return n, numeric
	}
	text, _ := v.(string)
	t, c := parseTime(strings.TrimSpace(text))
	if c == "" {
		return nil, ""
	}
	n := new(big.Float).SetPrec(128).SetInt64(t.Unix())
	return n.Add(n.Mul(n, big.NewFloat(1e9)), big.NewFloat(float64(t.Nanosecond()))), c
}

func parseTime(text string) (time.Time, clock) {
	upper := strings.ToUpper(text)
	if strings.Contains(upper, "GMT") || strings.Contains(upper, "UTC") {
		upper = namedOffset.ReplaceAllString(upper, "$1")
	}
	m := timestamp.FindStringSubmatch(upper)
	if m == nil {
		for _, other := range otherLayouts {
			if t, err := time.Parse(other.layout, text); err == nil {
				return t, other.clock
			}
		}
		return time.Time{}, ""
	}
	date, zone, c := dateSeparators.Replace(m[1]), strings.ReplaceAll(m[3], ":", ""), zoned
	switch {
	case zone == "" && !strings.HasSuffix(m[0], m[2]), zone != "" && date == "":
		return time.Time{}, "" // a zone name such as CST is ambiguous
	case contradicts(zone, m[4]):
		return time.Time{}, ""
	case date == "":
		date, c = "2000-1-1", timeOfDay
	case zone == "":
		c = local
	}
	if zone == "" || zone[0] != '+' && zone[0] != '-' {
		zone = "+00"
	}
	t, err := time.Parse("2006-1-2 15:04:05 -0700", date+" "+m[2]+" "+(zone + "00")[:5])
	if err != nil {
		return t, ""
	}
	return t, c
}

// contradicts reports whether the text after a time zone may mean another zone. Go prints "+0300 +03" and "+0100 CET".
func contradicts(zone, after string) bool {
	name, spaced := strings.CutPrefix(after, " ")
	switch {
	case !spaced || zone == "":
		return false
	case name[0] == '+' || name[0] == '-':
		return strings.TrimRight(name, "0") != strings.TrimRight(zone, "0")
	}
	return zone[0] != '+' && zone[0] != '-' && name != "UTC" && name != "GMT"
}

// readTimes parses the times of the events. It rejects a time that cannot be read or compared with the others.
func readTimes(events []event) error {
	var first *event
	var firstClock clock
	for k := range events {
		e := &events[k]
		if e.stamp == nil {
			continue
		}
		var c clock
		if e.time, c = instant(e.stamp); e.time == nil {
			const text = "line %d: cannot read the time %s; expected a number or a timestamp such as 2026-03-01T10:00:05.1Z"
			return fmt.Errorf(text, e.line, encode(e.stamp))
		}
		if first == nil {
			first, firstClock = e, c
		}
		if c != firstClock {
			const text = "line %d: the time %s is %s, but that of line %d is %s; use one format"
			return fmt.Errorf(text, e.line, encode(e.stamp), c, first.line, firstClock)
		}
		if c != timeOfDay {
			continue
		}
		if gap, _ := new(big.Float).Sub(e.time, first.time).Int64(); time.Duration(gap).Abs() > 12*time.Hour {
			const text = "line %d: the time %s may be on another day than that of line %d; add the date"
			return fmt.Errorf(text, e.line, encode(e.stamp), first.line)
		}
	}
	return nil
}
