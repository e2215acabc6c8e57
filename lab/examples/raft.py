"""A small Raft for `raft-lab try -- python3 raft_lab.py raft.py`: a key-value store for Maelstrom's workload lin-kv."""

from __future__ import annotations

import json
import random
import select
import sys
import time
from typing import Any, Dict

from raft_lab import load, save

# A message, a part of one, or a log entry.
Json = Dict[str, Any]


class Raft:
    current_term: int
    voted_for: str | None
    log: list[Json]
    values: dict[Any, Any]
    votes: set[str]
    next_index: dict[str, int]
    match_index: dict[str, int]
    heartbeat_at: float

    def __init__(self, node_id: str, node_ids: list[str]) -> None:
        self.id, self.peers = node_id, [peer for peer in node_ids if peer != node_id]
        disk = json.loads(load() or '{"term": 0, "vote": null, "log": []}')
        self.current_term, self.voted_for, self.log = disk["term"], disk["vote"], disk["log"]
        self.state, self.commit_index, self.last_applied, self.values = "follower", 0, 0, {}
        self.votes, self.next_index, self.match_index = set(), {}, {}
        self.heartbeat_at = 0
        self.restart_timer()

    # ── Figure 2: rules for servers ──

    def restart_timer(self) -> None:
        self.timeout_at = time.time() + random.uniform(0.3, 0.6)

    def persist(self) -> None:
        save(json.dumps({"term": self.current_term, "vote": self.voted_for, "log": self.log}))

    def observe(self, term: int) -> None:
        if term > self.current_term:
            self.current_term, self.voted_for, self.state = term, None, "follower"
            self.persist()

    def last(self) -> tuple[int, int]:
        return len(self.log), self.term_at(len(self.log))

    def term_at(self, index: int) -> int:
        term: int = self.log[index - 1]["term"] if index > 0 else 0
        return term

    def on_time(self) -> None:
        if self.state == "leader" and time.time() >= self.heartbeat_at:
            self.replicate()
        elif self.state != "leader" and time.time() >= self.timeout_at:
            self.start_election()

    def start_election(self) -> None:
        self.state, self.current_term, self.voted_for = "candidate", self.current_term + 1, self.id
        self.votes = {self.id}
        self.persist()
        self.restart_timer()
        index, term = self.last()
        for peer in self.peers:
            args = {"term": self.current_term, "candidateId": self.id, "lastLogIndex": index, "lastLogTerm": term}
            send(peer, {"type": "RequestVote", "args": args})
        self.count_votes()

    def count_votes(self) -> None:
        if self.state == "candidate" and 2 * len(self.votes) > len(self.peers) + 1:
            self.state = "leader"
            self.next_index = {peer: len(self.log) + 1 for peer in self.peers}
            self.match_index = {peer: 0 for peer in self.peers}
            self.replicate()

    def replicate(self) -> None:
        self.heartbeat_at = time.time() + 0.1
        for peer in self.peers:
            previous = self.next_index[peer] - 1
            args = {
                "term": self.current_term,
                "leaderId": self.id,
                "prevLogIndex": previous,
                "prevLogTerm": self.term_at(previous),
                "entries": self.log[previous:],
                "leaderCommit": self.commit_index,
            }
            send(peer, {"type": "AppendEntries", "args": args})
        self.commit()

    def commit(self) -> None:
        for index in range(len(self.log), self.commit_index, -1):
            count = 1 + sum(match >= index for match in self.match_index.values())
            if self.term_at(index) == self.current_term and 2 * count > len(self.peers) + 1:
                self.commit_index = index
                self.apply()
                return

    def apply(self) -> None:
        while self.last_applied < self.commit_index:
            self.last_applied += 1
            request = self.log[self.last_applied - 1]["request"]
            body = request["body"]
            key, value = body["key"], self.values.get(body["key"])
            answer: Json = {"type": body["type"] + "_ok"}
            if body["type"] == "write":
                self.values[key] = body["value"]
            elif value is None:
                answer = {"type": "error", "code": 20, "text": "no such key"}
            elif body["type"] == "read":
                answer["value"] = value
            elif value == body["from"]:
                self.values[key] = body["to"]
            else:
                answer = {"type": "error", "code": 22, "text": "it has another value"}
            if self.state == "leader":
                reply(request, answer)

    # ── Figure 2: RPCs ──

    def request_vote(self, args: Json) -> Json:
        self.observe(args["term"])
        up_to_date = (args["lastLogTerm"], args["lastLogIndex"]) >= self.last()[::-1]
        granted = args["term"] == self.current_term and self.voted_for in (None, args["candidateId"]) and up_to_date
        if granted:
            self.voted_for = args["candidateId"]
            self.persist()
            self.restart_timer()
        return {"term": self.current_term, "voteGranted": granted}

    def append_entries(self, args: Json) -> Json:
        self.observe(args["term"])
        if args["term"] < self.current_term:
            return {"term": self.current_term, "success": False}
        self.state = "follower"
        self.restart_timer()
        previous = args["prevLogIndex"]
        if previous > len(self.log) or self.term_at(previous) != args["prevLogTerm"]:
            return {"term": self.current_term, "success": False}
        for index, entry in enumerate(args["entries"], previous + 1):
            if index > len(self.log) or self.term_at(index) != entry["term"]:
                self.log = self.log[: index - 1] + [entry]
        self.persist()
        last_new = previous + len(args["entries"])
        if args["leaderCommit"] > self.commit_index:
            self.commit_index = max(self.commit_index, min(args["leaderCommit"], last_new))
            self.apply()
        return {"term": self.current_term, "success": True}

    def on_vote(self, peer: str, args: Json, result: Json) -> None:
        if self.state == "candidate" and args["term"] == self.current_term and result["voteGranted"]:
            self.votes.add(peer)
            self.count_votes()

    def on_appended(self, peer: str, args: Json, result: Json) -> None:
        if self.state != "leader" or args["term"] != self.current_term:
            return
        if result["success"]:
            match = args["prevLogIndex"] + len(args["entries"])
            self.match_index[peer] = max(self.match_index[peer], match)
            self.next_index[peer] = self.match_index[peer] + 1
            self.commit()
        else:
            self.next_index[peer] = max(1, min(self.next_index[peer] - 1, args["prevLogIndex"]))

    # ── Messages ──

    def receive(self, message: Json) -> None:
        body = message["body"]
        kind, args = body["type"], body.get("args")
        if kind in ("read", "write", "cas"):
            if self.state != "leader":
                return reply(message, {"type": "error", "code": 11, "text": "not the leader"})
            self.log.append({"term": self.current_term, "request": message})
            self.persist()
            self.replicate()
        elif "result" in body:
            self.observe(body["result"]["term"])
            on_reply = self.on_vote if kind == "RequestVote" else self.on_appended
            on_reply(message["src"], args, body["result"])
        else:
            handle = self.request_vote if kind == "RequestVote" else self.append_entries
            result = handle(args)
            send(message["src"], {"type": kind, "args": args, "result": result})


def send(to: str, body: Json) -> None:
    print(json.dumps({"src": raft.id, "dest": to, "body": body}), flush=True)


def reply(request: Json, body: Json) -> None:
    send(request["src"], {**body, "in_reply_to": request["body"]["msg_id"]})


init = json.loads(sys.stdin.readline())
raft = Raft(init["body"]["node_id"], init["body"]["node_ids"])
reply(init, {"type": "init_ok"})
while True:
    due = raft.heartbeat_at if raft.state == "leader" else raft.timeout_at
    if select.select([sys.stdin], [], [], max(0, due - time.time()))[0]:
        raft.receive(json.loads(sys.stdin.readline()))
    raft.on_time()
