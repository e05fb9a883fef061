// Takes the place of the tester's RPCs over sockets. A call starts a goroutine in the group of its server.

package sockrpc

import (
	"log"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"LAB/labrpc"
)

const (
	// The nanoseconds that a request or a reply would take in the encodings and system calls that are left out.
	// They take about three times as long as decoding a small request and encoding its reply.
	messageWork = 30000

	// The lab connects at this pace, which decides how long a restart takes.
	dialInterval = 100 * time.Millisecond
	dialsMax     = 100
)

// listeners has the servers by their names.
var listeners sync.Map

// SockName returns no path, because the tester removes that file.
func SockName(string) string { return "" }

type RPCSrv struct {
	name     string
	services *labrpc.Server
	group    *runtime.VirtualTimeGroup
	// The channel is nil in the test, which outlives all calls.
	died <-chan struct{}
}

func NewRPCSrv(name string) *RPCSrv {
	server := &RPCSrv{name: name, services: labrpc.MakeServer()}
	if process := Own(); process != nil {
		server.group, server.died = process.group, process.death.raised
	}
	listeners.Store(name, server)
	return server
}

func (server *RPCSrv) Name() string { return server.name }

// Close only stops listening. Links that exist go on working.
func (server *RPCSrv) Close() { listeners.Delete(server.name) }

func (server *RPCSrv) AddService(receiver any) {
	server.services.AddService(labrpc.MakeService(receiver))
}

type RPCClnt struct {
	name    string
	server  *RPCSrv
	closing *signal
}

func NewRPCClnt(name, serverName string) *RPCClnt {
	for dials := 0; dials < dialsMax; dials++ {
		if server, isThere := listeners.Load(serverName); isThere {
			return &RPCClnt{name, server.(*RPCSrv), newSignal()}
		}
		time.Sleep(dialInterval)
	}
	log.Fatalf("%s can't connect to %s", name, serverName)
	return nil
}

func (link *RPCClnt) Server() string { return link.server.name }

func (link *RPCClnt) Close() { link.closing.raise() }

func (link *RPCClnt) RPC(method string, request []byte) ([]byte, bool) {
	server := link.server
	runtime.VirtualTimeWork(messageWork + len(request))
	select {
	// A server whose state was saved for its restart must not be heard again.
	case <-link.closing.raised:
		return nil, false
	case <-server.died:
		return nil, false
	default:
	}
	var reply []byte
	var isAnswered bool
	done := make(chan struct{})
	go func() {
		server.group.Join()
		reply, isAnswered = server.services.Dispatch(server.name, method, link.name, request)
		runtime.VirtualTimeWork(messageWork + len(reply)/2)
		close(done)
	}()
	select {
	case <-done:
		return reply, isAnswered
	case <-link.closing.raised:
	case <-server.died:
	}
	return nil, false
}

func (link *RPCClnt) RPCMarshall(method string, request, reply any) bool {
	encoded, isAnswered := link.RPC(method, labrpc.Marshall(request))
	if isAnswered {
		labrpc.Unmarshall(encoded, reply)
	}
	return isAnswered
}

// signal is a channel that may be closed more than once.
type signal struct {
	raised   chan struct{}
	isRaised atomic.Bool
}

func newSignal() *signal { return &signal{raised: make(chan struct{})} }

func (signal *signal) raise() {
	if !signal.isRaised.Swap(true) {
		close(signal.raised)
	}
}
