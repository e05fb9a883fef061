module standins

go 1.13
