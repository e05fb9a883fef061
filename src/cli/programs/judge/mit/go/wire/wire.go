// Package wire connects a replica with the judge. Every other stand-in imports it, so it is initialised before the
// student's package.
package wire

import (
	crypto "crypto/rand"
	"encoding/binary"
	"encoding/json"
	"io/ioutil"
	"math/rand"
	"os"
	"strconv"
	"sync"
)

// marker begins each of our lines in lock-step.
const marker = "\x1fraftarium\t"

// Fields is a JSON object.
type Fields map[string]interface{}

var (
	// Self is the name of this replica. It is set before Make is called.
	Self string

	// In lock-step, the solution's prints share a pipe with our lines, and messages wait for the end of the step.
	isLockStep = os.Getenv("RAFTARIUM_PROCESS") != ""

	// flush makes the persister durable.
	flush  = func() error { return nil }
	lock   sync.Mutex
	output os.File
	// The lines that have yet to be written.
	pending []byte

	warned sync.Map
)

func init() {
	// Overwriting the file, and not the variable, also redirects a logger that has already taken os.Stdout.
	output = *os.Stdout
	*os.Stdout = *os.Stderr
	// Log files of a solution must not end up in the student's folder. Each start has a fresh working directory,
	// because under the course's tester a solution opens them only once.
	if folder := os.Getenv("RAFTARIUM_FOLDER"); folder != "" {
		fresh, err := ioutil.TempDir(folder, "work")
		Must(err)
		Must(os.Chdir(fresh))
	}
	Reseed()
}

// Reseed gives math/rand a fresh seed. Under the course's tester all peers draw from one generator, so their
// timeouts differ even if the solution sets no seed, or a constant one.
func Reseed() {
	var seed int64
	if err := binary.Read(crypto.Reader, binary.LittleEndian, &seed); err != nil {
		panic(err)
	}
	rand.Seed(seed)
}

// Send sends a message to a replica or a client.
func Send(dest string, body interface{}) {
	write(struct {
		Src  string      `json:"src"`
		Dest string      `json:"dest"`
		Body interface{} `json:"body"`
	}{Self, dest, body}, isLockStep)
}

// Report reports an event to the judge.
func Report(event string, fields Fields) {
	write(Fields{"lab": Fields{event: fields}}, false)
}

// Done ends a step in lock-step, and asks for a tick. No other goroutine runs meanwhile, though one may hold the lock.
func Done(wakeUs int64) {
	pending = appendLine(pending, []byte(`{"done":true,"wake_us":`+strconv.FormatInt(wakeUs, 10)+"}"))
	writePending()
}

// Warn reports a probable mistake, once.
func Warn(text string) {
	if _, isKnown := warned.LoadOrStore(text, true); !isKnown {
		Report("warning", Fields{"text": text})
	}
}

// BeforeOutput sets the function that is called before each line is written.
func BeforeOutput(call func() error) {
	lock.Lock()
	defer lock.Unlock()
	flush = call
}

// Must ends the process if one of the judge's own files can't be used. The run is then undecided.
func Must(err error) {
	if err != nil {
		line, _ := json.Marshal(Fields{"lab": Fields{"unusable": Fields{"text": err.Error()}}})
		output.Write(appendLine(nil, line))
		os.Exit(1)
	}
}

func write(value interface{}, mayWait bool) {
	line, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	lock.Lock()
	defer lock.Unlock()
	Must(flush())
	pending = appendLine(pending, line)
	if !mayWait {
		writePending()
	}
}

func appendLine(lines, line []byte) []byte {
	if isLockStep {
		lines = append(lines, marker...)
	}
	return append(append(lines, line...), '\n')
}

func writePending() {
	if _, err := output.Write(pending); err != nil {
		// The judge has gone.
		os.Exit(0)
	}
	pending = pending[:0]
}
