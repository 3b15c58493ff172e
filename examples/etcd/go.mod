module github.com/mcheck/mcheck/examples/etcd

go 1.26.0

replace github.com/mcheck/mcheck => ../..

require (
	github.com/mcheck/mcheck v0.0.0-00010101000000-000000000000
	go.etcd.io/raft/v3 v3.7.0
)

require (
	github.com/dustin/go-humanize v1.1.0 // indirect
	github.com/emirpasic/gods/v2 v2.0.0-alpha // indirect
	github.com/google/go-cmp v0.7.0 // indirect
	github.com/hbollon/go-edlib v1.8.0 // indirect
	golang.org/x/sync v0.24.0 // indirect
	golang.org/x/sys v0.49.0 // indirect
	golang.org/x/text v0.42.0 // indirect
	google.golang.org/protobuf v1.36.11 // indirect
)
