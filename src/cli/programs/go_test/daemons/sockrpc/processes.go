// The tester imports this package in place of os/exec, so its processes are groups of goroutines.

package sockrpc

import (
	"flag"
	"io"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"time"
)

// A real process is not ready for the tester's first attempt to connect either.
const startDelay = 5 * time.Millisecond

// Programs has the main function of each of the lab's servers.
var Programs = map[string]func(){}

// flags has an entry for each flag that was ever passed, with the living processes that got its current value.
var flags = struct {
	sync.Mutex
	users map[*flag.Flag]map[*Cmd]bool
}{users: map[*flag.Flag]map[*Cmd]bool{}}

// Cmd has the parts of exec.Cmd and os.Process that the tester uses.
type Cmd struct {
	Args           []string
	Stdout, Stderr io.Writer
	// Tester is the process's link to the test, which the lab keeps in a package variable.
	Tester *RPCClnt

	group *runtime.VirtualTimeGroup
	death *signal
}

func Command(path string, arguments ...string) *Cmd {
	process := &Cmd{Args: append([]string{path}, arguments...), death: newSignal()}
	process.group = runtime.VirtualTimeNewGroup(process)
	return process
}

// Own returns the caller's process, or nil in the test.
func Own() *Cmd {
	if group := runtime.VirtualTimeOwnGroup(); group != nil {
		return group.Owner.(*Cmd)
	}
	return nil
}

func (process *Cmd) Start() error {
	main := Programs[filepath.Base(process.Args[0])]
	if main == nil || !process.setFlags() {
		runtime.VirtualTimeStop("outside")
	}
	go func() {
		process.group.Join()
		time.Sleep(startDelay)
		renewStartTimes()
		main()
		process.Kill()
	}()
	return nil
}

func (process *Cmd) Kill() error {
	flags.Lock()
	for _, users := range flags.users {
		delete(users, process)
	}
	flags.Unlock()
	// This comes first, because a process that kills itself gets no further turn.
	process.death.raise()
	process.group.Kill()
	return nil
}

func (process *Cmd) Wait() error {
	<-process.death.raised
	return nil
}

// setFlags replaces flag.Parse. All processes share the flags, so it returns false if two need different values.
func (process *Cmd) setFlags() bool {
	flags.Lock()
	defer flags.Unlock()
	values := map[*flag.Flag]string{}
	for known, users := range flags.users {
		if len(users) == 0 {
			values[known] = known.DefValue
		}
	}
	for _, argument := range process.Args[1:] {
		// The random names that follow the first number may begin with a hyphen too.
		if !strings.HasPrefix(argument, "-") {
			break
		}
		name, value, hasValue := strings.Cut(strings.TrimLeft(argument, "-"), "=")
		if !hasValue {
			value = "true"
		}
		passed := flag.Lookup(name)
		if len(flags.users[passed]) == 0 {
			flags.users[passed] = map[*Cmd]bool{}
		} else if passed.Value.String() != value {
			return false
		}
		values[passed], flags.users[passed][process] = value, true
	}
	for known, value := range values {
		// Writing the same value again would be a data race with the servers that have read it.
		if known == nil || known.Value.String() != value && known.Value.Set(value) != nil {
			return false
		}
	}
	return true
}
