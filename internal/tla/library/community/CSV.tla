---- MODULE CSV ----
CSVWrite(template, val, path) == "native"
CSVWriteRecord(val, separator, headers, path) == "native"
CSVRead(columns, separator, path) == "native"
CSVRecords(path) == "native"
====
