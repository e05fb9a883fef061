// Package replica runs one peer of a student's Raft as a process of the judge. The types of the lab differ from year
// to year, so it reaches them by reflection.
package replica

import (
	"encoding/json"
	"fmt"
	"os"
	"reflect"
	"sync"

	"standins/labgob"
	"standins/labrpc"
	"standins/wire"
)

// peer is the part of the interface that is the same in all years.
type peer interface {
	Start(command interface{}) (int, int, bool)
	GetState() (int, bool)
}

type message struct {
	Src   string
	NowUs int64 `json:"now_us"`
	Body  struct {
		labrpc.Body
		request
		NodeID  string   `json:"node_id"`
		NodeIDs []string `json:"node_ids"`
		LogMax  *int     `json:"log_max"`
	}
}

// Run runs a peer until the judge closes its input. The arguments are the student's function Make, and true if
// the lab's tester calls CondInstallSnapshot.
func Run(makePeer interface{}, asksFirst bool) {
	maker := reflect.ValueOf(makePeer)
	if wrong := checkSignature(maker.Type()); wrong != "" {
		fmt.Fprintln(os.Stderr, wrong)
		os.Exit(2)
	}
	go watchCalls()
	var keys *store
	isStarted := make(chan struct{})
	serve(func(next *message) {
		switch next.Body.Type {
		case "tick":
		case "pause_reader":
			requestPause(afterMessage)
		case "pause_before_snapshot":
			requestPause(beforeSnapshot)
		case "end_pause":
			endPause()
		case "init":
			go func() {
				keys = start(maker, next, asksFirst)
				close(isStarted)
				wire.Send(next.Src, wire.Fields{"type": "init_ok", "in_reply_to": next.Body.ID})
			}()
		case "read", "write", "cas":
			go func() {
				<-isStarted
				keys.submit(next.Src, next.Body.Type, next.Body.ID, next.Body.request)
			}()
		default:
			labrpc.Receive(next.Src, next.Body.Body)
		}
	})
}

var input = json.NewDecoder(os.Stdin)

// read returns the judge's next message, or nil if there will be no more.
func read() *message {
	var next message
	if input.Decode(&next) != nil {
		return nil
	}
	return &next
}

// checkSignature returns the reason why Make can't be called, or nothing.
func checkSignature(maker reflect.Type) string {
	fits := maker.NumIn() == 4 && maker.NumOut() == 1 &&
		maker.In(0) == reflect.TypeOf([]*labrpc.ClientEnd{}) &&
		maker.In(1).Kind() == reflect.Int &&
		maker.In(2).Kind() == reflect.Ptr && maker.In(2).Implements(reflect.TypeOf((*persister)(nil)).Elem()) &&
		maker.In(3).Kind() == reflect.Chan && maker.In(3).Elem().Kind() == reflect.Struct
	if !fits {
		return fmt.Sprintf("Make is a %s, but the lab has Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg)", maker)
	}
	if !maker.Out(0).Implements(reflect.TypeOf((*peer)(nil)).Elem()) {
		return fmt.Sprintf("%s lacks Start(command interface{}) (int, int, bool) or GetState() (int, bool)", maker.Out(0))
	}
	applied := reflect.Zero(maker.In(3).Elem())
	if !field(applied, "Command").IsValid() || field(applied, "CommandIndex", "Index").Kind() != reflect.Int {
		return "ApplyMsg lacks Command, or both CommandIndex and Index"
	}
	return ""
}

// start calls Make with the saved state, and returns the store on top of the new peer.
func start(maker reflect.Value, init *message, asksFirst bool) *store {
	wire.Self = init.Body.NodeID
	me := 0
	for init.Body.NodeIDs[me] != wire.Self {
		me++
	}
	memory := reflect.New(maker.Type().In(2).Elem())
	saved := openDisk(memory.Interface().(persister))
	wire.BeforeOutput(saved.flush)
	stateBytes, snapshot := saved.contents()
	keys := newStore(saved, init.Body.LogMax != nil, asksFirst)
	wire.Report("boot", wire.Fields{"me": me, "state_bytes": stateBytes, "snapshot": keys.restore(snapshot)})

	// Some solutions send on the channel before Make returns.
	applied := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, maker.Type().In(3).Elem()), 0)
	go keys.applyAll(applied)
	ends := labrpc.Connect(init.Body.NodeIDs, init.Body.ID)
	var made reflect.Value
	wire.Reseed()
	reportDecoded(func() {
		defer watch("Make")()
		made = maker.Call([]reflect.Value{reflect.ValueOf(ends), reflect.ValueOf(me), memory, applied})[0]
	})
	wire.Reseed()

	keys.peer = made.Interface().(peer)
	labrpc.Serve(reflect.ValueOf(keys.peer))
	close(keys.isMade)
	go sample(keys.peer)
	return keys
}

// reportDecoded reports the values that labgob decodes during a call. During Make, those are the persisted state.
func reportDecoded(call func()) {
	var lock sync.Mutex
	var values []json.RawMessage
	labgob.Observer.Store(func(value reflect.Value) {
		lock.Lock()
		defer lock.Unlock()
		values = append(values, wire.Render(value))
	})
	call()
	labgob.Observer.Store(func(reflect.Value) {})
	lock.Lock()
	defer lock.Unlock()
	if text, _ := json.Marshal(values); len(values) > 0 {
		wire.Report("decoded", wire.Fields{"text": string(text)})
	}
}

// sample reports each change in the result of GetState.
func sample(raft peer) {
	lastTerm, wasLeader := -1, false
	for {
		done := watch("GetState")
		term, isLeader := raft.GetState()
		done()
		if term != lastTerm || isLeader != wasLeader {
			wire.Report("state", wire.Fields{"term": term, "is_leader": isLeader})
		}
		lastTerm, wasLeader = term, isLeader
		awaitSample()
	}
}

// field returns the first of these fields that a struct has.
func field(value reflect.Value, names ...string) reflect.Value {
	for _, name := range names {
		if found := value.FieldByName(name); found.IsValid() {
			return found
		}
	}
	return reflect.Value{}
}
