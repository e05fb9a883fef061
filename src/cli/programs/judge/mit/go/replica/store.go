package replica

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"reflect"
	"strconv"
	"sync"

	"standins/wire"
)

// The store takes a snapshot after this many entries, as the course's tester does.
const snapshotInterval = 10

// A command is an int, because the testers of the early years use no other type. Its decimal digits are the old value
// of a compare-and-set, the new value, and the key: 19010002 writes 1901 to key 2. A read is negative, and has the
// request's number in place of a value. The judge writes each value once, so no two commands are equal.
const (
	keyRange   = 10000
	valueRange = 10000000
	// No run has this many keys.
	keysMax = 2000
)

// isRequest is true if a store can have submitted this command. A solution may add commands of its own, such as a no-op
// that is 0, -1 or the largest int. The last two digits of a value or a request's number name a client.
func isRequest(command int) bool {
	number := int64(command)
	if number < 0 {
		number = -number
	}
	key, value := number%keyRange, number/keyRange%valueRange
	return value > 100 && value%100 > 0 && key < keysMax && number < keyRange*valueRange*valueRange
}

type request struct {
	Key, Value, From, To int64
}

// contents is the state of the store, and the form of its snapshots.
type contents struct {
	Index  int
	Values map[int64]int64
}

// store is a key-value store on applyCh. It reports what it receives, and leaves the verdict to the judge.
type store struct {
	contents
	disk *disk
	// The file that lists each command as it is applied, and its contents at the start.
	journal        *os.File
	earlier        []byte
	takesSnapshots bool
	// True if the lab's tester calls CondInstallSnapshot.
	asksFirst bool
	// The peer is set when isMade is closed.
	peer   peer
	isMade chan struct{}
	// The asker of each command that was submitted here.
	waiting sync.Map
}

type asker struct {
	client string
	id     int64
}

func newStore(saved *disk, takesSnapshots, asksFirst bool) *store {
	journal, earlier := openFile("applied", os.O_APPEND)
	return &store{
		journal:        journal,
		earlier:        earlier,
		contents:       contents{Values: map[int64]int64{}},
		disk:           saved,
		takesSnapshots: takesSnapshots,
		asksFirst:      asksFirst,
		isMade:         make(chan struct{}),
	}
}

// restore loads the saved snapshot, as a service does after a restart. It returns the result of load, or 0 for none.
func (s *store) restore(snapshot []byte) int {
	if s.takesSnapshots && len(snapshot) > 0 {
		return s.load(snapshot)
	}
	return 0
}

// load replaces the contents with a snapshot. It returns the snapshot's last index, or -1 if the bytes are no snapshot.
func (s *store) load(snapshot []byte) int {
	var loaded contents
	if json.Unmarshal(snapshot, &loaded) != nil || loaded.Values == nil {
		return -1
	}
	s.contents = loaded
	return s.Index
}

func (s *store) submit(client, kind string, id int64, asked request) {
	// Only one of Value and To is set.
	value := asked.From*valueRange + asked.To + asked.Value
	command := int(value*keyRange + asked.Key)
	if kind == "read" {
		number, _ := strconv.ParseInt(client[1:], 10, 64)
		command = -int((id*100+number)*keyRange + asked.Key)
	}
	// The command may be applied before Start returns.
	s.waiting.Store(command, asker{client, id})
	done := watch("Start")
	index, term, isLeader := s.peer.Start(command)
	done()
	if isLeader {
		wire.Report("start", wire.Fields{"command": command, "index": index, "term": term})
	} else {
		s.answer(command, wire.Fields{"type": "error", "code": 11})
	}
}

func (s *store) answer(command int, body wire.Fields) {
	if found, isAwaited := s.waiting.Load(command); isAwaited {
		s.waiting.Delete(command)
		body["in_reply_to"] = found.(asker).id
		wire.Send(found.(asker).client, body)
	}
}

// applyAll takes each ApplyMsg, in the form of any year.
func (s *store) applyAll(channel reflect.Value) {
	for {
		applied, isOpen := channel.Recv()
		if !isOpen {
			return
		}
		isSet := func(name string) bool {
			flag := field(applied, name)
			return flag.Kind() == reflect.Bool && flag.Bool()
		}
		index, command := int(field(applied, "CommandIndex", "Index").Int()), field(applied, "Command").Interface()
		hasFlag := field(applied, "CommandValid").IsValid()
		if s.takesSnapshots && isSet("SnapshotValid") {
			s.install(applied)
		} else if isSet("CommandValid") || !hasFlag && !isSet("UseSnapshot") {
			s.apply(index, command)
		} else if number, _ := command.(int); isRequest(number) && !isSet("SnapshotValid") {
			wire.Warn("A command was sent on applyCh without CommandValid: true, so the service has ignored it.")
		}
		pauseAt(afterMessage)
	}
}

func (s *store) apply(index int, command interface{}) {
	number, isNumber := command.(int)
	isOurs := isRequest(number)
	if !s.takesSnapshots {
		if s.Index == 0 && index > 1 {
			s.resume(index - 1)
		}
		_, err := fmt.Fprintln(s.journal, index, number)
		wire.Must(err)
	}
	if isNumber {
		wire.Report("apply", wire.Fields{"index": index, "command": number})
	} else {
		wire.Report("apply", wire.Fields{"index": index, "command": fmt.Sprintf("%.100s", fmt.Sprint(command))})
	}
	if index != s.Index+1 {
		return
	}
	s.Index = index
	if isOurs {
		s.answer(number, s.execute(int64(number)))
	}
	if s.takesSnapshots && (index+1)%snapshotInterval == 0 {
		s.takeSnapshot()
	}
}

// resume applies the commands of earlier lives again, through this index. Without snapshots, the course's tester
// remembers them across a restart, so a solution may persist lastApplied and go on from there.
func (s *store) resume(through int) {
	earlier := bytes.NewReader(s.earlier)
	for s.Index < through {
		var index, command int
		if _, err := fmt.Fscanln(earlier, &index, &command); err != nil {
			break
		}
		if index == s.Index+1 {
			s.Index = index
			if isRequest(command) {
				s.execute(int64(command))
			}
		}
	}
	if s.Index > 0 {
		wire.Report("resume", wire.Fields{"index": s.Index})
	}
}

// execute executes a command, and returns the answer for its client.
func (s *store) execute(command int64) wire.Fields {
	if command < 0 {
		if value, exists := s.Values[-command%keyRange]; exists {
			return wire.Fields{"type": "read_ok", "value": value}
		}
		return wire.Fields{"type": "error", "code": 20}
	}
	key, to, from := command%keyRange, command/keyRange%valueRange, command/keyRange/valueRange
	old, exists := s.Values[key]
	switch {
	case from == 0:
		s.Values[key] = to
		return wire.Fields{"type": "write_ok"}
	case !exists:
		return wire.Fields{"type": "error", "code": 20}
	case old != from:
		return wire.Fields{"type": "error", "code": 22}
	}
	s.Values[key] = to
	return wire.Fields{"type": "cas_ok"}
}

func (s *store) takeSnapshot() {
	<-s.isMade
	taker, exists := s.peer.(interface{ Snapshot(int, []byte) })
	if !exists {
		wire.Report("unusable", wire.Fields{"text": "the solution has no method Snapshot(index int, snapshot []byte)"})
		return
	}
	snapshot, _ := json.Marshal(s.contents)
	pauseAt(beforeSnapshot)
	stateBytes, _ := s.disk.contents()
	wire.Report("snapshot", wire.Fields{"index": s.Index, "state_bytes": stateBytes})
	defer watch("Snapshot")()
	taker.Snapshot(s.Index, snapshot)
}

func (s *store) install(applied reflect.Value) {
	snapshot := field(applied, "Snapshot").Bytes()
	term, index := int(field(applied, "SnapshotTerm").Int()), int(field(applied, "SnapshotIndex").Int())
	if s.asksFirst {
		<-s.isMade
		done := watch("CondInstallSnapshot")
		isWanted := s.peer.(interface{ CondInstallSnapshot(int, int, []byte) bool }).CondInstallSnapshot(term, index, snapshot)
		done()
		if !isWanted {
			return
		}
	}
	wire.Report("install", wire.Fields{"index": index, "holds": s.load(snapshot)})
}
