// Finds the memory to which the solution's package variables lead, and has the runtime watch it.

package sockrpc

import (
	"fmt"
	"hash/crc32"
	"reflect"
	"runtime"
	"time"
	"unsafe"
)

// The memory is compared after every turn. A variable that leads to more counts as written.
const (
	bytesMax   = 1 << 20
	regionsMax = 4096
)

// Variables has a pointer to each package variable, by its description.
var Variables = map[string]any{}

// startTimes has the times that init functions have taken from the clock, by their addresses.
var startTimes = map[unsafe.Pointer]time.Time{}

var initialisedAt = time.Now()

// These types only print or cache, so sharing their insides changes no result.
var harmless = map[string]bool{
	"log.Logger": true, "log/slog.Logger": true, "os.File": true, "sync.Pool": true, "time.Location": true,
}

// search has the results for one variable.
type search struct {
	*runtime.VirtualTimeVariable
	visited map[target]bool
	watched map[unsafe.Pointer]bool
	bytes   uintptr
	// The sum of the hashes of all numbers and strings, which does not depend on the order of maps.
	hash uint32
}

type target struct {
	start  unsafe.Pointer
	kind   reflect.Type
	length int
}

// WatchVariables runs after the solution's init functions, whose writes every process would repeat.
func WatchVariables() {
	for name, pointer := range Variables {
		found := search{runtime.VirtualTimeNewVariable(name), map[target]bool{}, map[unsafe.Pointer]bool{}, 0, 0}
		found.follow(reflect.ValueOf(pointer))
		if found.isFull() {
			found.MarkWritten()
		}
		runtime.VirtualTimeReport(fmt.Sprintf("initial\t%s\t%d", name, found.hash))
	}
}

// rememberStartTime returns true if a value is a time from the clock, and not a fixed date.
func rememberStartTime(value reflect.Value) bool {
	if nameOf(value.Type()) != "time.Time" || !value.CanAddr() {
		return false
	}
	place := value.Addr().UnsafePointer()
	common := *(*time.Time)(place)
	if common.Sub(initialisedAt).Abs() > 24*time.Hour {
		return false
	}
	startTimes[place] = common
	return true
}

// renewStartTimes gives the caller's process the times that it would have if it ran the init functions now.
func renewStartTimes() {
	for place, common := range startTimes {
		own := common.Add(time.Since(initialisedAt))
		runtime.VirtualTimeSetOwnTime(place, unsafe.Pointer(&common), unsafe.Pointer(&own))
	}
}

// follow watches everything to which a value points.
func (found *search) follow(value reflect.Value) {
	if !value.IsValid() || found.isFull() || harmless[nameOf(value.Type())] {
		return
	}
	switch kind := value.Type(); kind.Kind() {
	case reflect.Pointer:
		if found.isNew(value, 1) {
			found.watchFields(value.UnsafePointer(), kind.Elem())
			found.follow(value.Elem())
		}
	case reflect.Slice:
		// An append writes beyond the length.
		if found.isNew(value, value.Cap()) {
			found.watch(value.UnsafePointer(), uintptr(value.Cap())*kind.Elem().Size())
			found.followEach(value.Len(), value.Index)
		}
	case reflect.Array:
		found.followEach(value.Len(), value.Index)
	case reflect.Struct:
		// Each server gets its own start time, so it does not count as random, unless a map or an interface holds it.
		if !rememberStartTime(value) {
			found.followEach(value.NumField(), value.Field)
		}
	case reflect.Interface:
		found.follow(value.Elem())
	case reflect.Map:
		found.followMap(value)
	case reflect.Chan:
		// Its pointers lead to the waiting goroutines, and from there to everything.
		start, size, _ := runtime.VirtualTimeObject(value.Pointer())
		found.watch(start, size)
	case reflect.Func:
		found.followUntyped(closureOf(value))
	case reflect.UnsafePointer:
		found.followUntyped(value.Pointer())
	case reflect.Uintptr:
	default:
		found.hash += crc32.ChecksumIEEE(fmt.Appendf(nil, "%#v", value))
	}
}

func (found *search) followEach(count int, part func(int) reflect.Value) {
	for index := 0; index < count && !found.isFull(); index++ {
		found.follow(part(index))
	}
}

func (found *search) followMap(value reflect.Value) {
	if !found.isNew(value, 0) {
		return
	}
	for entries := value.MapRange(); entries.Next(); {
		found.follow(entries.Key())
		found.follow(entries.Value())
	}
	// A map begins with its length. Until Go 1.23, merely iterating sets flags in the rest of its header.
	found.watch(value.UnsafePointer(), unsafe.Sizeof(0))
	_, _, words := runtime.VirtualTimeObject(value.Pointer())
	for _, word := range words {
		found.followUntyped(word)
	}
}

// followUntyped watches memory that reflection does not describe. Any word in it may be a pointer.
func (found *search) followUntyped(address uintptr) {
	start, size, words := runtime.VirtualTimeObject(address)
	if start == nil || found.watched[start] || found.isFull() {
		return
	}
	found.watch(start, size)
	for _, word := range words {
		found.followUntyped(word)
	}
}

// watchFields watches a value without its harmless parts.
func (found *search) watchFields(start unsafe.Pointer, kind reflect.Type) {
	switch {
	case harmless[nameOf(kind)]:
		found.watched[start] = true
	case kind.Kind() == reflect.Struct:
		for index := 0; index < kind.NumField(); index++ {
			field := kind.Field(index)
			found.watchFields(unsafe.Add(start, field.Offset), field.Type)
		}
	default:
		found.watch(start, kind.Size())
	}
}

func (found *search) watch(start unsafe.Pointer, size uintptr) {
	found.watched[start] = true
	found.bytes += size
	if size > 0 && !found.isFull() {
		found.Watch(start, size)
	}
}

func (found *search) isNew(value reflect.Value, length int) bool {
	key := target{value.UnsafePointer(), value.Type(), length}
	wasVisited := found.visited[key]
	found.visited[key] = true
	return !wasVisited && !value.IsNil()
}

func (found *search) isFull() bool {
	return found.bytes > bytesMax || len(found.watched) > regionsMax
}

// closureOf returns the address of a function's captured variables, or 0. Value.Pointer returns that of its code.
func closureOf(function reflect.Value) uintptr {
	if !function.CanAddr() {
		if !function.CanInterface() {
			return 0
		}
		copied := reflect.New(function.Type()).Elem()
		copied.Set(function)
		function = copied
	}
	return *(*uintptr)(function.Addr().UnsafePointer())
}

func nameOf(kind reflect.Type) string {
	return kind.PkgPath() + "." + kind.Name()
}
