// These tests have data races.

package cases

import (
	"fmt"
	"testing"
	"time"
)

// race performs an operation between two accesses. The operation must not seem to order them.
func race(operation func()) {
	term, seen := 0, make(chan int)
	operation()
	go func() {
		time.Sleep(time.Second)
		operation()
		seen <- term // reads the term
	}()
	term = 1 // writes the term
	operation()
	<-seen
}

func TestRaceAcrossAPool(*testing.T) {
	race(func() { _ = fmt.Sprint(1) })
}

func TestRaceAcrossATimer(*testing.T) {
	race(func() {
		fired := make(chan bool)
		time.AfterFunc(time.Millisecond, func() { close(fired) })
		<-fired
	})
}

func TestRaceBeforeAnotherBug(t *testing.T) {
	t.Run("first", func(*testing.T) { race(func() {}) })
	t.Fatal("two leaders")
}
