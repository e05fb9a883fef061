// Records the operations that the lab gives to its linearizability checker. This file is added to the lab's models.

package models

import (
	"encoding/json"
	"fmt"
	"os"
)

var recordedOutput = os.Stdout

func recordHistory(operations interface{}) {
	text, _ := json.Marshal(operations)
	fmt.Fprintf(recordedOutput, "\n\x1frecord %s\n", text)
}
