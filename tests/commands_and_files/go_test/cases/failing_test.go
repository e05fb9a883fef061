// These tests do not pass in virtual time. A comment at the end of a line lets the Rust tests find that line.

package cases

import (
	"crypto/sha256"
	"encoding/gob"
	"fmt"
	"io"
	"log"
	"os"
	"os/exec"
	"sync"
	"syscall"
	"testing"
	"time"

	"example.org/checker"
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
	os.WriteFile("history.html", nil, 0o600)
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

func TestLimitLibrary(t *testing.T) {
	checker.Search(time.Second) // calls the library
}

func TestBlocked(t *testing.T) {
	ends := make([]int, 2)
	syscall.Pipe(ends)
	syscall.Read(ends[0], make([]byte, 1))
}

func TestBlockedWithoutOutput(t *testing.T) {
	os.Stdout.Close()
	os.Stderr.Close()
	TestBlocked(t)
}

// compute uses processor time, but no virtual time.
func compute() {
	sha256.Sum256(make([]byte, 1<<20))
}

func TestCostlyHang(t *testing.T) {
	go func() {
		for range time.Tick(100 * time.Microsecond) {
			compute()
		}
	}()
	select {} // waits forever
}

// A request takes 1 ms, or 10 ms on the slower machine. From the 50th on, each needs much processor time.
func sendRequests() (count int) {
	for start := time.Now(); time.Since(start) < 300*time.Millisecond; count++ {
		gob.NewEncoder(io.Discard).Encode(make([]struct{ Term int }, 20000))
		time.Sleep(time.Microsecond)
		for round := 0; count >= 50 && round < 100; round++ {
			compute()
		}
	}
	return count
}

func TestCostlyClient(t *testing.T) {
	sendRequests()
}

func TestCostlyClientWithADeadline(t *testing.T) {
	if sendRequests() < 100 {
		panic("too slow")
	}
}

func TestDoubtProcessorTime(t *testing.T) {
	t.Fatal(syscall.Getrusage(syscall.RUSAGE_SELF, new(syscall.Rusage)))
}

func TestDoubtFile(t *testing.T) {
	if _, err := os.ReadFile("../both/go.mod"); err != nil {
		panic(err)
	}
}

func TestMarkedBenchmark(t *testing.T) {
	t.Fatal(testing.Benchmark(func(*testing.B) {}))
}

func TestMarkedProcessorTime(t *testing.T) {
	syscall.Getrusage(syscall.RUSAGE_SELF, new(syscall.Rusage))
}

func TestMarkedSignal(t *testing.T) {
	self, _ := os.FindProcess(os.Getpid())
	t.Fatal(self.Signal(syscall.SIGUSR1))
}

func TestMarkedProcess(t *testing.T) {
	t.Fatal(exec.Command(os.Args[0], "-test.list=None").Run())
}

func TestMarkedSkip(t *testing.T) {
	t.Skip()
}
