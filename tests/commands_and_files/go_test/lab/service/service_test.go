// With real processes, the tests with "Pass" in their names pass, and those with "Fail" fail.

package service

import (
	"testing"
	"time"

	"lab/tester"
)

func start(t *testing.T, flags ...string) *tester.Daemon {
	return tester.Start(t, "serviced", flags...)
}

func TestPassRestart(t *testing.T) {
	server := start(t, "--limit=7")
	server.Expect("Limit", 0, 7)
	server.Expect("Add", 2, 2)
	server.Kill()
	server.Expect("Add", 2, -1)
	server = start(t)
	server.Expect("Limit", 0, 0)
	server.Expect("Add", 3, 3)
}

func TestPassKillEndsCallsAndTimers(t *testing.T) {
	killed, living := start(t), start(t)
	reply := make(chan int)
	go func() { reply <- killed.Call("Hang", 3) }()
	for killed.Signals.Load() == 0 {
		time.Sleep(time.Millisecond)
	}
	killed.Kill()
	living.Expect("Hang", 3, 0)
	for living.Signals.Load() < 3 {
		time.Sleep(time.Millisecond)
	}
	if <-reply != -1 || killed.Signals.Load() != 1 {
		t.Fatal("the killed server lives")
	}
}

func TestPassKillWhileEncoding(t *testing.T) {
	for range 10 {
		server := start(t)
		server.Expect("KeepEncoding", 0, 0)
		server.Kill()
	}
}

func TestPassOwnLibraryState(t *testing.T) {
	one, other := start(t), start(t)
	for _, method := range []string{"Seed", "Register", "Encode", "Print"} {
		one.Expect(method, 5, 0)
		other.Expect(method, 5, 0)
	}
	one.Expect("Draw", 0, other.Call("Draw", 0))
	if one.Call("ID", 0) == other.Call("ID", 0) {
		t.Fatal("the servers have the same ID")
	}
}

func TestPassOwnStartTime(t *testing.T) {
	older := start(t)
	time.Sleep(200 * time.Millisecond)
	if start(t).Call("AgeMs", 0)+200 > older.Call("AgeMs", 0) {
		t.Fatal("the servers began at the same time")
	}
}

func TestExitPass(t *testing.T) { start(t).Expect("Exit", 1, -1) }

func TestFailInTest(t *testing.T) { start(t).Expect("Add", 1, 2) }

func TestFailPanic(t *testing.T) { start(t).Expect("Divide", 0, 0) }

func TestFailRegisteredElsewhere(t *testing.T) {
	start(t).Expect("Register", 0, 0)
	start(t).Expect("Encode", 0, 0)
}

func TestSharedPassCounter(t *testing.T) {
	start(t).Expect("Count", 0, 1)
	start(t).Expect("Count", 0, 1)
}

func TestSharedPassOnce(t *testing.T) {
	for range 2 {
		server := start(t)
		server.Expect("RegisterOnce", 0, 0)
		server.Expect("Encode", 0, 0)
	}
}

func TestSharedFailSurvivesCrash(t *testing.T) {
	for life := range 2 {
		server := start(t)
		server.Expect("Count", 0, life+1)
		server.Kill()
	}
}

func TestIndirectWrites(t *testing.T) { start(t).Expect("Write", 0, 0) }

func TestNonce(t *testing.T) {
	if start(t).Call("Nonce", 0) == start(t).Call("Nonce", 0) {
		t.Fatal("the servers have the same nonce")
	}
}

func TestHang(t *testing.T) {
	killed := start(t)
	go killed.Call("Hang", 50)
	living := start(t)
	killed.Kill()
	living.Call("Hang", 50)
}

func TestOutsideHeap(t *testing.T) { start(t).Call("HeapBytes", 0) }

func TestOutsideFlags(t *testing.T) { start(t, "--limit=1"); start(t, "--limit=2") }

func TestOutsideProgram(t *testing.T) { tester.Start(t, "unknown") }

func TestRaceInOneServer(t *testing.T) { start(t).Call("Race", 0) }

func TestRaceBetweenServers(t *testing.T) {
	one, other := start(t), start(t)
	one.Call("WriteSame", 0)
	other.Call("WriteSame", 0)
	time.Sleep(time.Second)
}
