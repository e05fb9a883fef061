package replica

import (
	"sync/atomic"

	"standins/wire"
)

// The places at which a named test can pause the goroutine that reads applyCh, as a busy machine might.
const (
	nowhere int32 = iota
	afterMessage
	beforeSnapshot
)

var (
	pausePlace int32
	// A process pauses only once.
	pauseEnd = make(chan struct{})
)

func requestPause(place int32) { atomic.StoreInt32(&pausePlace, place) }

func isPauseRequested() bool { return atomic.LoadInt32(&pausePlace) != nowhere }

func endPause() {
	requestPause(nowhere)
	close(pauseEnd)
}

// pauseAt waits for endPause, if the judge has asked for a pause at this place.
func pauseAt(place int32) {
	if atomic.LoadInt32(&pausePlace) == place {
		wire.Report("pause", wire.Fields{"is_on": true})
		<-pauseEnd
		wire.Report("pause", wire.Fields{"is_on": false})
	}
}
