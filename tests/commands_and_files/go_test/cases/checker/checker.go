// Package checker stands for a third-party module, whose loops can't be slowed down.
package checker

import (
	"sync/atomic"
	"time"
)

// Search computes until its time is up.
func Search(limit time.Duration) {
	var isOver int32
	go func() {
		for atomic.LoadInt32(&isOver) == 0 {
		}
	}()
	time.Sleep(limit)
	atomic.StoreInt32(&isOver, 1)
}
