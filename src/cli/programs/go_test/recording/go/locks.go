// Records where a peer's lock was taken, once another goroutine has to wait for it. This file is added to the lab's labrpc.

package labrpc

import (
	"fmt"
	"path"
	"reflect"
	"runtime"
	"strings"
	"sync"
	"unsafe"
)

type recordedLock struct {
	peer *RecordedPeer
	// The first word of a Mutex or an RWMutex, whose lowest bit is set while it is locked.
	state       *int32
	taken       []uintptr
	isContended bool
}

var recordedLocks = map[uintptr]*recordedLock{}

// OwnsLock watches the first mutex of a Raft. A further one may be held for long without harm.
func (peer *RecordedPeer) OwnsLock(raft interface{}) {
	fields := recordedTarget(reflect.ValueOf(raft))
	for place := 0; fields.Kind() == reflect.Struct && place < fields.NumField(); place++ {
		field := recordedTarget(fields.Field(place))
		if field.CanAddr() && (field.Type().String() == "sync.Mutex" || field.Type().String() == "sync.RWMutex") {
			recordedLocks[field.UnsafeAddr()] = &recordedLock{peer: peer, state: (*int32)(unsafe.Pointer(field.UnsafeAddr()))}
			return
		}
	}
}

// RecordWanted precedes Lock and RLock.
func RecordWanted(mutex interface{}) {
	if lock := recordedLockOf(mutex); lock != nil && *lock.state&1 == 1 && lock.taken != nil && !lock.isContended {
		lock.isContended = true
		lock.peer.record(`"contended":{"taken":%s,"wanted":%s}`, recordedFrames(lock.taken), recordedFrames(recordedCallers()))
	}
}

// RecordTaken follows Lock, RLock and a condition's Wait. Among several readers, the last need not be the one that stays.
func RecordTaken(mutex interface{}, isExclusive bool) {
	if lock := recordedLockOf(mutex); lock != nil {
		if lock.isContended {
			lock.peer.record(`"released":{}`)
		}
		lock.taken, lock.isContended = nil, false
		if isExclusive {
			lock.taken = recordedCallers()
		}
	}
}

func recordedLockOf(mutex interface{}) *recordedLock {
	value := recordedTarget(reflect.ValueOf(mutex))
	if !value.CanAddr() {
		return nil
	}
	if condition, ok := value.Addr().Interface().(*sync.Cond); ok {
		return recordedLockOf(condition.L)
	}
	return recordedLocks[value.UnsafeAddr()]
}

func recordedTarget(value reflect.Value) reflect.Value {
	for value.Kind() == reflect.Ptr || value.Kind() == reflect.Interface {
		value = value.Elem()
	}
	return value
}

// recordedCallers returns the stack above the hook that calls it.
func recordedCallers() []uintptr {
	stack := make([]uintptr, 3)
	return stack[:runtime.Callers(3, stack)]
}

// recordedFrames returns a stack as JSON, up to where it leaves the solution.
func recordedFrames(stack []uintptr) []byte {
	var places []string
	frames := runtime.CallersFrames(stack)
	frame, _ := frames.Next()
	for folder := path.Dir(frame.File); frame.File != "" && path.Dir(frame.File) == folder; frame, _ = frames.Next() {
		name := strings.TrimPrefix(strings.SplitN(path.Base(frame.Function), ".", 2)[1], "(*Raft).")
		places = append(places, fmt.Sprintf("%s (%s:%d)", strings.TrimPrefix(name, "_wrapped"), path.Base(frame.File), frame.Line))
		if strings.HasPrefix(name, "_wrapped") {
			break
		}
	}
	return Render(reflect.ValueOf(places))
}
