// An example's output goes into a file instead of a pipe, because only the real clock can wait for a pipe.

package testing

import (
	"os"
	"sync"
)

// vtOutput is locked while an example may still write.
var vtOutput sync.Mutex

// vtOpenOutput returns both ends of a file without a name.
func vtOpenOutput() (reader, writer *os.File, err error) {
	vtOutput.Lock()
	if writer, err = os.CreateTemp("", "example"); err != nil {
		return nil, nil, err
	}
	defer os.Remove(writer.Name())
	reader, err = os.Open(writer.Name())
	return reader, writer, err
}
