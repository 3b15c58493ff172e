// Package shardkv models a key-value service whose shards move between groups of servers, after
// "Lab 4: Sharded Key/Value Service" of MIT's course 6.5840 in spring 2023. A controller makes
// configurations, which assign each shard to a group, and the groups send each other the shards.
//
//	TLA+ operator | Go function | rule
//	NewConfig     | newConfig   | part A: the controller numbers the configurations
//	Adopt         | adopt       | part B: a group takes the configurations one at a time, in order
//	Send          | send        | part B: a group that loses a shard stops serving it, and sends it
//	Install       | install     | part B: a group that gets a shard waits for its data, and for the table of clients
//	Delete        | delete      | challenge 1: a group deletes what it has lost
//	Execute       | execute     | part B: a request is executed once, by the group that serves its shard
//
// # Abstractions, and why they lose nothing
//
// A group is one process, which does not fail: its servers have a replicated log, as those of
// package kvraft do, and all that the group does is an entry there.
//
// Each client makes one request to each shard, and may send it to any group at any time. A group
// that does not serve the shard refuses it, which changes nothing. A request is executed and
// answered in one step, since an answer that is lost makes the client send the request again.
//
// Of the data of a shard it matters only which requests were executed, and how often.
//
// # Left out, and why
//
// The order of requests to a shard: one group at a time serves it, and kvraft is about that group.
//
// The lab of 2025, where the controller moves the shards.
//
// # Limitations
//
// A group of servers is modelled as one process that does not fail. Each client makes one request to each shard.
package shardkv
