package tester

import (
	"fmt"

	"lab/tester/sockrpc"
)

var rpcc *sockrpc.RPCClnt

// Signal calls the test from a server.
func Signal() { rpcc.RPCMarshall("Signal", 0, new(int)) }

func Annotate(tag, desp, details string) { Signal() }

func AnnotatePoint(texts ...string) { fmt.Println(texts) }
