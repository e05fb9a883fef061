// These tests have the same verdict in real and in virtual time. Those with "Fails" in their name fail.

package both

import (
	"fmt"
	"os"
	"runtime"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"
)

func TestMain(m *testing.M) {
	// This must neither add a test to the list nor hide the first one.
	fmt.Print("Testing\nnow: ")
	os.Exit(m.Run())
}

func TestSharedLoopVariableFails(t *testing.T) {
	var peers []*int
	for peer := range [2]int{} {
		peers = append(peers, &peer)
	}
	if peers[0] == peers[1] {
		t.Fatal("one peer")
	}
}

func TestSpeedLimitFails(t *testing.T) { t.Fatal("wrong") }

func TestFailsBeforeMeasuring(t *testing.T) {
	t.Error("wrong")
	syscall.Getrusage(syscall.RUSAGE_SELF, new(syscall.Rusage))
}

func TestPanicFailsAfterMeasuring(t *testing.T) {
	syscall.Getrusage(syscall.RUSAGE_SELF, new(syscall.Rusage))
	panic("wrong")
}

func spin() {
	var isOver atomic.Bool
	time.AfterFunc(10*time.Millisecond, func() { isOver.Store(true) })
	for !isOver.Load() {
	}
}

func TestPanicFailsAfterSpinning(t *testing.T) { spin(); panic("wrong") }

func TestDeadlockFailsAfterSpinning(t *testing.T) { spin(); select {} }

func TestFailsBeforeSpinning(t *testing.T) { t.Error("wrong"); spin() }

func TestFailsBeforeSkipping(t *testing.T) { t.Error("wrong"); t.Skip() }

func TestFailsInCleanup(t *testing.T) { t.Cleanup(t.Fail) }

func TestExitFails(t *testing.T) { os.Exit(0) }

func TestSystemExitFails(t *testing.T) { syscall.Exit(3) }

func TestMockedFailure(t *testing.T) { new(testing.T).Fail() }

func TestRecovery(t *testing.T) {
	defer func() { recover() }()
	panic("expected")
}

func TestFinalizer(t *testing.T) {
	done := make(chan bool)
	runtime.SetFinalizer(new([64]byte), func(*[64]byte) { close(done) })
	runtime.GC()
	<-done
}

func TestParallelSubtestsMeet(t *testing.T) {
	values := make(chan int)
	t.Run("send", func(t *testing.T) { t.Parallel(); values <- 1 })
	t.Run("receive", func(t *testing.T) { t.Parallel(); <-values })
}

func TestTreeFails(t *testing.T) {
	t.Run("good one", func(t *testing.T) {})
	t.Run("bad", func(t *testing.T) { t.Fatal("wrong") })
}

func FuzzSeedFails(f *testing.F) {
	f.Add(1)
	f.Fuzz(func(t *testing.T, number int) { t.Fatal(number) })
}

func Example_sleepsAndFillsAPipe() {
	fmt.Print(strings.Repeat(" ", 1<<17))
	time.Sleep(time.Millisecond)
	fmt.Println("right")
	// Output: right
}

func Example_sleepsAndFails() {
	time.Sleep(time.Millisecond)
	fmt.Println("wrong")
	// Output: right
}
