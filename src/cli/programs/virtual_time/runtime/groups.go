// Groups of goroutines stand in for processes. A new goroutine belongs to the group of the one that starts it.
//
// A killed group stops at once, and keeps its mutexes. So groups may share only the mutexes of libraries, under which
// no turn ends.

package runtime

import "unsafe"

// VirtualTimeGroup is one process. The test's own goroutines have the group nil.
type VirtualTimeGroup struct {
	// Owner is for the package that has started the group.
	Owner any
	// ID is the result of os.Getpid.
	ID int
	// Random is the global generator of math/rand.
	Random unsafe.Pointer

	isKilled bool
	gobNames *vtName
	times    *vtOwnTime
}

// vtName is a list, because the race detector watches append and maps even in the runtime.
type vtName struct {
	text string
	next *vtName
}

// No system has a process with such a number.
const vtFirstGroupID = 1 << 30

var vtGroups struct {
	count        int
	hasMainBegun bool
	// The names that were registered with gob by init functions, which every process would run, and by the test.
	gobNamesOfAll, gobNamesOfTest *vtName
}

func VirtualTimeNewGroup(owner any) *VirtualTimeGroup {
	vtGroups.count++
	return &VirtualTimeGroup{Owner: owner, ID: vtFirstGroupID + vtGroups.count}
}

func VirtualTimeOwnGroup() *VirtualTimeGroup {
	return getg().vt.group
}

// Join moves the caller into the group. It does not return if the group was killed.
func (group *VirtualTimeGroup) Join() {
	state := &getg().vt
	state.group.hideTimes()
	state.group = group
	group.showTimes()
	if state.isKilled() {
		vtPause(0)
	}
}

// Kill gives the group's goroutines no further turn. Their deferred calls never run, and their memory is not freed.
func (group *VirtualTimeGroup) Kill() {
	group.isKilled = true
}

func (state *vtGoroutine) isKilled() bool {
	return state.group != nil && state.group.isKilled
}

// vtDropKilled removes killed goroutines from the front of the queue.
func vtDropKilled() {
	for gp := vt.queue.ptr(); gp != nil && gp.vt.isKilled(); gp = vt.queue.ptr() {
		vt.queue = vtMerge(gp.vt.left, gp.vt.right)
	}
}

// VirtualTimeRegister records that the caller's process has registered a type with gob.
func VirtualTimeRegister(name string) {
	if names := vtOwnGobNames(); !(*names).has(name) {
		*names = &vtName{name, *names}
	}
}

// VirtualTimeIsRegistered is false if gob knows a name only because another process has registered it.
func VirtualTimeIsRegistered(name string) bool {
	return vtGroups.count == 0 || (*vtOwnGobNames()).has(name) || vtGroups.gobNamesOfAll.has(name)
}

func vtOwnGobNames() **vtName {
	if !vtGroups.hasMainBegun {
		return &vtGroups.gobNamesOfAll
	}
	if group := getg().vt.group; group != nil {
		return &group.gobNames
	}
	return &vtGroups.gobNamesOfTest
}

func (names *vtName) has(name string) bool {
	for names != nil && names.text != name {
		names = names.next
	}
	return names != nil
}
