// Package etcd drives the Raft library of etcd (go.etcd.io/raft) from a TLA+ module. See drive_test.go.
package etcd
