// Package mapreduce models how a MapReduce job is done by workers that may crash or be
// slow, after Dean and Ghemawat, "MapReduce: Simplified Data Processing on Large Clusters"
// (OSDI 2004), sections 3.1 and 3.3. Workers ask a coordinator for tasks, and keep their
// files on a disk that they share.
//
//	TLA+ operator | Go function | rule
//	Assign        | assign      | section 3.1: an idle worker gets a task; reduce tasks come after all map tasks
//	TimeOut       | timeOut     | section 3.3: a task whose worker does not answer is idle again
//	Execute       | execute     | section 3.3: output goes to temporary files
//	Rename        | rename      | section 3.3: a file gets its name in one step
//	Report        | report      | section 3.3: a second report of a task changes nothing
//	Crash         | crash       | section 3.3: workers fail
//
// # A worker that is slow, not dead
//
// The coordinator cannot tell the two apart: a time-out may come at any time. So two workers
// may finish one task, and a slow one may replace an output after the job is done:
//
//	mcheck mapreduce --show FinishedTwice
//	mcheck mapreduce --show StillWriting
//
// Neither does harm, because files are replaced in one step, the functions are
// deterministic, and the coordinator counts tasks and not reports. The bugs in-place,
// random-map and count-twice each leave one of these out.
//
// Termination holds even if every time-out comes too soon, since the coordinator accepts
// late reports (ignore-late).
//
// # Abstractions, and why they lose nothing
//
// A content is absent, partial or whole: functions are deterministic, so that all attempts
// write the same. An output carries what was read for it.
//
// The files of a map task, one for each reduce task, are one file. A reduce task reads only its
// own, and a task is done only when all are in place.
//
// The question for a task and its answer are one step. If the answer is lost, the task waits
// for its time-out, and then it is as if it had not been given out.
//
// # Left out, and why
//
// A coordinator that crashes: the job begins again.
//
// Map output on the disks of workers. The coordinator would have to give out map tasks that
// were done; the bug local-files shows why.
//
// # Limitations
//
// Workers share a disk, and the coordinator does not crash.
package mapreduce
