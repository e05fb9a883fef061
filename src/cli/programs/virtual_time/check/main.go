// This program tests the overlay before it is used. Each result depends on one source of
// randomness. With an argument, it also prints and collects garbage, which must not change the results.
package main

import (
	secure "crypto/rand"
	"fmt"
	"log"
	"math/rand"
	"os"
	"runtime"
	"sync"
	"time"
)

var garbage []byte

// The race detector must not report the writes to garbage.
//
//go:norace
func disturb() {
	if len(os.Args) > 1 {
		garbage = make([]byte, 1<<18)
		log.Println(time.Now(), map[int]int{1: len(garbage), 2: 0})
	}
}

func goroutines() (order []int) {
	var lock sync.Mutex
	var group sync.WaitGroup
	for id := 0; id < 8; id++ {
		group.Add(1)
		go func(id int) {
			defer group.Done()
			for round := 0; round < 8; round++ {
				disturb()
				lock.Lock()
				order = append(order, id)
				time.Sleep(time.Duration(round%2) * time.Minute)
				lock.Unlock()
			}
		}(id)
	}
	group.Wait()
	return order
}

func selects() (choices []int) {
	closed := make(chan int)
	close(closed)
	for round := 0; round < 40; round++ {
		disturb()
		select {
		case <-closed:
			choices = append(choices, 0)
		case <-closed:
			choices = append(choices, 1)
		}
	}
	return choices
}

func keys() (order []string) {
	set := map[string]bool{}
	for key := 0; key < 40; key++ {
		set[fmt.Sprint(key)] = true
	}
	disturb()
	for key := range set {
		order = append(order, key)
	}
	return order
}

func locking() time.Duration {
	var lock sync.Mutex
	start := time.Now()
	for round := 0; round < 1000; round++ {
		lock.Lock()
		garbage = nil
		lock.Unlock()
	}
	return time.Since(start)
}

func main() {
	runtime.GOMAXPROCS(4)
	bytes := make([]byte, 8)
	if _, err := secure.Read(bytes); err != nil {
		log.Fatal(err)
	}
	for _, result := range []any{goroutines(), selects(), keys(), locking(), rand.Int(), bytes} {
		fmt.Println("result", result)
	}
	os.Exit(0)
}
