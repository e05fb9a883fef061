// Each group of goroutines has its own global generator, so that a server's call of Seed does not reach the others.

package rand

import (
	"runtime"
	"sync/atomic"
	"unsafe"
)

// vtGenerators takes the place of one atomic pointer.
type vtGenerators struct{ ofTest unsafe.Pointer }

func (generators *vtGenerators) Load() *Rand {
	return (*Rand)(atomic.LoadPointer(generators.own()))
}

func (generators *vtGenerators) CompareAndSwap(old, next *Rand) bool {
	return atomic.CompareAndSwapPointer(generators.own(), unsafe.Pointer(old), unsafe.Pointer(next))
}

func (generators *vtGenerators) own() *unsafe.Pointer {
	if group := runtime.VirtualTimeOwnGroup(); group != nil {
		return &group.Random
	}
	return &generators.ofTest
}
