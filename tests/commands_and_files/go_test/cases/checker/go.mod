module example.org/checker

go 1.19
