package tester

// WithContents lets the judge's disk read and set the contents. It also fits a persister that a student has extended.
func (ps *Persister) WithContents(use func(raftstate, snapshot *[]byte)) {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	use(&ps.raftstate, &ps.snapshot)
}
