// Records the calls into each peer, and its messages on applyCh. This file is added to the lab's labrpc.

package labrpc

import (
	"fmt"
	"hash/fnv"
	"os"
	"path"
	"reflect"
	"runtime"
	"time"
)

// RecordedPeer is one life of a peer, from Make until the tester removes it from the network.
type RecordedPeer struct {
	me       int
	ownEnd   interface{}
	isKilled bool
	// The Raft state in the persister.
	state reflect.Value
	// The last index that was applied in this life, and the commands that were applied in any.
	last    int
	applied map[int]string
	// The Raft and its channel are kept, so that no later life gets their addresses.
	handles []interface{}
}

var (
	// RecordsSnapshots is true if the test takes snapshots.
	RecordsSnapshots bool
	// RecordedTester holds the names of the tester's files, which share their package with the solution.
	RecordedTester map[string]bool

	recordedOutput, recordedStart = os.Stdout, time.Now()
	// The latest life of each peer, and all lives by the addresses of their handles.
	recordedLives   = map[int]*RecordedPeer{}
	recordedHandles = map[uintptr]*RecordedPeer{}
	// The indices of the tester's snapshots by their hash. Decoding one would change the run.
	recordedSnapshots = map[uint64][]int{}
)

// Recorded returns the peer with this Raft or applyCh, or nil while Make is still running.
func Recorded(handle interface{}) *RecordedPeer {
	return recordedHandles[reflect.ValueOf(handle).Pointer()]
}

// RecordBoot precedes Make.
func RecordBoot(ends []*ClientEnd, me int, persister, applyCh interface{}) *RecordedPeer {
	peer := &RecordedPeer{me: me, ownEnd: ends[me].endname, applied: map[int]string{}}
	if earlier := recordedLives[me]; earlier != nil {
		earlier.isKilled, peer.applied = true, earlier.applied
	}
	recordedLives[me] = peer
	peer.Owns(applyCh)
	for to, end := range ends {
		recordedLinks[end.endname] = &recordedLink{from: peer, to: to}
	}
	// The persister's methods would take its lock.
	saved, snapshot := reflect.ValueOf(persister).Elem(), 0
	if len(recordedSnapshots) > 0 {
		snapshot = recordedIndex(saved.FieldByName("snapshot").Bytes(), 0)
	}
	peer.state = saved.FieldByName("raftstate")
	peer.record(`"boot":{"peers":%d,"state_bytes":%d,"snapshot":%d}`, len(ends), peer.state.Len(), snapshot)
	recordReliable(!recordedUnreliable)
	return peer
}

func (peer *RecordedPeer) Owns(handle interface{}) {
	peer.handles = append(peer.handles, handle)
	recordedHandles[reflect.ValueOf(handle).Pointer()] = peer
}

func (peer *RecordedPeer) State(term int, isLeader bool) (int, bool) {
	peer.record(`"event":{"state":{"term":%d,"is_leader":%t}}`, term, isLeader)
	return term, isLeader
}

// Offered precedes Start. It also records a killed peer, which may still save the command.
func (peer *RecordedPeer) Offered(command interface{}) {
	if peer != nil {
		recordFact(peer.me, `"offered":{"command":%s}`, Render(reflect.ValueOf(command)))
	}
}

// Started follows Start. A solution may call Start itself, to add a no-op.
func (peer *RecordedPeer) Started(command interface{}, index, term int, isLeader bool) (int, int, bool) {
	if isLeader {
		_, caller, _, _ := runtime.Caller(2)
		isOwn := !RecordedTester[path.Base(caller)]
		peer.record(`"start":{"command":%s,"index":%d,"term":%d,"is_own":%t}`, Render(reflect.ValueOf(command)), index, term, isOwn)
	} else {
		peer.record(`"refused":{"command":%s}`, Render(reflect.ValueOf(command)))
	}
	return index, term, isLeader
}

// Snapshot reports no size of the state, because the tester checks that itself. Its result runs when Snapshot returns.
func (peer *RecordedPeer) Snapshot(index int, snapshot []byte) func() {
	hash := recordedHash(snapshot)
	recordedSnapshots[hash] = append(recordedSnapshots[hash], index)
	peer.record(`"event":{"snapshot":{"index":%d,"state_bytes":0}}`, index)
	if peer == nil {
		return func() {}
	}
	before := peer.state.Len()
	return func() { peer.record(`"trimmed":{"has_shrunk":%t}`, peer.state.Len() < before) }
}

func (peer *RecordedPeer) Installed(index int, snapshot []byte, isTaken bool) bool {
	if isTaken {
		holds := recordedIndex(snapshot, index)
		// Missing bytes count as damaged, not as those of a snapshot through index 0.
		if holds == 0 && index != 0 {
			holds = -1
		}
		peer.record(`"event":{"install":{"index":%d,"holds":%d}}`, index, holds)
	}
	return isTaken
}

// Applied takes an ApplyMsg. If the tester asksFirst, a snapshot counts only when CondInstallSnapshot accepts it.
func (peer *RecordedPeer) Applied(message interface{}, asksFirst bool) {
	field := reflect.ValueOf(message).FieldByName
	if RecordsSnapshots && field("SnapshotValid").Bool() {
		peer.Installed(int(field("SnapshotIndex").Int()), field("Snapshot").Bytes(), !asksFirst)
	} else if field("CommandValid").Bool() {
		peer.apply(int(field("CommandIndex").Int()), string(Render(field("Command"))))
	}
}

// AppliedOlder takes the ApplyMsg of older labs, which has no CommandValid.
func (peer *RecordedPeer) AppliedOlder(message interface{}) {
	field := reflect.ValueOf(message).FieldByName
	if flag := field("UseSnapshot"); !flag.IsValid() || !flag.Bool() {
		peer.apply(int(field("Index").Int()), string(Render(field("Command"))))
	}
}

func (peer *RecordedPeer) apply(index int, command string) {
	// Without snapshots, the tester lets a peer repeat or skip commands that it has applied, so neither is a cause.
	if !RecordsSnapshots {
		if index <= peer.last && peer.applied[index] == command {
			return
		}
		if index > peer.last+1 && peer.applied[index-1] != "" {
			peer.record(`"event":{"resume":{"index":%d}}`, index-1)
		}
		peer.last, peer.applied[index] = index, command
	}
	peer.record(`"apply":{"command":%s,"index":%d}`, command, index)
}

func (peer *RecordedPeer) isAlive() bool { return peer != nil && !peer.isKilled }

func (peer *RecordedPeer) record(format string, values ...interface{}) {
	if peer.isAlive() {
		recordFact(peer.me, format, values...)
	}
}

// recordFact begins a new line, because the solution's last print may not have ended its own.
func recordFact(node int, format string, values ...interface{}) {
	fact, at := fmt.Sprintf(format, values...), time.Since(recordedStart).Microseconds()
	fmt.Fprintf(recordedOutput, "\n\x1frecord {\"at_us\":%d,\"node\":%d,\"fact\":{%s}}\n", at, node, fact)
}

// recordedIndex returns the last index of a snapshot: 0 if it is empty, and -1 if the tester has not made it. In 2021
// a snapshot holds only one command, so equal ones can have several indices.
func recordedIndex(snapshot []byte, claimed int) int {
	if len(snapshot) == 0 {
		return 0
	}
	index := -1
	for _, index = range recordedSnapshots[recordedHash(snapshot)] {
		if index == claimed {
			break
		}
	}
	return index
}

func recordedHash(snapshot []byte) uint64 {
	hash := fnv.New64a()
	hash.Write(snapshot)
	return hash.Sum64()
}
