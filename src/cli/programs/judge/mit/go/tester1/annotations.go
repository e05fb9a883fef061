// Package tester stands in for the course's package tester1: it has the persister, and the annotations, which appear
// among the replica's printed lines.
package tester

import (
	"fmt"
	"math/rand"
	"os"
	"time"
)

// The report has no colours or rows for annotations, so these values only have to exist.
const (
	COLOR_INFO    = "info"
	COLOR_NEUTRAL = "neutral"
	COLOR_SUCCESS = "success"
	COLOR_FAILURE = "failure"
	COLOR_FAULT   = "fault"
	COLOR_USER    = "user"
	TAG_CHECKER   = "checker"
	TAG_PARTITION = "partition"
	TAG_INFO      = "info"
	GRP0          = 0
)

// Tgid is the number of a group of servers.
type Tgid int

// IService is a server that the course's tester can stop.
type IService interface{ Kill() }

// These are the flags of the course's tester, which a solution may read.
var (
	MaxRaftState        int
	UseRaftStateMachine bool
)

func Annotate(tag, title, details string) {
	fmt.Fprintf(os.Stderr, "%s: %s: %s\n", tag, title, details)
}

func AnnotatePoint(tag, title, details string)                    { Annotate(tag, title, details) }
func AnnotatePointColor(tag, title, details, _ string)            { Annotate(tag, title, details) }
func AnnotateContinuous(tag, title, details string)               { Annotate(tag, title, details) }
func AnnotateContinuousColor(tag, title, details, _ string)       { Annotate(tag, title, details) }
func AnnotateInterval(tag string, _ int64, title, details string) { Annotate(tag, title, details) }
func AnnotateInfo(title, details string)                          { Annotate(TAG_INFO, title, details) }
func AnnotateInfoInterval(_ int64, title, details string)         { AnnotateInfo(title, details) }
func PostAnnotatorInfoInterval(_ int64, title, details string)    { AnnotateInfo(title, details) }
func AnnotateCheckerBegin(details string)                         { Annotate(TAG_CHECKER, "begins", details) }
func AnnotateCheckerEnd(title, details, _ string)                 { Annotate(TAG_CHECKER, title, details) }
func AnnotateCheckerSuccess(title, details string)                { Annotate(TAG_CHECKER, title, details) }
func AnnotateCheckerFailure(title, details string)                { Annotate(TAG_CHECKER, title, details) }
func AnnotateCheckerNeutral(title, details string)                { Annotate(TAG_CHECKER, title, details) }
func AnnotateCheckerFailureBeforeExit(title, details string)      { Annotate(TAG_CHECKER, title, details) }

func AnnotateIntervalColor(tag string, _ int64, title, details, _ string) {
	Annotate(tag, title, details)
}

// The judge draws tests and faults itself, so these do nothing.

func AnnotateContinuousEnd(string)     {}
func AnnotateTest(string, int)         {}
func AnnotateConnection([]bool)        {}
func AnnotateTwoPartitions(_, _ []int) {}
func AnnotateClearFailure()            {}
func AnnotateShutdown([]int)           {}
func AnnotateShutdownAll()             {}
func AnnotateRestart([]int)            {}
func AnnotateRestartAll()              {}
func SetAnnotationFinalized()          {}
func GetAnnotationFinalized() bool     { return false }

func GetAnnotateTimestamp() int64  { return time.Now().UnixNano() }
func GetAnnotatorTimestamp() int64 { return GetAnnotateTimestamp() }

// ServerName returns a name for a server of a group.
func ServerName(group Tgid, server int) string { return fmt.Sprintf("server-%d-%d", group, server) }

// Randstring returns this many random letters.
func Randstring(length int) string {
	letters := make([]byte, length)
	for place := range letters {
		letters[place] = byte('a' + rand.Intn(26))
	}
	return string(letters)
}
