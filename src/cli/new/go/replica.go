// A key-value store that passes the stage "store". README.md has the next stages.
package main

import "strings"

// Entry is an entry of the log. You may add fields that Go can compare with ==.
type Entry struct {
	Term    int
	Client  string
	Command Request
}

// Replica is the state of one replica.
type Replica struct {
	me     string
	others []string
	logMax int
	store  map[int]int
	term   int
	role   string
	vote   string
	timer  Timer
}

// OnInit is called at the start, and again after each kill.
func (r *Replica) OnInit(me string, ids []string, logMax int) {
	r.me, r.logMax = me, logMax
	for _, id := range ids {
		if id != me {
			r.others = append(r.others, id)
		}
	}
	r.store = map[int]int{}
	r.role = "follower"
	// From the stage "elections" on: r.restartElectionTimer()
}

// OnMessage is called for each message from a client ("c1") or a replica ("n2").
func (r *Replica) OnMessage(from string, message Message) {
	if strings.HasPrefix(from, "c") {
		var request Request
		message.Decode(&request)
		Reply(from, request, r.apply(request))
	}
}

// restartElectionTimer cancels the election timeout, and starts a new one.
func (r *Replica) restartElectionTimer() {
	ClearTimer(r.timer)
	r.timer = SetTimer(300+Random.Intn(300), r.onElectionTimeout)
}

// onElectionTimeout is called when the election timeout expires.
func (r *Replica) onElectionTimeout() {
	// Start an election here. Each of r.others gets your message in OnMessage,
	// if you call Send(other, "vote", struct{ Term int }{r.term}).
}

// OnShow returns the state report, which the judge reads after each message and timer.
func (r *Replica) OnShow() State {
	// From the stage "elections" on: return State{Term: r.term, Role: r.role, Vote: r.vote}
	return State{}
}

// apply applies a request to the store, and returns the answer.
func (r *Replica) apply(request Request) Answer {
	value, exists := r.store[request.Key]
	switch {
	case request.Type == "write":
		r.store[request.Key] = request.Value
		return Answer{Type: "write_ok"}
	case !exists:
		return Answer{Type: "error", Code: 20}
	case request.Type == "read":
		return Answer{Type: "read_ok", Value: value}
	case value != request.From:
		return Answer{Type: "error", Code: 22}
	default:
		r.store[request.Key] = request.To
		return Answer{Type: "cas_ok"}
	}
}

func main() {
	Run(&Replica{})
}
