package replica

import (
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"standins/wire"
)

const (
	tickInterval = 250 * time.Millisecond
	// After this many ticks a call is slow, and after this many it hangs. Ticks are counted, and not the time, so
	// that a process without a processor is not blamed.
	slowTicks = 6
	hangTicks = 24
	dumpBytes = 1 << 20
)

// call is a call into the student's code that should return at once.
type call struct {
	name  string
	ticks int
}

var calls sync.Map

// watch registers a call, and returns the function that marks its end.
func watch(name string) func() {
	open := &call{name: name}
	calls.Store(open, true)
	return func() { calls.Delete(open) }
}

// watchCalls reports all goroutines when a call has not returned for long. A peer that still saves its state is only
// overloaded, and one whose service pauses may be waiting for that.
func watchCalls() {
	var saves uint32
	for {
		time.Sleep(tickInterval)
		before := saves
		saves = atomic.LoadUint32(&writes)
		hasSaved := saves != before
		oldest := &call{}
		calls.Range(func(key, _ interface{}) bool {
			open := key.(*call)
			if open.ticks++; hasSaved || isPauseRequested() {
				open.ticks = 0
			}
			// The order of this map depends on addresses, so the name breaks a tie.
			if open.ticks > oldest.ticks || open.ticks == oldest.ticks && open.name < oldest.name {
				oldest = open
			}
			return true
		})
		if oldest.ticks == slowTicks || oldest.ticks == hangTicks {
			dump := make([]byte, dumpBytes)
			wire.Report("stuck", wire.Fields{
				"call":       oldest.name,
				"waited_us":  oldest.ticks * int(tickInterval/time.Microsecond),
				"is_final":   oldest.ticks == hangTicks,
				"goroutines": string(dump[:runtime.Stack(dump, true)]),
			})
		}
	}
}
