// Package labrpc encodes and dispatches calls. Like the lab's, its encoder has a mutex that all servers would share.
package labrpc

import (
	"bytes"
	"encoding/gob"
	"reflect"
	"sync"
)

var encoding sync.Mutex

func Marshall(value any) []byte {
	encoding.Lock()
	defer encoding.Unlock()
	var buffer bytes.Buffer
	Must(gob.NewEncoder(&buffer).Encode(value))
	return buffer.Bytes()
}

func Unmarshall(encoded []byte, value any) {
	Must(gob.NewDecoder(bytes.NewReader(encoded)).Decode(value))
}

func Must(err error) {
	if err != nil {
		panic(err)
	}
}

// Server has one service, whose methods take and return an int. Calls wait until it is added.
type Server struct {
	service reflect.Value
	ready   chan bool
}

func MakeServer() *Server { return &Server{ready: make(chan bool)} }

func MakeService(receiver any) reflect.Value { return reflect.ValueOf(receiver) }

func (server *Server) AddService(service reflect.Value) {
	server.service = service
	close(server.ready)
}

func (server *Server) Dispatch(_, method, _ string, request []byte) ([]byte, bool) {
	<-server.ready
	var argument int
	Unmarshall(request, &argument)
	return Marshall(server.service.MethodByName(method).Interface().(func(int) int)(argument)), true
}
