package replica

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"io/ioutil"
	"os"
	"path/filepath"
	"sync/atomic"

	"standins/wire"
)

// A file has a checksum, the number of the write, the lengths of state and snapshot, and then those two.
const headerBytes = 16

type persister interface {
	WithContents(func(raftstate, snapshot *[]byte))
}

// disk makes a persister survive kills. It writes the contents before any line leaves the process, so a kill can lose
// only a save of which no other replica has seen an effect.
//
// Writes alternate between two files. A kill in the middle of one spoils only the newer file, so a save is atomic.
type disk struct {
	persister
	files []*os.File
	// The number and the contents of the last write.
	number          uint32
	state, snapshot []byte
}

// writes counts the writes of this process.
var writes uint32

// openDisk loads the last complete write into a persister.
func openDisk(into persister) *disk {
	d := &disk{persister: into}
	for _, name := range []string{"saved-0", "saved-1"} {
		file, saved := openFile(name, 0)
		d.files = append(d.files, file)
		var header [4]uint32
		if binary.Read(bytes.NewReader(saved), binary.LittleEndian, &header) != nil {
			continue
		}
		middle := headerBytes + int(header[2])
		end := middle + int(header[3])
		if end <= len(saved) && crc32.ChecksumIEEE(saved[4:end]) == header[0] && header[1] > d.number {
			d.number, d.state, d.snapshot = header[1], saved[headerBytes:middle], saved[middle:end]
		}
	}
	d.WithContents(func(state, snapshot *[]byte) {
		*state, *snapshot = append([]byte(nil), d.state...), append([]byte(nil), d.snapshot...)
	})
	return d
}

// contents returns the size of the Raft state in the persister, and a copy of its snapshot.
func (d *disk) contents() (size int, copied []byte) {
	d.WithContents(func(state, snapshot *[]byte) { size, copied = len(*state), append(copied, *snapshot...) })
	return
}

// flush writes the contents of the persister, if they have changed.
func (d *disk) flush() (err error) {
	d.WithContents(func(state, snapshot *[]byte) {
		if bytes.Equal(*state, d.state) && bytes.Equal(*snapshot, d.snapshot) {
			return
		}
		saved := append(append(make([]byte, headerBytes), *state...), *snapshot...)
		middle := headerBytes + len(*state)
		d.number, d.state, d.snapshot = d.number+1, saved[headerBytes:middle], saved[middle:]
		binary.LittleEndian.PutUint32(saved[4:], d.number)
		binary.LittleEndian.PutUint32(saved[8:], uint32(len(*state)))
		binary.LittleEndian.PutUint32(saved[12:], uint32(len(*snapshot)))
		binary.LittleEndian.PutUint32(saved, crc32.ChecksumIEEE(saved[4:]))
		_, err = d.files[d.number%2].WriteAt(saved, 0)
		atomic.AddUint32(&writes, 1)
	})
	return
}

// openFile opens or creates a file in the replica's folder, and returns it with its contents.
func openFile(name string, flags int) (*os.File, []byte) {
	file, err := os.OpenFile(filepath.Join(os.Getenv("RAFTARIUM_FOLDER"), name), os.O_RDWR|os.O_CREATE|flags, 0600)
	wire.Must(err)
	contents, err := ioutil.ReadAll(file)
	wire.Must(err)
	return file, contents
}
