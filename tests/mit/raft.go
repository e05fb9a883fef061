// A small Raft with the interface of MIT's lab. The tests in tests/commands_and_files/mit copy it into each layout of the lab,
// and plant their bugs in it.
package raft

import (
	"bytes"
	"fmt"
	"math/rand"
	"sort"
	"sync"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
	"6.5840/raftapi"
	tester "6.5840/tester1"
)

const heartbeat = 100 * time.Millisecond

type Entry struct {
	Term    int
	Command interface{}
}

// Saved is the persistent state. Log[0] is the last entry of the snapshot, and has the index First.
type Saved struct {
	Term, Vote, First int
	Log               []Entry
}

type Raft struct {
	Saved
	mu        sync.Mutex
	committed *sync.Cond
	peers     []*labrpc.ClientEnd
	me        int
	persister *tester.Persister
	snapshot  []byte
	isLeader  bool
	deadline  time.Time
	commit    int
	next      []int
	match     []int
}

type VoteArgs struct{ Term, Candidate, LastLogIndex, LastLogTerm int }

type VoteReply struct {
	Term        int
	VoteGranted bool
}

type AppendArgs struct {
	Term, PrevLogIndex, PrevLogTerm, LeaderCommit int
	Entries                                       []Entry
}

type SnapshotArgs struct {
	Term, LastIndex, LastTerm int
	Data                      []byte
}

type AppendReply struct {
	Term, Retry int
	Success     bool
}

func Make(peers []*labrpc.ClientEnd, me int, persister *tester.Persister, applyCh chan raftapi.ApplyMsg) raftapi.Raft {
	rf := &Raft{peers: peers, me: me, persister: persister, snapshot: persister.ReadSnapshot()}
	rf.committed = sync.NewCond(&rf.mu)
	if labgob.NewDecoder(bytes.NewReader(persister.ReadRaftState())).Decode(&rf.Saved) != nil {
		rf.Saved = Saved{Vote: -1, Log: []Entry{{}}}
	}
	rf.commit = rf.First
	rf.postponeElection()
	go rf.tick()
	go rf.apply(applyCh, rf.First)
	return rf
}

func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.Term, rf.isLeader
}

func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.isLeader {
		rf.Log = append(rf.Log, Entry{rf.Term, command})
		rf.persist()
		rf.broadcast()
	}
	return rf.last(), rf.Term, rf.isLeader
}

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if index > rf.First {
		rf.trim(index, rf.termAt(index), snapshot)
	}
}

func (rf *Raft) RequestVote(args *VoteArgs, reply *VoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observe(args.Term)
	lastTerm := rf.termAt(rf.last())
	isUpToDate := args.LastLogTerm > lastTerm || args.LastLogTerm == lastTerm && args.LastLogIndex >= rf.last()
	if args.Term == rf.Term && (rf.Vote == -1 || rf.Vote == args.Candidate) && isUpToDate {
		rf.Vote, reply.VoteGranted = args.Candidate, true
		rf.persist()
		rf.postponeElection()
	}
	reply.Term = rf.Term
}

func (rf *Raft) AppendEntries(args *AppendArgs, reply *AppendReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	previous := args.PrevLogIndex
	if !rf.follows(args.Term, reply) || previous < rf.First || previous > rf.last() || rf.termAt(previous) != args.PrevLogTerm {
		return
	}
	for place, entry := range args.Entries {
		if index := previous + 1 + place; index > rf.last() || rf.termAt(index) != entry.Term {
			rf.Log = append(rf.Log[:index-rf.First], args.Entries[place:]...)
			rf.persist()
			break
		}
	}
	if end := previous + len(args.Entries); end < args.LeaderCommit {
		rf.commitTo(end)
	} else {
		rf.commitTo(args.LeaderCommit)
	}
	reply.Success = true
}

func (rf *Raft) InstallSnapshot(args *SnapshotArgs, reply *AppendReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	reply.Success = rf.follows(args.Term, reply)
	if reply.Success && args.LastIndex > rf.commit {
		rf.trim(args.LastIndex, args.LastTerm, args.Data)
		rf.commitTo(args.LastIndex)
	}
}

func (rf *Raft) last() int { return rf.First + len(rf.Log) - 1 }

func (rf *Raft) termAt(index int) int { return rf.Log[index-rf.First].Term }

func (rf *Raft) persist() {
	var state bytes.Buffer
	if err := labgob.NewEncoder(&state).Encode(rf.Saved); err != nil {
		panic(err)
	}
	rf.persister.Save(state.Bytes(), rf.snapshot)
}

func (rf *Raft) trim(index, term int, snapshot []byte) {
	log := []Entry{{Term: term}}
	if index <= rf.last() && rf.termAt(index) == term {
		log = append(log, rf.Log[index-rf.First+1:]...)
	}
	rf.First, rf.Log, rf.snapshot = index, log, snapshot
	rf.persist()
}

func (rf *Raft) observe(term int) {
	if term > rf.Term {
		rf.Term, rf.Vote, rf.isLeader = term, -1, false
		rf.persist()
	}
}

// follows returns true if a request comes from the current leader.
func (rf *Raft) follows(term int, reply *AppendReply) bool {
	rf.observe(term)
	reply.Term, reply.Retry = rf.Term, rf.commit+1
	if term == rf.Term {
		rf.postponeElection()
	}
	return term == rf.Term
}

func (rf *Raft) postponeElection() {
	rf.deadline = time.Now().Add(3*heartbeat + time.Duration(rand.Int63n(int64(4*heartbeat))))
}

func (rf *Raft) commitTo(index int) {
	if index > rf.commit {
		rf.commit = index
		rf.committed.Signal()
	}
}

func (rf *Raft) tick() {
	for {
		time.Sleep(heartbeat/2 + time.Duration(rand.Int63n(int64(heartbeat/2))))
		rf.mu.Lock()
		if rf.isLeader {
			rf.postponeElection()
			rf.broadcast()
		} else if time.Now().After(rf.deadline) {
			rf.campaign()
		}
		rf.mu.Unlock()
	}
}

func (rf *Raft) campaign() {
	rf.Term, rf.Vote = rf.Term+1, rf.me
	rf.persist()
	rf.postponeElection()
	args, votes := VoteArgs{rf.Term, rf.me, rf.last(), rf.termAt(rf.last())}, 1
	ask := func(peer *labrpc.ClientEnd) {
		var reply VoteReply
		if !peer.Call("Raft.RequestVote", &args, &reply) {
			return
		}
		rf.mu.Lock()
		defer rf.mu.Unlock()
		rf.observe(reply.Term)
		if reply.VoteGranted && rf.Term == args.Term {
			if votes++; votes == len(rf.peers)/2+1 {
				rf.lead()
			}
		}
	}
	for place, peer := range rf.peers {
		if place != rf.me {
			go ask(peer)
		}
	}
}

func (rf *Raft) lead() {
	fmt.Printf("peer %d leads term %d\n", rf.me, rf.Term)
	rf.isLeader, rf.next, rf.match = true, nil, make([]int, len(rf.peers))
	for range rf.peers {
		rf.next = append(rf.next, rf.last()+1)
	}
	rf.broadcast()
}

func (rf *Raft) broadcast() {
	for peer, next := range rf.next {
		if peer == rf.me {
			continue
		} else if next <= rf.First {
			args := SnapshotArgs{rf.Term, rf.First, rf.Log[0].Term, rf.snapshot}
			go rf.replicate(peer, "Raft.InstallSnapshot", &args, rf.Term, rf.First)
		} else {
			args := AppendArgs{rf.Term, next - 1, rf.termAt(next - 1), rf.commit, append([]Entry{}, rf.Log[next-rf.First:]...)}
			go rf.replicate(peer, "Raft.AppendEntries", &args, rf.Term, rf.last())
		}
	}
}

// replicate sends a request from this term, which brings a follower up to the index end.
func (rf *Raft) replicate(peer int, method string, args interface{}, term, end int) {
	var reply AppendReply
	if !rf.peers[peer].Call(method, args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observe(reply.Term)
	if rf.Term != term {
		return
	}
	if !reply.Success {
		rf.next[peer] = reply.Retry
		return
	}
	if end > rf.match[peer] {
		rf.match[peer] = end
	}
	rf.next[peer], rf.match[rf.me] = rf.match[peer]+1, rf.last()
	sorted := append([]int{}, rf.match...)
	sort.Ints(sorted)
	if index := sorted[(len(sorted)-1)/2]; index > rf.commit && rf.termAt(index) == rf.Term {
		rf.commitTo(index)
	}
}

func (rf *Raft) apply(applyCh chan raftapi.ApplyMsg, applied int) {
	for {
		rf.mu.Lock()
		for applied >= rf.commit {
			rf.committed.Wait()
		}
		var message raftapi.ApplyMsg
		if applied < rf.First {
			applied = rf.First
			message = raftapi.ApplyMsg{SnapshotValid: true, Snapshot: rf.snapshot, SnapshotIndex: applied, SnapshotTerm: rf.Log[0].Term}
		} else {
			applied++
			message = raftapi.ApplyMsg{CommandValid: true, Command: rf.Log[applied-rf.First].Command, CommandIndex: applied}
		}
		rf.mu.Unlock()
		applyCh <- message
	}
}
