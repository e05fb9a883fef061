// Package tester is our stand-in for MIT's tester of 2026. It starts real processes, and has the names that go-test edits.
package tester

import (
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"sync/atomic"
	"testing"

	"lab/labrpc"
	"lab/tester/sockrpc"
)

type Daemon struct {
	// Signals counts the server's calls of Signal.
	Signals atomic.Int32

	t    *testing.T
	cmd  *exec.Cmd
	link *sockrpc.RPCClnt
}

func Start(t *testing.T, program string, flags ...string) *Daemon {
	name := fmt.Sprint(rand.Uint32())
	dc := &Daemon{t: t, cmd: exec.Command("../main/"+program, append(flags, name)...)}
	listener := sockrpc.NewRPCSrv(name + "-test")
	listener.AddService(dc)
	labrpc.Must(dc.cmd.Start())
	t.Cleanup(func() {
		dc.Kill()
		listener.Close()
		os.Remove(sockrpc.SockName(name))
	})
	dc.link = sockrpc.NewRPCClnt("test", name)
	return dc
}

func (dc *Daemon) Kill() {
	dc.cmd.Process.Kill()
	dc.cmd.Wait()
}

// Call returns the reply, or -1.
func (dc *Daemon) Call(method string, argument int) int {
	reply := -1
	dc.link.RPCMarshall(method, argument, &reply)
	return reply
}

func (dc *Daemon) Expect(method string, argument, expected int) {
	if reply := dc.Call(method, argument); reply != expected {
		dc.t.Fatalf("%s returned %d, not %d", method, reply, expected)
	}
}

func (dc *Daemon) Signal(int) int { return int(dc.Signals.Add(1)) }
