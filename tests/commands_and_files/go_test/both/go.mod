module both

// Until this version, the rounds of a loop share their variable.
go 1.21
