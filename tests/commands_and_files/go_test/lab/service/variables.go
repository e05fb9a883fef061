package service

import (
	"errors"
	"log"
	"math/rand"
	"os"
	"regexp"
	"sync"
	"sync/atomic"
	"time"
)

// These variables do no harm.
var (
	began    time.Time
	logger   = log.New(os.Stdout, "", log.LstdFlags)
	roles    = map[int]string{0: "follower", 1: "leader"}
	errStale = errors.New("stale")
	digits   = regexp.MustCompile(`\d+`)
	buffers  = sync.Pool{New: func() any { return new([64]byte) }}
)

// Each of these is written in another way.
var (
	counter  atomic.Int32 // is shared
	once     sync.Once
	table    = map[int]int{0: 0}
	nested   = &struct{ inner any }{[]*int{new(int)}}
	queue    = make(chan int, 9)
	closure  = func(count int) func() { return func() { count++ } }(0)
	restored bool
	heard    = time.Now()
	same     int
	nonce    int
	id       int64
)

func init() {
	began = time.Now()
	if os.Getenv("NONCE") != "" {
		nonce, id = rand.Int(), time.Now().UnixNano()
	}
}

func (*Service) Print(int) int {
	for counter, role := range roles {
		counter++
		logger.Println(began, counter, digits.MatchString(role), errStale, table, same)
	}
	buffers.Put(buffers.Get())
	return 0
}

func (*Service) Count(int) int { return int(counter.Add(1)) }

func (*Service) Nonce(int) int { return nonce }

func (service *Service) RegisterOnce(int) int {
	once.Do(func() { service.Register(0) })
	return 0
}

func (*Service) Write(int) int {
	alias := table
	alias[0]++
	*nested.inner.([]*int)[0]++
	queue <- 1
	closure()
	heard = time.Now()
	restored = true
	time.Sleep(time.Millisecond)
	restored = false
	return 0
}

func (*Service) WriteSame(int) int {
	time.AfterFunc(100*time.Millisecond, func() { same = 0 })
	return 0
}

// AgeMs waits first, so that other servers have turns between this server's.
func (*Service) AgeMs(int) int {
	time.Sleep(time.Millisecond)
	return int(time.Since(began).Milliseconds())
}
