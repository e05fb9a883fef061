// Package service takes the place of a student's solution.
package service

import (
	"encoding/gob"
	"math/rand"
	"os"
	"sync/atomic"
	"time"

	"lab/labrpc"
	"lab/tester"
)

type Service struct {
	sum      atomic.Int32
	unlocked int
}

type Command struct{ Number int }

func (service *Service) Add(number int) int {
	if os.Getenv("PRINTS") != "" {
		tester.Annotate("server", "adds", "")
	}
	return int(service.sum.Add(int32(number)))
}

func (*Service) Limit(int) int { return *tester.Limit }

func (*Service) ID(int) int { return os.Getpid() }

func (*Service) HeapBytes(int) int { return tester.HeapBytes() }

func (*Service) Seed(seed int) int { rand.Seed(int64(seed)); return 0 }

func (*Service) Draw(int) int { return rand.Int() }

func (*Service) Register(int) int { gob.Register(Command{}); return 0 }

func (*Service) Encode(int) int { labrpc.Marshall([]any{Command{}}); return 0 }

func (*Service) Divide(divisor int) int { return 1 / divisor }

func (*Service) Exit(status int) int { os.Exit(status); return 0 }

// Hang signals the test from a timer and from a deferred call, unless the server is killed.
func (*Service) Hang(seconds int) int {
	defer tester.Signal()
	time.AfterFunc(time.Duration(seconds)*time.Second, tester.Signal)
	tester.Signal()
	time.Sleep(time.Duration(seconds) * time.Second) // hangs in a server
	return 0
}

// KeepEncoding holds the encoder's mutex most of the time.
func (*Service) KeepEncoding(int) int {
	go func() {
		for {
			labrpc.Marshall(make([]byte, 100_000))
			time.Sleep(0)
		}
	}()
	return 0
}

func (service *Service) Race(int) int {
	go func() { service.unlocked++ }() // races in a server
	service.unlocked++
	time.Sleep(10 * time.Millisecond)
	return 0
}
