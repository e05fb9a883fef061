// These tests must pass in virtual time.

package cases

import (
	"bytes"
	"context"
	"encoding/gob"
	"fmt"
	"log"
	"math/rand"
	"os"
	"os/signal"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

var garbage []byte

func init() {
	// Go ties the main goroutine to its thread during initialisation, and the lab's tester waits for Ctrl-C.
	time.Sleep(time.Millisecond)
	signal.Notify(make(chan os.Signal, 1), os.Interrupt)
}

// debug prints in the ways that students do, if PRINTS is set.
func debug(t *testing.T, state map[int]int) {
	if os.Getenv("PRINTS") == "" {
		return
	}
	garbage = make([]byte, 1<<18)
	log.Printf("%v %v", time.Now(), state)
	for key := range state {
		fmt.Print(key)
	}
	t.Log(map[string]int{"size": len(state)})
	// The collector closes this file, in a finalizer.
	file, _ := os.OpenFile("debug.log", os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	fmt.Fprintln(file, state)
}

func TestPassWithPrints(t *testing.T) {
	var lock, inner sync.RWMutex
	state := map[int]int{}
	done := make(chan bool)
	for id := 0; id < 20; id++ {
		go func(id int) {
			for round := 0; round < 10; round++ {
				debug(t, nil)
				lock.Lock()
				state[id] = rand.Intn(1000)
				if os.Getenv("PRINTS") != "" {
					inner.RLock()
					debug(t, state)
					inner.RUnlock()
				}
				for _, pause := range state {
					time.Sleep(time.Duration(pause) * time.Microsecond)
					break
				}
				lock.Unlock()
				select {
				case <-time.After(time.Second):
				case <-time.After(time.Second):
					runtime.Gosched()
				}
			}
			done <- true
		}(id)
	}
	for id := 0; id < 20; id++ {
		<-done
	}
}

func TestPassTimersAreNeverEarlyAndHardlyLate(t *testing.T) {
	start := time.Now()
	limit, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	<-limit.Done()
	if late := time.Since(start) - time.Minute; late < 0 || late > 10*time.Millisecond {
		t.Fatal(late)
	}
}

func TestPassEncodingTakesTime(t *testing.T) {
	start := time.Now()
	if err := gob.NewEncoder(new(bytes.Buffer)).Encode(make([]struct{ Term int }, 100000)); err != nil {
		t.Fatal(err)
	}
	runtime.Gosched()
	if took := time.Since(start); took < 3*time.Millisecond || took > 30*time.Millisecond {
		t.Fatal(took)
	}
}

func TestPassGarbageIsCollected(t *testing.T) {
	for round := 0; round < 300; round++ {
		garbage = make([]byte, 1<<20)
	}
	var memory runtime.MemStats
	runtime.ReadMemStats(&memory)
	if memory.HeapSys > 100<<20 {
		t.Fatal(memory.HeapSys)
	}
}

func TestPassOnOneThread(t *testing.T) {
	runtime.GOMAXPROCS(4)
	runtime.GC()
	if threads, _ := runtime.ThreadCreateProfile(nil); threads != 1 {
		t.Fatal(threads)
	}
}

func TestPassWithBusyLoops(t *testing.T) {
	var dead int32
	stop := make(chan bool)
	go func() {
		for atomic.LoadInt32(&dead) == 0 { // polls an atomic
		}
		close(stop)
	}()
	time.AfterFunc(10*time.Second, func() { atomic.StoreInt32(&dead, 1) })
	for { // polls a channel
		select {
		case <-stop:
			return
		default:
		}
	}
}

func TestPassWithALongLoopThatMakesProgress(t *testing.T) {
	queue := make(chan int, 20000)
	for len(queue) < cap(queue) {
		queue <- 1
	}
}

func TestPassWithFiles(t *testing.T) {
	if text, err := os.ReadFile("testdata/input.txt"); err != nil || !bytes.HasPrefix(text, []byte("input")) {
		t.Fatal(text, err)
	}
	if folder, _ := os.Getwd(); !bytes.HasSuffix([]byte(folder), []byte("go_test/cases")) {
		t.Fatal(folder)
	}
	if err := os.WriteFile("testdata/input.txt", nil, 0o600); err != nil {
		t.Fatal(err)
	}
}
