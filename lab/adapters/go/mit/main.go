//go:build raftlab

// Runs a Raft server of the MIT labs in simulated time, with a small key-value store on top.
package main

import (
	"bytes"
	"encoding/json"
	"reflect"
	"runtime"
	"time"
	_ "unsafe" // for linkname

	"lab/labrpc"
	"lab/labrpc/raftlab"
	raft "lab/raft"
	tester "lab/tester"
)

type fields = labrpc.Fields

var (
	rf interface {
		Start(command interface{}) (int, int, bool)
	}
	recorder = labrpc.Recorder
)

// start makes the Raft server from what is on the disk.
func start() {
	var disk struct{ State, Snapshot []byte }
	json.Unmarshal([]byte(labrpc.First.Disk), &disk)
	tester.Saved = func(ps *tester.Persister) {
		snapshot := ps.ReadSnapshot()
		if !bytes.Equal(snapshot, disk.Snapshot) {
			readSnapshot(snapshot)
		}
		disk.State, disk.Snapshot = ps.ReadRaftState(), append([]byte(nil), snapshot...)
		recorder.Save(raftlab.Encode(disk))
	}
	var peers []*labrpc.ClientEnd
	for _, name := range labrpc.Cluster {
		peers = append(peers, labrpc.NewEnd(name))
	}
	saved := readSnapshot(disk.Snapshot)
	// The labs have ApplyMsg in different packages, and students change it.
	create := reflect.ValueOf(raft.Make)
	kind := create.Type().In(3).Elem()
	entries := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, kind), 1<<14)
	shape := shapeOf(kind)
	persister := tester.NewPersister(disk.State, disk.Snapshot)
	made := create.Call([]reflect.Value{reflect.ValueOf(peers), reflect.ValueOf(recorder.Me()), reflect.ValueOf(persister), entries})
	reflect.ValueOf(&rf).Elem().Set(reflect.ValueOf(made[0].Interface()))
	go func() {
		for message, isOpen := entries.Recv(); isOpen; message, isOpen = entries.Recv() {
			saved.apply(shape.read(message))
		}
	}()
}

// receive passes a message to the server.
func receive(m labrpc.Message) {
	if m.Src[0] != 'n' {
		submit(m)
		return
	}
	var kind string
	var call int64
	json.Unmarshal(m.Body["type"], &kind)
	payload := raftlab.Body{}
	for name, value := range m.Body {
		// The arguments may have a field Type.
		if name != "type" {
			payload[name] = value
		}
	}
	content := []byte(raftlab.Encode(payload))
	if json.Unmarshal(m.Body["in_reply_to"], &call) == nil {
		if answer := labrpc.TakeCall(call); answer != nil {
			recorder.Receives(m.Src, m.Body)
			answer <- content
		}
		return
	}
	method := reflect.ValueOf(rf).MethodByName(kind)
	if !method.IsValid() || method.Type().NumIn() != 2 || method.Type().In(1).Kind() != reflect.Ptr {
		raftlab.Fail("Raft calls %s, but has no exported method of this name that takes arguments and a pointer to a reply.", kind)
	}
	recorder.Receives(m.Src, m.Body)
	args, reply := reflect.New(method.Type().In(0)), reflect.New(method.Type().In(1).Elem())
	json.Unmarshal(content, args.Interface())
	method.Call([]reflect.Value{args.Elem(), reply})
	labrpc.Send(m.Src, reply.Interface(), fields{"type": kind, "in_reply_to": m.Body["msg_id"]})
}

// finishStep waits until all goroutines are blocked, and logs what they have done. Time passes only while they are blocked.
func finishStep() {
	// It also waits for timers that are due soon. Otherwise they would fire while the state is read, or in the step of a message.
	const soon = 50 // nanoseconds
	for tries, isIdle := 0, false; !isIdle && tries < 2*soon; tries++ {
		isIdle = time.Now().UnixNano()+soon < nextTimer()
		time.Sleep(1)
	}
	recorder.EndStep(rf)
	// A call from the store to Raft is a separate step.
	select {
	case storeMayCall <- struct{}{}:
		finishStep()
	default:
	}
}

func main() {
	runtime.GOMAXPROCS(1)
	begun := time.Now().UnixNano() - 1000*labrpc.First.Now
	recorder.EndTurn(0)
	for {
		var next struct {
			Now     int64
			Message *labrpc.Message
		}
		if labrpc.Input.Decode(&next) != nil {
			return
		}
		labrpc.SetTime(begun + 1000*next.Now)
		if rf == nil {
			start()
			finishStep()
		} else if nextTimer() < time.Now().UnixNano()+1000 {
			finishStep()
		}
		if next.Message != nil {
			go receive(*next.Message)
			finishStep()
		}
		recorder.EndTurn((nextTimer()-begun)/1000 + 1)
	}
}

//go:linkname nextTimer runtime.nextTimer
func nextTimer() int64
