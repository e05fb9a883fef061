//go:build !faketime

package replica

import "time"

const sampleInterval = 15 * time.Millisecond

// serve passes each of the judge's messages to handle.
func serve(handle func(*message)) {
	for next := read(); next != nil; next = read() {
		handle(next)
	}
}

// awaitSample returns when it is time to call GetState.
func awaitSample() { time.Sleep(sampleInterval) }
