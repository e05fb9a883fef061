// Decoders share their compiled types. Each RPC has a new decoder, which would otherwise compile the same types again.
//
// A decoder's tables depend only on the sequence of types that it has received and compiled. These sequences form a
// tree, which is cached. A step through the tree costs the same virtual work as the real step, so no run changes.

package gob

import (
	"bytes"
	"maps"
	"reflect"
	"runtime"
	"sync/atomic"
)

// The limits of the cache. A decoder that exceeds one continues with tables of its own.
const (
	vtStatesMax          = 1024
	vtDepthMax           = 64
	vtDefinitionBytesMax = 4096
)

// vtState is a node of the tree. Its tables never change.
type vtState struct {
	// The step that leads here either receives the definition of id, or compiles id for a local type.
	id         typeId
	definition []byte
	local      reflect.Type
	work       int

	wireType     map[typeId]*wireType
	decoderCache map[reflect.Type]map[typeId]**decEngine
	ignorerCache map[typeId]**decEngine

	depth int
	// One goroutine runs at a time, but the race detector does not know that.
	child   atomic.Pointer[vtState]
	sibling *vtState
}

var (
	vtRoot   vtState
	vtStates atomic.Int32
)

// vtReceive replaces recvType while the tables are shared.
func (dec *Decoder) vtReceive(id typeId) {
	definition := dec.buf.Bytes()
	if dec.vtReplay(id, definition, nil) {
		dec.buf.Drop(len(definition))
		return
	}
	dec.vtRecord(id, definition, nil, func() bool {
		dec.recvType(id)
		// Inside nested interfaces, values follow the definition, so the same bytes will hardly recur.
		return dec.err == nil && dec.buf.Len() == 0
	})
}

// vtEngine replaces getDecEnginePtr while the tables are shared.
func (dec *Decoder) vtEngine(id typeId, ut *userTypeInfo) (engine **decEngine, err error) {
	if known := dec.decoderCache[ut.user][id]; known != nil {
		return known, nil
	}
	if dec.vtReplay(id, nil, ut.user) {
		return dec.decoderCache[ut.user][id], nil
	}
	dec.vtRecord(id, nil, ut.user, func() bool {
		engine, err = dec.getDecEnginePtr(id, ut)
		return err == nil
	})
	return engine, err
}

// vtReplay takes a step that another decoder has recorded, or returns false.
func (dec *Decoder) vtReplay(id typeId, definition []byte, local reflect.Type) bool {
	for to := dec.vtState.child.Load(); to != nil; to = to.sibling {
		if to.id == id && to.local == local && bytes.Equal(to.definition, definition) {
			dec.vtState = to
			dec.wireType, dec.decoderCache, dec.ignorerCache = to.wireType, to.decoderCache, to.ignorerCache
			runtime.VirtualTimeWork(to.work)
			return true
		}
	}
	return false
}

// vtRecord performs a step on copies of the tables. Unless the step returns false or panics, it shares the result.
func (dec *Decoder) vtRecord(id typeId, definition []byte, local reflect.Type, step func() bool) {
	from, work := dec.vtState, runtime.VirtualTimePendingWork()
	dec.vtLeave()
	if !step() || from.depth == vtDepthMax || len(definition) > vtDefinitionBytesMax || vtStates.Load() == vtStatesMax {
		return
	}
	dec.vtState = &vtState{
		id: id, definition: bytes.Clone(definition), local: local, work: runtime.VirtualTimePendingWork() - work,
		wireType: dec.wireType, decoderCache: dec.decoderCache, ignorerCache: dec.ignorerCache,
		depth: from.depth + 1, sibling: from.child.Load(),
	}
	from.child.Store(dec.vtState)
	vtStates.Add(1)
}

// vtLeave gives the decoder tables of its own.
func (dec *Decoder) vtLeave() {
	if dec.vtState == nil {
		return
	}
	dec.vtState = nil
	dec.wireType, dec.ignorerCache = maps.Clone(dec.wireType), maps.Clone(dec.ignorerCache)
	dec.decoderCache = maps.Clone(dec.decoderCache)
	for local, engines := range dec.decoderCache {
		dec.decoderCache[local] = maps.Clone(engines)
	}
}
