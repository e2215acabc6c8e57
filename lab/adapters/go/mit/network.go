//go:build raftlab

package labrpc

// Replaces the lab's network. This file is in the package labrpc, so that Go initializes it before Raft.

import (
	"encoding/json"
	"math/rand"
	"os"
	"strings"
	"sync"
	"time"
	_ "unsafe" // for linkname

	"lab/labrpc/raftlab"
)

type Fields map[string]interface{}

type Message struct {
	Src, Dest string
	Body      raftlab.Body
}

var (
	Input = json.NewDecoder(os.Stdin)
	First struct { // the first line
		Message
		Now, Seed int64
		Disk      string
	}
	Cluster  []string
	Recorder *raftlab.Recorder

	callsMu  sync.Mutex
	lastCall int64
	calls    = map[int64]chan []byte{}
)

//go:linkname SetTime runtime.setTime
func SetTime(now int64)

func init() {
	if Input.Decode(&First) != nil || json.Unmarshal(First.Body["node_ids"], &Cluster) != nil {
		raftlab.Fail("Start this program with `raft-lab try -- %s`.", os.Args[0])
	}
	Recorder = raftlab.NewRecorder(os.NewFile(1, "stdout"), Cluster, First.Dest, First.Disk)
	Recorder.KeepHistory()
	os.Printed = Recorder.Write
	lastCall = First.Seed
	os.Setenv("GODEBUG", "randseednop=0")
	rand.Seed(First.Seed)
	// Each server gets a different date, because Raft may seed its random numbers with it.
	SetTime(time.Now().UnixNano() + First.Seed)
}

func NewEnd(name string) *ClientEnd { return &ClientEnd{endname: name} }

// Send sends a message with the fields of a struct or map, and those in more.
func Send(to string, content interface{}, more Fields) {
	var body raftlab.Body
	if json.Unmarshal([]byte(raftlab.Encode(content)), &body); body == nil {
		body = raftlab.Body{}
	}
	for name, value := range more {
		body[name] = []byte(raftlab.Encode(value))
	}
	Recorder.Send(to, body)
}

// Call waits a second for the reply.
func (e *ClientEnd) Call(method string, args, reply interface{}) bool {
	answer := make(chan []byte, 1)
	callsMu.Lock()
	lastCall++
	id := lastCall
	calls[id] = answer
	callsMu.Unlock()
	Send(e.endname.(string), args, Fields{"type": strings.TrimPrefix(method, "Raft."), "msg_id": id})
	select {
	case text := <-answer:
		return json.Unmarshal(text, reply) == nil
	case <-time.After(time.Second):
		TakeCall(id)
		return false
	}
}

// TakeCall removes a pending call, and returns the channel for its reply. It returns nil if the call has ended.
func TakeCall(id int64) chan<- []byte {
	callsMu.Lock()
	defer callsMu.Unlock()
	answer := calls[id]
	delete(calls, id)
	return answer
}
