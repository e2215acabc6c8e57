package main

import (
	"os"
	"sync"
)

type LogEntry struct {
	Term    int
	Command any
}

type RequestVoteArgs struct{ Term, CandidateId, LastLogIndex, LastLogTerm int }

type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

type AppendEntriesArgs struct{ Entries []LogEntry }

type Raft struct {
	me, state, currentTerm, votedFor, commitIndex int
	log                                           []LogEntry
}

func main() {
	rf := &Raft{me: 1, state: 2, currentTerm: 3, votedFor: -1, commitIndex: 1, log: []LogEntry{{1, nil}, {3, nil}}}
	args, reply, server := &RequestVoteArgs{3, 1, 2, 3}, &RequestVoteReply{3, true}, 2
	// The calls that the test inserts use them. Without those, `go vet` would reject them as unused.
	_, _, _ = args, reply, server
	// CALLS
	var threads sync.WaitGroup
	for i := 0; i < 8; i++ {
		threads.Add(1)
		go func() {
			defer threads.Done()
			for j := 0; j < 10; j++ {
				rf.trace("args", AppendEntriesArgs{[]LogEntry{{3, os.Args[1]}}})
			}
		}()
	}
	threads.Wait()
}
