package tester

import "sync"

// Persister has the methods of every year's persister. In the older labs this file is part of the student's package,
// so it declares no other names than the original does.
type Persister struct {
	mu        sync.Mutex
	raftstate []byte
	snapshot  []byte
}

func MakePersister() *Persister { return &Persister{} }

func (ps *Persister) Save(raftstate []byte, snapshot []byte) { ps.update(&raftstate, &snapshot) }

func (ps *Persister) SaveStateAndSnapshot(raftstate []byte, snapshot []byte) {
	ps.update(&raftstate, &snapshot)
}

func (ps *Persister) SaveRaftState(raftstate []byte) { ps.update(&raftstate, nil) }

func (ps *Persister) SaveSnapshot(snapshot []byte) { ps.update(nil, &snapshot) }

func (ps *Persister) ReadRaftState() []byte { return ps.read(&ps.raftstate) }

func (ps *Persister) ReadSnapshot() []byte { return ps.read(&ps.snapshot) }

func (ps *Persister) RaftStateSize() int { return len(ps.ReadRaftState()) }

func (ps *Persister) SnapshotSize() int { return len(ps.ReadSnapshot()) }

// Copy returns a persister with the same contents, which does not survive a kill.
func (ps *Persister) Copy() *Persister {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	return &Persister{raftstate: ps.raftstate, snapshot: ps.snapshot}
}

func (ps *Persister) Checkpoint() *Persister { return ps.Copy() }

func (ps *Persister) read(part *[]byte) []byte {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	return append([]byte{}, *part...)
}

// update replaces the parts that are not nil.
func (ps *Persister) update(raftstate, snapshot *[]byte) {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	if raftstate != nil {
		ps.raftstate = append([]byte(nil), *raftstate...)
	}
	if snapshot != nil {
		ps.snapshot = append([]byte(nil), *snapshot...)
	}
}
