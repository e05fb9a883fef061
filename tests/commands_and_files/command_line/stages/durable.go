// A cluster of one that uses all of the harness. It saves each request, and applies it later.
package main

import "fmt"

type Durable struct {
	Replica
	Term     int
	Snapshot int
	Store    map[int]int
	log      []Entry
	commit   int
}

func (d *Durable) OnInit(me string, ids []string, logMax int) {
	d.Replica.OnInit(me, ids, logMax)
	d.log = Load(d)
	d.Term++
	d.store, d.commit = copyOf(d.Store), d.Snapshot
	d.add(Entry{})
	ClearTimer(SetTimer(1, func() { panic("this timer was cleared") }))
}

func (d *Durable) OnMessage(from string, message Message) {
	fmt.Println("a print must not reach the standard output")
	entry := Entry{Client: from}
	message.Decode(&entry.Command)
	d.add(entry)
}

func (d *Durable) add(entry Entry) {
	entry.Term = d.Term
	d.log = append(d.log, entry)
	Save(d, d.log)
	SetTimer(1+Random.Intn(5), d.applyAll)
}

func (d *Durable) applyAll() {
	for _, entry := range d.log[d.commit-d.Snapshot:] {
		d.commit++
		if entry.Client == "" {
			continue
		}
		if answer := d.apply(entry.Command); entry.Term == d.Term {
			Reply(entry.Client, entry.Command, answer)
		}
	}
	if len(d.log) > 100 {
		d.log, d.Snapshot, d.Store = nil, d.commit, copyOf(d.store)
		Save(d, d.log)
	}
}

func (d *Durable) OnShow() State {
	return State{Term: d.Term, Role: "leader", Vote: d.me, Commit: d.commit, Log: d.log, Snapshot: d.Snapshot}
}

func copyOf(store map[int]int) map[int]int {
	copied := map[int]int{}
	for key, value := range store {
		copied[key] = value
	}
	return copied
}
