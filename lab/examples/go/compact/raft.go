// Package raft is a second Raft in the shape of the MIT labs, for the tests of `raft-lab try`. It takes snapshots, has no
// logging function, and differs from ../raft in its names and structure on purpose. It needs persister.go from there.
package raft

import (
	"bytes"
	"encoding/gob"
	"math/rand"
	"sort"
	"sync"
	"time"

	"example/labrpc"
)

const (
	heartbeat = 100 * time.Millisecond
	nobody    = -1
)

type ApplyMsg struct {
	CommandValid  bool
	Command       interface{}
	CommandIndex  int
	SnapshotValid bool
	Snapshot      []byte
}

type Role int

const (
	leader Role = iota
	follower
	candidate
)

type Entry struct {
	Term int
	Cmd  interface{}
}

// A Log has the entries after a snapshot.
type Log struct {
	Entries           []Entry
	LastIncludedIndex int
	LastIncludedTerm  int
}

// skipped is the number of placeholders before the first entry.
func (l *Log) skipped() int { return 1 }

// after returns the entries that follow an index.
func (l *Log) after(index int) []Entry {
	return append([]Entry{}, l.Entries[index-l.LastIncludedIndex+l.skipped():]...)
}

func (l *Log) last() int { return l.LastIncludedIndex + len(l.Entries) - l.skipped() }

func (l *Log) term(index int) int {
	if index == l.LastIncludedIndex {
		return l.LastIncludedTerm
	}
	return l.Entries[index-l.LastIncludedIndex+l.skipped()-1].Term
}

func (l *Log) add(entry Entry) {
	l.Entries = append(l.Entries, entry)
}

// cut removes the entries from an index on.
func (l *Log) cut(index int) { l.Entries = l.Entries[:index-l.LastIncludedIndex+l.skipped()-1] }

// compact removes the entries that a snapshot replaces, or all if they conflict with it (Figure 13).
func (l *Log) compact(index, term int) {
	var rest []Entry
	first := Entry{Term: term}
	if index <= l.last() && l.term(index) == term {
		rest = l.after(index)
	}
	l.LastIncludedIndex, l.LastIncludedTerm = index, term
	l.Entries = append([]Entry{first}[:l.skipped()], rest...)
}

type Raft struct {
	mu        sync.Mutex
	peers     []*labrpc.ClientEnd
	persister *Persister
	me        int
	changed   *sync.Cond
	role      Role
	deadline  time.Time
	votes     int

	term     int
	voteFor  int
	log      *Log
	snapshot []byte

	committed int
	next      []int
	match     []int
}

type VoteArgs struct {
	CandidateTerm, Candidate, LastIndex, LastTerm int
}

type AppendArgs struct {
	LeaderTerm, PreIndex, PreTerm, Commit int
	Logs                                  []Entry
}

type SnapshotArgs struct {
	LeaderTerm, LastIncludedIndex, LastIncludedTerm int
	Data                                            []byte
}

type Reply struct {
	Term    int
	Success bool
	// Next is the entry that the leader should try next.
	Next int
}

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{peers: peers, persister: persister, me: me, role: follower, voteFor: nobody, log: &Log{}}
	rf.changed = sync.NewCond(&rf.mu)
	if state := persister.ReadRaftState(); len(state) == 0 {
		rf.log.compact(0, 0)
	} else {
		decoder := gob.NewDecoder(bytes.NewBuffer(state))
		decoder.Decode(&rf.term)
		decoder.Decode(&rf.voteFor)
		decoder.Decode(rf.log)
	}
	rf.snapshot, rf.committed = persister.ReadSnapshot(), rf.log.LastIncludedIndex
	rf.resetTimer()
	go rf.ticker()
	go rf.applier(applyCh, rf.committed)
	return rf
}

func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role != leader {
		return -1, rf.term, false
	}
	rf.log.add(Entry{Term: rf.term, Cmd: command})
	rf.persist()
	rf.replicate()
	return rf.log.last(), rf.term, true
}

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.log.LastIncludedIndex < index {
		rf.log.compact(index, rf.log.term(index))
		rf.snapshot = snapshot
		rf.persist()
	}
}

func (rf *Raft) persist() {
	state := new(bytes.Buffer)
	encoder := gob.NewEncoder(state)
	encoder.Encode(rf.term)
	encoder.Encode(rf.voteFor)
	encoder.Encode(rf.log)
	rf.persister.Save(state.Bytes(), rf.snapshot)
}

func (rf *Raft) resetTimer() {
	rf.deadline = time.Now().Add(3*heartbeat + time.Duration(rand.Int63n(int64(3*heartbeat))))
}

// observe steps down if another server has a higher term.
func (rf *Raft) observe(term int) {
	if rf.term < term {
		rf.term, rf.voteFor, rf.role = term, nobody, follower
		rf.persist()
	}
}

func (rf *Raft) RequestVote(args *VoteArgs, reply *Reply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observe(args.CandidateTerm)
	lastTerm := rf.log.term(rf.log.last())
	isBehind := args.LastTerm < lastTerm || args.LastTerm == lastTerm && args.LastIndex < rf.log.last()
	reply.Term = rf.term
	if args.CandidateTerm == rf.term && !isBehind && (rf.voteFor == nobody || rf.voteFor == args.Candidate) {
		reply.Success, rf.voteFor = true, args.Candidate
		rf.persist()
		rf.resetTimer()
	}
}

// acceptLeader returns whether a request is from the current leader, and follows that leader if so.
func (rf *Raft) acceptLeader(term int, reply *Reply) bool {
	rf.observe(term)
	reply.Term = rf.term
	if term < rf.term {
		return false
	}
	rf.role = follower
	rf.resetTimer()
	return true
}

func (rf *Raft) AppendEntries(args *AppendArgs, reply *Reply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if !rf.acceptLeader(args.LeaderTerm, reply) {
		return
	}
	reply.Next = rf.committed + 1
	// The entries in a snapshot are committed, so they match the leader's.
	start := rf.log.LastIncludedIndex
	if rf.log.last() < args.PreIndex || start <= args.PreIndex && rf.log.term(args.PreIndex) != args.PreTerm {
		return
	}
	for i, entry := range args.Logs {
		index := args.PreIndex + 1 + i
		if start < index && (rf.log.last() < index || rf.log.term(index) != entry.Term) {
			rf.log.cut(index)
			rf.log.add(entry)
		}
	}
	rf.persist()
	reply.Success = true
	rf.commit(min(args.Commit, args.PreIndex+len(args.Logs)))
}

func (rf *Raft) InstallSnapshot(args *SnapshotArgs, reply *Reply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if reply.Success = rf.acceptLeader(args.LeaderTerm, reply); reply.Success && rf.committed < args.LastIncludedIndex {
		rf.log.compact(args.LastIncludedIndex, args.LastIncludedTerm)
		rf.snapshot = args.Data
		rf.persist()
		rf.commit(args.LastIncludedIndex)
	}
}

// ticker starts elections, and sends heartbeats.
func (rf *Raft) ticker() {
	for {
		rf.mu.Lock()
		pause := heartbeat
		if rf.role == leader {
			rf.replicate()
		} else {
			if !time.Now().Before(rf.deadline) {
				rf.campaign()
			}
			pause = min(pause, time.Until(rf.deadline))
		}
		rf.mu.Unlock()
		time.Sleep(pause)
	}
}

// call sends a request, and handles its reply unless the term has ended.
func (rf *Raft) call(peer int, method string, args interface{}, handle func(Reply)) {
	term := rf.term
	go func() {
		var reply Reply
		if !rf.peers[peer].Call("Raft."+method, args, &reply) {
			return
		}
		rf.mu.Lock()
		defer rf.mu.Unlock()
		if rf.observe(reply.Term); rf.term == term {
			handle(reply)
		}
	}()
}

func (rf *Raft) campaign() {
	rf.role, rf.votes, rf.voteFor = candidate, 1, rf.me
	rf.term++
	rf.persist()
	rf.resetTimer()
	args := &VoteArgs{rf.term, rf.me, rf.log.last(), rf.log.term(rf.log.last())}
	for peer := range rf.peers {
		if peer != rf.me {
			rf.call(peer, "RequestVote", args, rf.countVote)
		}
	}
}

func (rf *Raft) countVote(reply Reply) {
	if rf.role != candidate || !reply.Success {
		return
	}
	if rf.votes++; len(rf.peers) < 2*rf.votes {
		rf.role = leader
		rf.next, rf.match = make([]int, len(rf.peers)), make([]int, len(rf.peers))
		for peer := range rf.peers {
			rf.next[peer] = rf.log.last() + 1
		}
		rf.replicate()
	}
}

func (rf *Raft) replicate() {
	for peer := range rf.peers {
		if peer != rf.me {
			rf.send(peer)
		}
	}
}

func (rf *Raft) send(peer int) {
	prev, last := rf.next[peer]-1, rf.log.last()
	handle := func(reply Reply) {
		if !reply.Success {
			rf.next[peer] = min(max(rf.match[peer]+1, reply.Next), rf.log.last()+1)
			return
		}
		rf.match[peer] = max(rf.match[peer], last)
		rf.next[peer], rf.match[rf.me] = rf.match[peer]+1, rf.log.last()
		stored := append([]int{}, rf.match...)
		sort.Ints(stored)
		if index := stored[(len(stored)-1)/2]; rf.committed < index && rf.log.term(index) == rf.term {
			rf.commit(index)
		}
	}
	if prev < rf.log.LastIncludedIndex {
		last = rf.log.LastIncludedIndex
		rf.call(peer, "InstallSnapshot", &SnapshotArgs{rf.term, last, rf.log.term(last), rf.snapshot}, handle)
		return
	}
	rf.call(peer, "AppendEntries", &AppendArgs{rf.term, prev, rf.log.term(prev), rf.committed, rf.log.after(prev)}, handle)
}

func (rf *Raft) commit(index int) {
	rf.committed = max(rf.committed, index)
	rf.changed.Signal()
}

func (rf *Raft) applier(applyCh chan ApplyMsg, applied int) {
	for {
		rf.mu.Lock()
		for rf.committed <= applied {
			rf.changed.Wait()
		}
		var message ApplyMsg
		if applied < rf.log.LastIncludedIndex {
			applied = rf.log.LastIncludedIndex
			message = ApplyMsg{false, nil, 0, true, rf.snapshot}
		} else {
			message = ApplyMsg{true, rf.log.after(applied)[0].Cmd, applied + 1, false, nil}
			applied++
		}
		rf.mu.Unlock()
		applyCh <- message
	}
}
