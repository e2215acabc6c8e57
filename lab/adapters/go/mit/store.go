//go:build raftlab

package main

// The key-value store that clients use.

import (
	"encoding/json"
	"strings"
	"sync"

	"lab/labrpc"
	"lab/labrpc/raftlab"
)

// A store is also its own snapshot.
type store struct {
	// Digests has the digest of each applied entry.
	Digests []string
	Values  map[string]json.RawMessage
}

var (
	mu      sync.Mutex
	pending = map[int][]string{} // the commands that clients wait for, by index
	// lastCommand numbers the commands. A request can arrive twice, and the recorder tells entries apart by their commands.
	lastCommand = labrpc.First.Seed
	// The store receives from storeMayCall before it calls Raft, so that the call gets its own step.
	storeMayCall = make(chan struct{})
)

// submit passes a client's request to Raft.
func submit(m labrpc.Message) {
	mu.Lock()
	lastCommand++
	m.Body["number"] = []byte(raftlab.Encode(lastCommand))
	mu.Unlock()
	command := raftlab.Encode(m)
	index, _, isLeader := rf.Start(command)
	if !isLeader {
		index = 0
	}
	mu.Lock()
	defer mu.Unlock()
	pending[index] = append(pending[index], command)
	if !isLeader {
		answer(0, "", nil)
	}
}

// answer replies to the clients that wait for this index: with the result if the entry has their command, or else with an error.
func answer(index int, command string, result fields) {
	for _, request := range pending[index] {
		var m labrpc.Message
		json.Unmarshal([]byte(request), &m)
		reply := result
		if request != command {
			reply = fields{"type": "error", "code": 11}
		}
		labrpc.Send(m.Src, reply, fields{"in_reply_to": m.Body["msg_id"]})
	}
	delete(pending, index)
}

// readSnapshot returns the store in a snapshot, or an empty one.
func readSnapshot(snapshot []byte) *store {
	s := &store{Values: map[string]json.RawMessage{}}
	if json.Unmarshal(snapshot, s) == nil {
		recorder.HasSnapshot(s.Digests)
	}
	return s
}

// apply handles a message that Raft has sent to applyCh.
func (s *store) apply(message applied) {
	next := len(s.Digests) + 1
	switch {
	case !message.isCommand && 0 < len(message.snapshot):
		s.install(message)
	case !message.isCommand && (message.command != nil || message.index != next), message.index < next:
		// Ignores an old entry, and a message that is no entry. The empty entry of a new leader counts even without the flag.
	case next < message.index:
		raftlab.Fail("Raft applies entry %d, but not entry %d", message.index, next)
	default:
		command, _ := message.command.(string)
		s.Digests = append(s.Digests, raftlab.Digest(command))
		recorder.Applied(next, raftlab.Digest(command))
		result := s.execute(command)
		mu.Lock()
		answer(next, command, result)
		mu.Unlock()
		// Labs before 2021 have no such method.
		if compacts, ok := rf.(interface{ Snapshot(int, []byte) }); ok && next%10 == 0 {
			<-storeMayCall
			recorder.HasSnapshot(s.Digests)
			compacts.Snapshot(next, []byte(raftlab.Encode(s)))
		}
	}
}

func (s *store) install(message applied) {
	newer := readSnapshot(message.snapshot)
	// In the labs until 2022, the service must ask Raft before it installs a snapshot.
	if old, isOld := rf.(interface{ CondInstallSnapshot(int, int, []byte) bool }); isOld {
		<-storeMayCall
		if !old.CondInstallSnapshot(message.snapshotTerm, len(newer.Digests), message.snapshot) {
			return
		}
	}
	if len(s.Digests) < len(newer.Digests) {
		*s = *newer
	}
}

func (s *store) execute(command string) fields {
	var m labrpc.Message
	json.Unmarshal([]byte(command), &m)
	key, kind := string(m.Body["key"]), strings.Trim(string(m.Body["type"]), `"`)
	value, exists := s.Values[key]
	result := fields{"type": kind + "_ok"}
	switch {
	case kind == "write":
		s.Values[key] = m.Body["value"]
	case !exists:
		result = fields{"type": "error", "code": 20}
	case kind == "read":
		result["value"] = value
	case string(value) != string(m.Body["from"]):
		result = fields{"type": "error", "code": 22}
	default:
		s.Values[key] = m.Body["to"]
	}
	return result
}
