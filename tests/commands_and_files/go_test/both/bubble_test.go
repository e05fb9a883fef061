//go:build go1.25

//go:debug asynctimerchan=0

package both

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestBubble(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		start, done := time.Now(), make(chan bool)
		time.AfterFunc(time.Hour, func() { close(done) })
		time.Sleep(time.Second)
		synctest.Wait()
		<-done
		if took := time.Since(start); took != time.Hour {
			t.Fatal(took)
		}
	})
}

func TestBubbleFails(t *testing.T) {
	synctest.Test(t, func(t *testing.T) { time.Sleep(time.Second); t.Error("wrong") })
}
