// These tests do not pass in virtual time. A comment at the end of a line lets the Rust tests find that line.

package cases

import (
	"fmt"
	"log"
	"os"
	"os/exec"
	"sync"
	"syscall"
	"testing"
	"time"
)

func TestRareLostUpdate(t *testing.T) {
	var lock sync.Mutex
	count, done := 0, make(chan bool)
	for id := 0; id < 2; id++ {
		go func() {
			lock.Lock()
			seen := count
			lock.Unlock()
			fmt.Println("my own print")
			lock.Lock()
			count = seen + 1
			lock.Unlock()
			done <- true
		}()
	}
	if <-done && <-done && count != 2 {
		t.Fatal("an update was lost")
	}
}

func TestFailDeadlock(t *testing.T) {
	var lock sync.Mutex
	lock.Lock()
	lock.Lock() // locks twice
}

func TestFailDeadlockBesideATicker(t *testing.T) {
	var lock sync.Mutex
	go func() {
		lock.Lock()
		make(chan int) <- 1 // sends under the lock
	}()
	for range time.Tick(time.Second) {
		go func() { lock.Lock() }()
	}
}

func TestFailPanic(t *testing.T) {
	go func() { garbage[3] = 1 }() // panics
	time.Sleep(time.Second)
}

func TestFailUnlock(t *testing.T) {
	new(sync.Mutex).Unlock()
}

func TestFailExit(t *testing.T) {
	log.Fatal("apply out of order, see ", os.TempDir())
}

func TestLimitSpin(t *testing.T) {
	for len(garbage) == 0 { // spins
	}
}

func TestLimitCountedSpin(t *testing.T) {
	for index := 0; index < 1; index += len(garbage) { // counts forever
	}
}

// This test passes in real time.
func TestLimitLongComputation(t *testing.T) {
	start, rounds := time.Now(), 0
	for rounds < 1100000 { // computes
		rounds++
	}
	if time.Since(start) > 10*time.Second {
		t.Fatal("too late")
	}
}

func TestLimitMemory(t *testing.T) {
	var kept [][]byte
	for len(kept) < 64 {
		kept = append(kept, make([]byte, 64<<20)) // leaks
	}
}

func TestSpeed(t *testing.T) {
	t.Fatal("too slow")
}

func TestMarkedProcessorTime(t *testing.T) {
	t.Fatal(syscall.Getrusage(syscall.RUSAGE_SELF, new(syscall.Rusage)))
}

func TestMarkedProcess(t *testing.T) {
	t.Fatal(exec.Command(os.Args[0], "-test.list=None").Run())
}

func TestMarkedSkip(t *testing.T) {
	t.Skip()
}
