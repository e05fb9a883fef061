// Records the RPCs between peers, and the faults of the network. This file is added to the lab's labrpc.
//
// The hooks use no locks, channels, goroutines or gob, which would change the run. They need no locks either, because
// in virtual time no other goroutine runs until one of those is used.

package labrpc

import (
	"bytes"
	"reflect"
	"strings"
)

type recordedLink struct {
	from *RecordedPeer
	to   int
	// The calls that have neither ended nor been forwarded, oldest first.
	pending []*recordedCall
}

type recordedCall struct {
	id      int
	link    *recordedLink
	method  string
	args    interface{}
	encoded []byte
}

var (
	// The links by the names of their ends.
	recordedLinks = map[interface{}]*recordedLink{}
	// The calls by the address of their encoded request, which the network passes on without copying it.
	recordedCalls = map[*byte]*recordedCall{}
	recordedCount int

	recordedNetwork    *Network
	recordedUnreliable bool
	recordedForwarding bool
)

func recordCall(end *ClientEnd, method string, args interface{}) *recordedCall {
	return &recordedCall{link: recordedLinks[end.endname], method: method[strings.LastIndex(method, ".")+1:], args: args}
}

// sent records the request as soon as it is encoded, because the solution may change its arguments before or after that.
func (call *recordedCall) sent(encoded []byte) []byte {
	if link := call.link; link != nil && link.from.isAlive() && len(encoded) > 0 {
		recordedCount++
		call.id, call.encoded = recordedCount, encoded
		recordedCalls[&encoded[0]] = call
		link.pending = append(link.pending, call)
		link.from.record(`"request":{"id":%d,"to":%d,"method":%q,"args":%s}`, call.id, link.to, call.method, Render(reflect.ValueOf(call.args)))
	}
	return encoded
}

// recordForward finds a call again after the tester of 2026 has copied it out of its server. Equal calls may swap their
// records here, so a record ends when Forward returns, and not when its own Call does.
func recordForward(end *ClientEnd, encoded []byte) *recordedCall {
	recordedForwarding = true
	isSame := func(call *recordedCall) bool { return bytes.Equal(call.encoded, encoded) }
	call := recordedLinks[end.endname].take(isSame)
	if call != nil {
		delete(recordedCalls, &call.encoded[0])
		call.encoded, recordedCalls[&encoded[0]] = encoded, call
	}
	return call
}

func (call *recordedCall) returned(isAnswered bool) bool {
	if recordedForwarding {
		return isAnswered
	}
	return call.ended(isAnswered)
}

func (call *recordedCall) ended(isAnswered bool) bool {
	if call != nil && call.id != 0 {
		call.link.take(func(other *recordedCall) bool { return other == call })
		delete(recordedCalls, &call.encoded[0])
		call.link.from.record(`"returned":{"id":%d,"is_answered":%t}`, call.id, isAnswered)
	}
	return isAnswered
}

// take removes the oldest pending call that fits.
func (link *recordedLink) take(fits func(*recordedCall) bool) *recordedCall {
	for place := 0; link != nil && place < len(link.pending); place++ {
		if call := link.pending[place]; fits(call) {
			link.pending = append(link.pending[:place], link.pending[place+1:]...)
			return call
		}
	}
	return nil
}

// recordHandler calls a handler with its receiver, its arguments and its reply.
func recordHandler(encoded []byte, handler reflect.Value, values []reflect.Value) {
	if len(encoded) == 0 || recordedCalls[&encoded[0]] == nil {
		handler.Call(values)
		return
	}
	id, peer := recordedCalls[&encoded[0]].id, Recorded(values[0].Interface())
	peer.record(`"arrived":{"id":%d}`, id)
	hasReturned := false
	defer func() {
		if !hasReturned {
			peer.record(`"panicked":{"id":%d,"args":%s}`, id, Render(values[1]))
		}
	}()
	handler.Call(values)
	hasReturned = true
	peer.record(`"reply":{"id":%d,"reply":%s}`, id, Render(values[2]))
}

// recordEnable watches only a peer's link to itself. Raft's tests switch all links of a peer together.
func recordEnable(network *Network, name interface{}, isOn bool) {
	if link := recordedLinks[name]; link != nil && link.to == link.from.me {
		if network != recordedNetwork {
			recordedNetwork = network
			recordFact(0, `"network":{}`)
		}
		link.from.record(`"connected":{"is_on":%t}`, isOn)
	}
}

// recordDelete mutes a peer. Its goroutines may run on, but no other peer hears them, and their saves are discarded.
func recordDelete(network *Network, server interface{}) {
	for _, peer := range recordedLives {
		if network.connections[peer.ownEnd] == server {
			peer.record(`"killed":{}`)
			peer.isKilled = true
		}
	}
}

func recordReliable(isOn bool) {
	recordedUnreliable = !isOn
	if len(recordedLives) > 0 {
		recordFact(0, `"reliable":{"is_on":%t}`, isOn)
	}
}
