// Groups share the package variables of which processes would each have a copy. The runtime reports those that change.
//
// A write can reach another goroutine only if it outlasts a turn. So comparing memory at the end of each turn finds
// every write that matters, also one through a pointer or a method.

package runtime

import (
	"internal/goarch"
	"unsafe"
)

// VirtualTimeVariable is a package variable with the memory to which it leads.
type VirtualTimeVariable struct {
	name      string
	regions   *vtRegion
	isWritten bool
	next      *VirtualTimeVariable
}

type vtRegion struct {
	start, initial unsafe.Pointer
	size           uintptr
	next           *vtRegion
}

var vtVariables *VirtualTimeVariable

func VirtualTimeNewVariable(name string) *VirtualTimeVariable {
	vtVariables = &VirtualTimeVariable{name: name, next: vtVariables}
	return vtVariables
}

// Watch adds memory to the variable.
func (variable *VirtualTimeVariable) Watch(start unsafe.Pointer, size uintptr) {
	initial := mallocgc(size, nil, false)
	memmove(initial, start, size)
	variable.regions = &vtRegion{start, initial, size, variable.regions}
	// The detector also objects to a write that changes nothing, and identifies it only by its address.
	if raceenabled {
		print(vtMarker, "region\t", variable.name, "\t", uintptr(start), "\t", uintptr(start)+size, "\n")
	}
}

// MarkWritten reports the variable, and stops watching it.
func (variable *VirtualTimeVariable) MarkWritten() {
	variable.isWritten = true
	print(vtMarker, "written\t", variable.name, "\n")
}

func vtCompareVariables() {
	// A test that starts no server shares nothing.
	if vtGroups.count == 0 {
		return
	}
	for variable := vtVariables; variable != nil; variable = variable.next {
		for region := variable.regions; region != nil && !variable.isWritten; region = region.next {
			if !memequal(region.start, region.initial, region.size) {
				variable.MarkWritten()
			}
		}
	}
}

// vtInstant is the start of a time.Time, without its location.
type vtInstant [2]uint64

// vtOwnTime is a time.Time that has another value during the turns of one group, until the program overwrites it.
type vtOwnTime struct {
	place       *vtInstant
	common, own vtInstant
	next        *vtOwnTime
}

// VirtualTimeSetOwnTime makes the caller's group see the time.Time own at a place where the others see common.
func VirtualTimeSetOwnTime(place, common, own unsafe.Pointer) {
	group := getg().vt.group
	group.times = &vtOwnTime{(*vtInstant)(place), *(*vtInstant)(common), *(*vtInstant)(own), group.times}
	group.showTimes()
}

func (group *VirtualTimeGroup) showTimes() {
	if group != nil {
		for time := group.times; time != nil; time = time.next {
			time.place.replace(time.common, time.own)
		}
	}
}

func (group *VirtualTimeGroup) hideTimes() {
	if group != nil {
		for time := group.times; time != nil; time = time.next {
			time.place.replace(time.own, time.common)
		}
	}
}

func (place *vtInstant) replace(old, next vtInstant) {
	if *place == old {
		*place = next
	}
}

// VirtualTimeObject returns the object on the heap that has an address, if any, and its words if some are pointers.
func VirtualTimeObject(address uintptr) (start unsafe.Pointer, size uintptr, words []uintptr) {
	span := spanOfHeap(address)
	if span == nil {
		return nil, 0, nil
	}
	// Tiny objects share a block, and their sizes are unknown. The first byte suffices for a flag or a counter.
	if span.spanclass == tinySpanClass {
		return unsafe.Pointer(address), 1, nil
	}
	start = unsafe.Pointer(span.base() + span.objIndex(address)*span.elemsize)
	if !span.spanclass.noscan() {
		words = unsafe.Slice((*uintptr)(start), span.elemsize/goarch.PtrSize)
	}
	return start, span.elemsize, words
}
