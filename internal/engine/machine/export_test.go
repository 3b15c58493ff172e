package machine

// SetCacheLimits sets after how many visits of a control state it is found out what happens there, and how
// many bytes a cache may take.
func SetCacheLimits(visits, bytes int) (wereVisits, wereBytes int) {
	wereVisits, wereBytes, worthwhile, cacheSize = worthwhile, cacheSize, visits, bytes
	return wereVisits, wereBytes
}

// Apart reports whether a lemma for some elements does not read the value of a function at a place.
var Apart = Place.apart
