// A small tester for the Raft in tests/mit. As in the lab until 2025, a killed peer keeps running.
package raft

import (
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"6.5840/labrpc"
	"6.5840/raftapi"
	tester "6.5840/tester1"
)

const peers = 3

type config struct {
	*testing.T
	network        *labrpc.Network
	takesSnapshots bool
	rafts          [peers]raftapi.Raft
	ends           [peers][]*labrpc.ClientEnd
	saved          [peers]*tester.Persister
	applied        [peers]*int64
	isConnected    [peers]bool
	agreed         int
}

func TestRestarts(t *testing.T)  { exercise(&config{T: t}) }
func TestSnapshots(t *testing.T) { exercise(&config{T: t, takesSnapshots: true}) }

func exercise(c *config) {
	c.network = labrpc.MakeNetwork()
	c.restartAll()
	for round := 0; round < 2; round++ {
		// The old leader returns with a high term and a short log when the new one has gone.
		old := c.agree()
		c.start(old)
		c.connect(old, false)
		c.agree()
		c.agree()
		next := c.agree()
		c.connect(next, false)
		c.connect(old, true)
		c.agree()
		c.connect(next, true)
		c.agree()
		c.restartAll()
	}
}

func (c *config) restartAll() {
	for me := range c.rafts {
		c.start(me)
	}
}

func (c *config) start(me int) {
	c.connect(me, false)
	c.network.DeleteServer(me)
	saved := &tester.Persister{}
	if old := c.saved[me]; old != nil {
		saved.Save(old.ReadRaftState(), old.ReadSnapshot())
	}
	c.saved[me], c.ends[me], c.applied[me] = saved, nil, new(int64)
	for to := range c.rafts {
		c.ends[me] = append(c.ends[me], c.network.MakeEnd(to))
	}
	applyCh := make(chan raftapi.ApplyMsg)
	c.rafts[me] = Make(c.ends[me], me, saved, applyCh)
	if c.takesSnapshots {
		go c.applierSnap(c.rafts[me], c.applied[me], applyCh)
	} else {
		go applier(c.applied[me], applyCh)
	}
	c.network.AddServer(me, c.rafts[me])
	c.connect(me, true)
}

func applier(applied *int64, applyCh chan raftapi.ApplyMsg) {
	for m := range applyCh {
		atomic.StoreInt64(applied, int64(m.CommandIndex))
	}
}

func (c *config) applierSnap(raft raftapi.Raft, applied *int64, applyCh chan raftapi.ApplyMsg) {
	for m := range applyCh {
		if m.CommandValid && m.CommandIndex%2 == 0 {
			raft.Snapshot(m.CommandIndex, []byte(fmt.Sprint(m.CommandIndex)))
		}
		atomic.StoreInt64(applied, int64(m.CommandIndex+m.SnapshotIndex))
	}
}

func (c *config) connect(me int, isOn bool) {
	c.isConnected[me] = isOn
	for from, ends := range c.ends {
		for to, end := range ends {
			c.network.Enable(end, c.isConnected[from] && c.isConnected[to])
		}
	}
}

// agree submits one command, always with the same value, and returns the leader.
func (c *config) agree() (leader int) {
	time.Sleep(5 * time.Second)
	c.agreed++
	for me, raft := range c.rafts {
		if c.isConnected[me] {
			if _, _, isLeader := raft.Start(1); isLeader {
				leader = me
			}
		}
	}
	time.Sleep(2500 * time.Millisecond)
	for me, applied := range c.applied {
		if c.isConnected[me] && atomic.LoadInt64(applied) != int64(c.agreed) {
			c.Fatal("no agreement")
		}
	}
	return leader
}
