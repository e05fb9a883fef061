// Package sockrpc sends each call through a connection of its own.
package sockrpc

import (
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"time"

	"lab/labrpc"
)

func SockName(name string) string { return filepath.Join(os.TempDir(), "raftarium-lab-"+name) }

type RPCSrv struct {
	listener net.Listener
	services *labrpc.Server
}

func NewRPCSrv(name string) *RPCSrv {
	listener, err := net.Listen("unix", SockName(name))
	labrpc.Must(err)
	server := &RPCSrv{listener, labrpc.MakeServer()}
	go func() {
		for connection, err := listener.Accept(); err == nil; connection, err = listener.Accept() {
			go server.ServeRequest(connection)
		}
	}()
	return server
}

func (server *RPCSrv) Name() string { return server.listener.Addr().String() }

func (server *RPCSrv) Close() { server.listener.Close() }

func (server *RPCSrv) AddService(receiver any) {
	server.services.AddService(labrpc.MakeService(receiver))
}

func (server *RPCSrv) ServeRequest(connection net.Conn) {
	defer connection.Close()
	var method string
	var request []byte
	if _, err := fmt.Fscanf(connection, "%s %x\n", &method, &request); err == nil {
		reply, _ := server.services.Dispatch("", method, "", request)
		connection.Write(reply)
	}
}

type RPCClnt struct{ path string }

func NewRPCClnt(_, server string) *RPCClnt {
	for range 3000 {
		if connection, err := net.Dial("unix", SockName(server)); err == nil {
			connection.Close()
			return &RPCClnt{SockName(server)}
		}
		time.Sleep(10 * time.Millisecond)
	}
	panic("the server has not started")
}

func (link *RPCClnt) Server() string { return link.path }

func (link *RPCClnt) RPC(method string, request []byte) ([]byte, bool) {
	connection, err := net.Dial("unix", link.path)
	if err != nil {
		return nil, false
	}
	defer connection.Close()
	fmt.Fprintf(connection, "%s %x\n", method, request)
	reply, _ := io.ReadAll(connection)
	return reply, len(reply) > 0
}

func (link *RPCClnt) RPCMarshall(method string, request, reply any) bool {
	encoded, isAnswered := link.RPC(method, labrpc.Marshall(request))
	if isAnswered {
		labrpc.Unmarshall(encoded, reply)
	}
	return isAnswered
}
