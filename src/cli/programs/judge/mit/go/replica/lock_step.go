//go:build faketime

package replica

import (
	"runtime"

	"standins/wire"
)

// A peer's clock may run ahead of the judge's by these nanoseconds, so that most inputs need only one exchange.
const (
	handlingTime = 250000
	samplingTime = 100000
)

// After a slow_tick, the goroutines that a timer has started wait this long, so that the next input overtakes them.
const overtakingTime = 2000000

var samples = make(chan struct{}, 1)

// serve passes each of the judge's messages to handle, which must not block. When the peer is idle again, it reports
// its next timer and waits.
func serve(handle func(*message)) {
	runtime.VirtualTimeDrive()
	for next := read(); next != nil; next = read() {
		now := next.NowUs * 1000
		runtime.VirtualTimeSet(now)
		if next.Body.Type == "slow_tick" {
			runtime.VirtualTimeDelayWakes(overtakingTime)
		} else {
			handle(next)
		}
		runtime.VirtualTimeRun(now + handlingTime)
		runtime.VirtualTimeDelayWakes(0)
		if len(samples) == 0 {
			samples <- struct{}{}
		}
		wire.Done(runtime.VirtualTimeRun(now+handlingTime+samplingTime)/1000 + 1)
	}
}

// awaitSample returns when it is time to call GetState: after each input.
func awaitSample() { <-samples }
