module example.com/mapreduce

go 1.22
