module cases

go 1.19

require example.org/checker v0.0.0

replace example.org/checker => ./checker
