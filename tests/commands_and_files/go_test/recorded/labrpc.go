// Package labrpc is a small network with those names of the lab's network that the recorder needs.
package labrpc

import (
	"bytes"
	"encoding/gob"
	"reflect"
	"strings"
	"sync"
	"time"
)

type Network struct {
	sync.Mutex
	connections, servers map[interface{}]interface{}
	enabled              map[interface{}]bool
}

type ClientEnd struct {
	endname interface{}
	network *Network
}

func MakeNetwork() *Network {
	return &Network{connections: map[interface{}]interface{}{}, servers: map[interface{}]interface{}{}, enabled: map[interface{}]bool{}}
}

// MakeEnd returns an end that is its own name.
func (network *Network) MakeEnd(server int) *ClientEnd {
	end := &ClientEnd{network: network}
	end.endname = end
	network.locked(func() { network.connections[end] = server })
	return end
}

func (network *Network) Enable(name interface{}, isOn bool) {
	network.locked(func() { network.enabled[name] = isOn })
}

func (network *Network) AddServer(name, receiver interface{}) {
	network.locked(func() { network.servers[name] = receiver })
}

func (network *Network) DeleteServer(name interface{}) { network.AddServer(name, nil) }

// Reliable does nothing, because this network loses messages only on disabled links.
func (network *Network) Reliable(isOn bool) {}

func (network *Network) locked(action func()) {
	network.Lock()
	defer network.Unlock()
	action()
}

func (end *ClientEnd) server() (receiver interface{}) {
	network := end.network
	network.locked(func() {
		if network.enabled[end] {
			receiver = network.servers[network.connections[end]]
		}
	})
	return
}

func (end *ClientEnd) Call(method string, args, reply interface{}) bool {
	var qb bytes.Buffer
	gob.NewEncoder(&qb).Encode(args)
	req := struct{ args []byte }{qb.Bytes()}
	time.Sleep(time.Millisecond)
	receiver := end.server()
	if receiver == nil {
		return false
	}
	copied := reflect.New(reflect.TypeOf(args).Elem())
	gob.NewDecoder(bytes.NewReader(req.args)).DecodeValue(copied)
	handler, _ := reflect.TypeOf(receiver).MethodByName(strings.TrimPrefix(method, "Raft."))
	function := handler.Func
	function.Call([]reflect.Value{reflect.ValueOf(receiver), copied, reflect.ValueOf(reply)})
	time.Sleep(time.Millisecond)
	return end.server() == receiver
}
