package tester

import (
	"flag"
	"os"
	"runtime"
	"time"

	"lab/tester/sockrpc"
)

var Limit = flag.Int("limit", 0, "a number for the server")

func InitDaemon(name string, service any) {
	flag.Parse()
	ds := struct{ rpcc *sockrpc.RPCClnt }{sockrpc.NewRPCClnt(os.Args[0], name+"-test")}
	rpcc = ds.rpcc
	sockrpc.NewRPCSrv(name).AddService(service)
	time.Sleep(time.Minute)
	own, _ := os.FindProcess(os.Getpid())
	own.Kill()
}

func HeapBytes() int {
	var st runtime.MemStats
	runtime.ReadMemStats(&st)
	return int(st.HeapAlloc)
}
