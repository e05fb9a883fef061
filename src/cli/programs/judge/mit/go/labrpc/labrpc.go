// Package labrpc stands in for the course's package of that name. Its calls travel through the judge's network.
package labrpc

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
	"fmt"
	"math/rand"
	"reflect"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"standins/labgob"
	"standins/wire"
)

const (
	// The longest times after which Call returns false: for a dropped message, for a peer that is cut off or down,
	// and for a call of whose fate the judge says nothing.
	droppedDelay     = 27 * time.Millisecond
	unreachableDelay = 3 * time.Second
	callTimeout      = 7 * time.Second
)

// Body is the body of a request, of a reply, or of the judge's notice that one of the two was lost.
type Body struct {
	Type      string          `json:"type"`
	ID        int64           `json:"msg_id,omitempty"`
	InReplyTo int64           `json:"in_reply_to,omitempty"`
	Args      json.RawMessage `json:"args,omitempty"`
	Reply     json.RawMessage `json:"reply,omitempty"`
	Gob       []byte          `json:"gob,omitempty"`
}

// ClientEnd is the connection to one peer.
type ClientEnd struct{ peer string }

var (
	lastID int64
	// The channel of each call that waits for its reply, by ID.
	waiting sync.Map
	// The reflect.Value whose methods are the handlers.
	service atomic.Value
)

// Connect returns a connection to each peer. The number of the start keeps a reply to an earlier process from being
// taken for a reply to this one.
func Connect(peers []string, start int64) []*ClientEnd {
	lastID = start * 10000000
	ends := make([]*ClientEnd, len(peers))
	for place, peer := range peers {
		ends[place] = &ClientEnd{peer}
	}
	return ends
}

// Serve makes the methods of a value the handlers.
func Serve(receiver reflect.Value) { service.Store(receiver) }

// Call sends a request and waits for the reply. It returns false if either was lost.
func (end *ClientEnd) Call(method string, args interface{}, reply interface{}) bool {
	name := method[strings.LastIndex(method, ".")+1:]
	if receiver, isSet := service.Load().(reflect.Value); isSet {
		// A wrong name is reported here, where the traceback has the student's line.
		handler(receiver, name)
	}
	request := Body{Type: name, ID: atomic.AddInt64(&lastID, 1)}
	request.Gob, request.Args = encode(reflect.ValueOf(args))
	answers := make(chan Body, 1)
	waiting.Store(request.ID, answers)
	defer waiting.Delete(request.ID)
	timeout := time.NewTimer(callTimeout)
	defer timeout.Stop()
	wire.Send(end.peer, request)
	select {
	case answer := <-answers:
		switch answer.Type {
		case "dropped":
			time.Sleep(time.Duration(rand.Int63n(int64(droppedDelay))))
		case "unreachable":
			time.Sleep(time.Duration(rand.Int63n(int64(unreachableDelay))))
		default:
			checkFresh(name, reply)
			decode(answer.Gob, reply)
			return true
		}
	case <-timeout.C:
	}
	return false
}

// Receive takes a message from a peer or from the judge. Each handler runs in a goroutine of its own.
func Receive(from string, body Body) {
	if body.InReplyTo == 0 {
		go handle(from, body)
	} else if answers, isAwaited := waiting.Load(body.InReplyTo); isAwaited {
		waiting.Delete(body.InReplyTo)
		answers.(chan Body) <- body
	}
}

func handle(from string, request Body) {
	method := handler(service.Load().(reflect.Value), request.Type)
	args, reply := reflect.New(method.Type().In(0)), reflect.New(method.Type().In(1).Elem())
	decode(request.Gob, args.Interface())
	method.Call([]reflect.Value{args.Elem(), reply})
	answer := Body{Type: request.Type + "Reply", InReplyTo: request.ID}
	answer.Gob, answer.Reply = encode(reply)
	wire.Send(from, answer)
}

func handler(receiver reflect.Value, name string) reflect.Value {
	method := receiver.MethodByName(name)
	if !method.IsValid() || method.Type().NumIn() != 2 || method.Type().In(1).Kind() != reflect.Ptr {
		panic(fmt.Sprintf("labrpc: there is no handler %s(args, *reply); its name must begin with a capital letter", name))
	}
	return method
}

// encode returns a value in gob, and the same in JSON for the report. The JSON is made from a decoded copy, because
// the solution may change the original meanwhile.
func encode(value reflect.Value) ([]byte, json.RawMessage) {
	labgob.CheckFields(value.Type())
	var encoded bytes.Buffer
	if err := gob.NewEncoder(&encoded).EncodeValue(value); err != nil {
		panic(fmt.Sprintf("labrpc: %s can't be sent: %v", value.Type(), err))
	}
	decoded := reflect.New(value.Type())
	decode(encoded.Bytes(), decoded.Interface())
	return encoded.Bytes(), wire.Render(decoded)
}

func decode(encoded []byte, into interface{}) {
	if err := gob.NewDecoder(bytes.NewReader(encoded)).Decode(into); err != nil {
		panic(fmt.Sprintf("labrpc: %T can't be received: %v", into, err))
	}
}

// checkFresh warns about a reply that has been used before. Gob does not send zero values, so the old ones would stay.
func checkFresh(name string, reply interface{}) {
	value := reflect.Indirect(reflect.ValueOf(reply))
	if value.Kind() == reflect.Struct && !value.IsZero() {
		wire.Warn(fmt.Sprintf("A reply to %s was decoded into a struct that already had values. Those stay where the reply has 0 or false, so use a fresh struct for each call.", name))
	}
}
