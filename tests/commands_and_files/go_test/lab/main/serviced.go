package main

import (
	"os"

	"lab/service"
	"lab/tester"
)

func main() {
	tester.InitDaemon(os.Args[len(os.Args)-1], &service.Service{})
}
