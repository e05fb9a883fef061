//go:build faketime

// The caches in gob must change neither its results nor its virtual work.

package cases

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"reflect"
	"runtime"
	"testing"
)

type entry struct {
	Term    int
	Command any
}

type put struct{ Key string }

func encoded(t *testing.T, value any) (message []byte, work int) {
	gob.Register(entry{})
	gob.Register(put{})
	var buffer bytes.Buffer
	before := runtime.VirtualTimePendingWork()
	if err := gob.NewEncoder(&buffer).Encode(value); err != nil {
		t.Fatal(err)
	}
	return buffer.Bytes(), runtime.VirtualTimePendingWork() - before
}

// decoded returns the value, the error and the work as a text.
func decoded(message []byte) string {
	var log []entry
	before := runtime.VirtualTimePendingWork()
	err := gob.NewDecoder(bytes.NewReader(message)).Decode(&log)
	return fmt.Sprint(log, err, runtime.VirtualTimePendingWork()-before)
}

func TestGobEncodesKnownTypesAsItEncodesPointers(t *testing.T) {
	zero, seven := 0, 7
	values := []any{seven, zero, nil, entry{1, 7}, entry{2, entry{3, put{"a"}}}, put{}}
	pointers := []any{&seven, &zero, nil, &entry{1, &seven}, &entry{2, &entry{3, &put{"a"}}}, &put{}}
	short, shortWork := encoded(t, values)
	long, longWork := encoded(t, pointers)
	if !bytes.Equal(short, long) || shortWork != longWork {
		t.Fatal(short, long, shortWork, longWork)
	}
}

func TestGobDecodesAlikeTheSecondTimeEvenIfTheInputIsDamaged(t *testing.T) {
	message, _ := encoded(t, []entry{{1, put{"a"}}, {2, 7}, {3, entry{4, put{"b"}}}})
	intact := decoded(message)
	for bit := 0; bit < 8*len(message); bit++ {
		message[bit/8] ^= 1 << (bit % 8)
		if first, second := decoded(message), decoded(message); first != second {
			t.Fatal(bit, first, second)
		}
		message[bit/8] ^= 1 << (bit % 8)
		if again := decoded(message); again != intact {
			t.Fatal(bit, intact, again)
		}
	}
}

func TestGobCacheSavesAllocationsUntilItIsFull(t *testing.T) {
	allocations := func(length int) float64 {
		array := reflect.New(reflect.ArrayOf(length, reflect.TypeOf(0))).Interface()
		message, _ := encoded(t, array)
		return testing.AllocsPerRun(1, func() { gob.NewDecoder(bytes.NewReader(message)).Decode(array) })
	}
	for length := 1; length < 600; length++ {
		allocations(length)
	}
	if cached, uncached := allocations(1), allocations(600); 3*cached > uncached {
		t.Fatal(cached, uncached)
	}
}
