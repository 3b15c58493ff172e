// Package gfs models leases and record append for one chunk of the Google File System, after Ghemawat,
// Gobioff and Leung, "The Google File System" (SOSP 2003), sections 2.7, 3.1, 3.3 and 4.5.
//
//	TLA+ operator | Go function  | rule
//	Grant         | grant        | each lease has a new version number, and replicas that do not hear of it are stale
//	Expire        | expire       | a lease ends after a time, unless it is extended
//	RecordAppend  | recordAppend | the primary chooses the offset, and a client that gets no answer tries again
//	Write         | write        | all replicas write a record at the same offset
//
// # What an append promises
//
// A record that was appended is at the same offset in all replicas that are not stale. It may be there
// twice, and replicas may differ between records:
//
//	mcheck gfs --show Duplicate
//	mcheck gfs --show Inconsistent
//
// # Leases and versions
//
// Two primaries do no harm to such a record, as long as replicas refuse orders of another version:
// the second primary has a replica that the first one needs, and that does not obey the first any more.
//
//	mcheck gfs --bug early-lease --property Defined --replicas 3 --appends 3
//
// # Abstractions, and why they lose nothing
//
// There are no clocks. The primary counts the time of its lease from before the master does, so that
// the lease runs out at the primary first. Package reads has leases with clocks that drift.
//
// A chunkserver that has failed is one that cannot be reached and takes no more steps. Its chunk and its
// version number are on disk. Its lease is not, so that a primary that has failed is one whose lease
// has run out.
//
// That a client gets its answer is no step: the record is appended when the last replica has written
// it, and a client that hears of it late has the same promise.
//
// # Left out, and why
//
// The master makes new replicas of a chunk in place of stale ones. Here these are lost for good, which
// leaves the others with the same duties.
//
// A chunk has a size, and a record that does not fit goes to the next chunk, after padding: a hole like
// those that failed appends leave.
//
// # Limitations
//
// There is one chunk. The master does not fail and does not replace replicas.
package gfs
