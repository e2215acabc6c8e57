// A small Raft with one goroutine and Maelstrom's messages, for the adapter go-plain. Build it where
// `raft-lab adapter go-plain | sh` has written the package raftlab.
package main

import (
	"encoding/json"
	"fmt"
	"time"

	"example/raftlab"
)

const heartbeat = 100 * time.Millisecond

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body body   `json:"body"`
}

// body has the fields of all messages.
type body struct {
	Type      string   `json:"type"`
	ID        int64    `json:"msg_id,omitempty"`
	InReplyTo int64    `json:"in_reply_to,omitempty"`
	Cluster   []string `json:"node_ids,omitempty"`

	Key   int `json:"key"`
	Value int `json:"value"`
	Code  int `json:"code,omitempty"`

	Term         int     `json:"term"`
	LastLogIndex int     `json:"last_log_index"`
	LastLogTerm  int     `json:"last_log_term"`
	PrevLogIndex int     `json:"prev_log_index"`
	PrevLogTerm  int     `json:"prev_log_term"`
	Entries      []entry `json:"entries"`
	LeaderCommit int     `json:"leader_commit"`
	Success      bool    `json:"success"`
	Next         int     `json:"next"`
}

type entry struct {
	Term int      `json:"term"`
	Op   *message `json:"op"`
}

type durable struct {
	CurrentTerm int
	VotedFor    string
	Log         []entry // The first one is a placeholder.
}

type server struct {
	durable
	lab         *raftlab.Lab
	name        string
	cluster     []string
	state       string
	deadline    time.Duration
	commitIndex int
	votes       map[string]bool
	next, match map[string]int
	lastID      int64
	sent        map[int64]body
	values      map[int]int
}

func main() {
	lab := raftlab.New()
	var first message
	json.Unmarshal(lab.Receive(0), &first)
	s := &server{lab: lab, name: first.Dest, cluster: first.Body.Cluster, state: "follower", values: map[int]int{}}
	s.Log, s.sent, s.lastID = make([]entry, 1), map[int64]body{}, lab.Random.Int63n(1<<50)
	json.Unmarshal(lab.Disk, &s.durable)
	lab.Watch(s)
	s.resetTimer()
	for {
		var m message
		if json.Unmarshal(lab.Receive(s.deadline-lab.Now), &m) == nil {
			s.handle(m)
		}
		if s.deadline <= lab.Now && s.state == "leader" {
			s.replicate()
		} else if s.deadline <= lab.Now {
			s.campaign()
		}
	}
}

func (s *server) save() {
	state, _ := json.Marshal(s.durable)
	s.lab.Save(state)
}

func (s *server) send(to string, b body) {
	line, _ := json.Marshal(message{s.name, to, b})
	fmt.Println(string(line))
}

func (s *server) reply(to message, b body) {
	b.InReplyTo, b.Term = to.Body.ID, s.CurrentTerm
	s.send(to.Src, b)
}

func (s *server) broadcast(request func(peer string) body) {
	for _, peer := range s.cluster {
		if peer != s.name {
			s.lastID++
			b := request(peer)
			b.ID, b.Term = s.lastID, s.CurrentTerm
			s.sent[b.ID] = b
			s.send(peer, b)
		}
	}
}

func (s *server) last() int { return len(s.Log) - 1 }

func (s *server) resetTimer() {
	s.deadline = s.lab.Now + 3*heartbeat + time.Duration(s.lab.Random.Int63n(int64(3*heartbeat)))
}

func (s *server) campaign() {
	s.CurrentTerm++
	s.state, s.VotedFor, s.votes = "candidate", s.name, map[string]bool{s.name: true}
	s.save()
	s.resetTimer()
	s.broadcast(func(string) body {
		return body{Type: "request_vote", LastLogIndex: s.last(), LastLogTerm: s.Log[s.last()].Term}
	})
}

func (s *server) replicate() {
	s.deadline = s.lab.Now + heartbeat
	s.broadcast(func(peer string) body {
		prev := s.next[peer] - 1
		return body{Type: "append_entries", PrevLogIndex: prev, PrevLogTerm: s.Log[prev].Term,
			Entries: s.Log[prev+1:], LeaderCommit: s.commitIndex}
	})
}

func (s *server) handle(m message) {
	if s.CurrentTerm < m.Body.Term {
		s.CurrentTerm, s.VotedFor, s.state = m.Body.Term, "", "follower"
		s.save()
		s.resetTimer()
	}
	request, isReply := s.sent[m.Body.InReplyTo]
	isCurrent := isReply && request.Term == s.CurrentTerm
	switch kind := m.Body.Type; {
	case kind == "request_vote":
		s.reply(m, body{Type: "request_vote_ok", Success: s.vote(m.Src, m.Body)})
	case kind == "append_entries":
		s.reply(m, body{Type: "append_entries_ok", Success: s.append(m.Body), Next: s.commitIndex + 1})
	case kind == "request_vote_ok" && isCurrent && s.state == "candidate" && m.Body.Success:
		s.countVote(m.Src)
	case kind == "append_entries_ok" && isCurrent && m.Body.Success:
		s.countReplica(m.Src, request.PrevLogIndex+len(request.Entries))
	case kind == "append_entries_ok" && isCurrent:
		s.next[m.Src] = max(m.Body.Next, s.match[m.Src]+1)
	case kind == "cas":
		s.reply(m, body{Type: "error", Code: 10})
	case m.Src[0] == 'c' && s.state != "leader":
		s.reply(m, body{Type: "error", Code: 11})
	case m.Src[0] == 'c':
		s.Log = append(s.Log, entry{s.CurrentTerm, &m})
		s.save()
		s.replicate()
	}
}

func (s *server) vote(candidate string, args body) bool {
	lastTerm := s.Log[s.last()].Term
	isBehind := args.LastLogTerm < lastTerm || args.LastLogTerm == lastTerm && args.LastLogIndex < s.last()
	if args.Term < s.CurrentTerm || isBehind || s.VotedFor != "" && s.VotedFor != candidate {
		return false
	}
	s.VotedFor = candidate
	s.save()
	s.resetTimer()
	return true
}

func (s *server) append(args body) bool {
	if args.Term < s.CurrentTerm {
		return false
	}
	s.state = "follower"
	s.resetTimer()
	if s.last() < args.PrevLogIndex || s.Log[args.PrevLogIndex].Term != args.PrevLogTerm {
		return false
	}
	for i, entry := range args.Entries {
		if index := args.PrevLogIndex + 1 + i; s.last() < index || s.Log[index].Term != entry.Term {
			s.Log = append(s.Log[:index:index], args.Entries[i:]...)
			s.save()
			break
		}
	}
	s.commit(min(args.LeaderCommit, args.PrevLogIndex+len(args.Entries)))
	return true
}

func (s *server) countVote(voter string) {
	if s.votes[voter] = true; len(s.cluster) < 2*len(s.votes) {
		s.state, s.next, s.match = "leader", map[string]int{}, map[string]int{}
		for _, peer := range s.cluster {
			s.next[peer] = s.last() + 1
		}
		s.replicate()
	}
}

func (s *server) countReplica(peer string, last int) {
	s.match[peer] = max(s.match[peer], last)
	s.next[peer] = s.match[peer] + 1
	replicas := 1
	for _, match := range s.match {
		if last <= match {
			replicas++
		}
	}
	if len(s.cluster) < 2*replicas && s.Log[last].Term == s.CurrentTerm {
		s.commit(last)
	}
}

func (s *server) commit(index int) {
	for s.commitIndex < index {
		s.commitIndex++
		request := *s.Log[s.commitIndex].Op
		value, exists := s.values[request.Body.Key]
		answer := body{Type: request.Body.Type + "_ok", Value: value}
		if request.Body.Type == "write" {
			s.values[request.Body.Key] = request.Body.Value
		} else if !exists {
			answer = body{Type: "error", Code: 20}
		}
		if request.Dest == s.name && s.state == "leader" {
			s.reply(request, answer)
		}
	}
}
