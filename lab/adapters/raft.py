"""What a Raft from the page Write Raft imports. It also runs that file in a terminal:

    raft-lab try -- python3 raft.py my_raft.py

docs/write.md describes the class `Raft` that the file must have.
"""

from __future__ import annotations

import enum
import functools
import io
import pickle
import re
from collections import deque
from dataclasses import dataclass
from typing import Any, Callable, Collection

# ── What your file imports ──


@dataclass(frozen=True)
class Command:
    """What a client asks for. It goes into an entry as it is, and is applied when that is committed."""

    client: int
    msg_id: int
    type: str
    key: Any
    value: Any = None
    # For the type "cas": the value that the key must have.
    expected: Any = None

    def __repr__(self) -> str:
        return f"<{self.type}>" if self.value is None else f"<{self.type} {self.value}>"

    def __deepcopy__(self, memo: object) -> Command:
        return self


@dataclass(frozen=True)
class Entry:
    """A command, and the term in which the leader got it."""

    term: int
    command: Command | None = None


@dataclass
class RequestVote:
    """A candidate asks for a vote (§5.2)."""

    term: int
    candidate_id: int
    last_log_index: int
    last_log_term: int


@dataclass
class RequestVoteReply:
    term: int
    vote_granted: bool


@dataclass
class AppendEntries:
    """A leader sends entries, or none as a heartbeat (§5.3)."""

    term: int
    leader_id: int
    prev_log_index: int
    prev_log_term: int
    entries: list[Entry]
    leader_commit: int


@dataclass
class AppendEntriesReply:
    term: int
    success: bool


class Server:
    """The base of your class `Raft`. `me` and `peers` are set before its `__init__` runs."""

    # The names of the attributes that survive a crash. They are saved before any message leaves.
    on_disk: Collection[str] = ()
    # Its number, from 1 on, and those of the others.
    me: int
    peers: list[int]
    # Python puts `_Server` before these names, so they can't clash with yours.
    __send: Callable[[int, object], None]
    __restart: Callable[[], None]

    def send(self, peer: int, request: object) -> None:
        """Calls `on_request_vote` or `on_append_entries` on a peer. What that returns comes to `on_…_reply`."""
        self.__send(peer, request)

    def restart_election_timer(self) -> None:
        """Restarts it with a new random time, 300 to 600 ms."""
        self.__restart()


# ── How the page and the terminal read your values ──

STATES = ("follower", "candidate", "leader")
VARIABLES = ("current_term", "voted_for", "log", "state", "commit_index")


def flaw_of(server: Server) -> tuple[str, str] | None:
    """What keeps a new server from starting: a key of `FLAWS`, and the name or the value."""
    for name in VARIABLES:
        if not hasattr(server, name):
            return "variable", name
    if not isinstance(server.on_disk, (list, tuple, set, frozenset)):
        return "onDisk", repr(server.on_disk)
    for name in server.on_disk:
        if not isinstance(name, str) or not hasattr(server, name):
            return "onDiskName", repr(name)
    return None


def items_of(sequence: Any) -> list[Any] | None:
    """The items of anything with a length and an index."""
    if isinstance(sequence, list):
        return sequence
    if sequence is None or isinstance(sequence, (str, bytes)):
        return None
    try:
        return [sequence[index] for index in range(len(sequence))]
    except (TypeError, LookupError):
        return None


def pickled(value: object, server: Server) -> bytes:
    """A log of your own class may refer to its server, which is not saved with it."""

    class Pickler(pickle.Pickler):
        def persistent_id(self, part: object) -> bool | None:
            return part is server or None

    file = io.BytesIO()
    Pickler(file).dump(value)
    return file.getvalue()


def unpickled(data: bytes, server: Server) -> Any:
    class Unpickler(pickle.Unpickler):
        def persistent_load(self, _: object) -> Server:
            return server

    return Unpickler(io.BytesIO(data)).load()


def restore(server: Any, disk: dict[str, Any]) -> None:
    for name, value in disk.items():
        # Other attributes may refer to the log, so it stays the same object.
        if name == "log" and isinstance(server.log, list):
            server.log[:] = value
        elif name == "log" and type(value) is type(server.log) and not isinstance(value, (tuple, dict, deque)):
            for field, part in fields_of(value).items():
                object.__setattr__(server.log, field, part)
        else:
            setattr(server, name, value)


def fields_of(value: Any) -> dict[str, Any]:
    """Those of a message or an entry, which may be a dictionary, or of a class of your own."""
    if isinstance(value, dict):
        return value
    own: dict[str, Any] = getattr(value, "__dict__", {})
    if not hasattr(value, "__slots__"):
        return own
    slots = [name for kind in type(value).__mro__ for name in vars(kind).get("__slots__", ())]
    # A named tuple has `_fields`.
    return {**own, **{name: getattr(value, name, None) for name in getattr(value, "_fields", slots)}}


@functools.lru_cache(maxsize=None)
def method_named_after(name: str) -> str:
    return "on_" + re.sub("(?<=[a-z0-9])(?=[A-Z])", "_", name).lower()


def method_for(server: Server, request: object) -> str:
    """The method that a request calls: `on_pre_vote` for a `PreVote`. Without such a method, its fields may tell."""
    name = method_named_after(type(request).__name__)
    if hasattr(server, name):
        return name
    fields = fields_of(request)
    return "on_request_vote" if "candidate_id" in fields else "on_append_entries" if "entries" in fields else name


def state_named(state: Any, constants: dict[str, Any]) -> Any:
    """The name of a state that is a member of an enum, or a number such as `LEADER = 2`. Any other value stays."""
    if isinstance(state, enum.Enum):
        return state.value if state.value in STATES else state.name
    if type(state) is int:
        owners = [constants, *(vars(kind) for kind in constants.values() if isinstance(kind, type))]
        names = [name.lower() for owner in owners for name, value in owner.items() if value is state]
        names = [re.sub("^(state|role)_|_", "", name) for name in names]
        return next((name for name in names if name in (*STATES, "precandidate")), state)
    return state


# ── In a terminal ──

# The page ships only what is above, so these imports are here. docs/own-raft.md has the protocol.
import base64  # noqa: E402
import json  # noqa: E402
import os  # noqa: E402
import random  # noqa: E402
import sys  # noqa: E402
import time  # noqa: E402
import types  # noqa: E402

USAGE = "raft-lab try -- python3 raft.py my_raft.py"
# Times are in microseconds.
SECOND, HEARTBEAT, MIN_TIMEOUT, MAX_TIMEOUT = 1_000_000, 100_000, 300_000, 600_000
# Maelstrom's codes.
NOT_LEADER, NO_SUCH_KEY, OTHER_VALUE = 11, 20, 22
# The RPCs of Figure 2: the name in the log, the yes or no in the reply, and the numbers in the request.
RPCS = {
    "on_request_vote": ("RequestVote", "vote_granted", "term candidate_id last_log_index last_log_term"),
    "on_append_entries": ("AppendEntries", "success", "term leader_id prev_log_index prev_log_term leader_commit"),
}
FLAWS = {
    "variable": "`__init__` must set `self.{}`.",
    "onDisk": "`on_disk` must be a list of names, but it is {}.",
    "onDiskName": "`on_disk` has {}, which names no attribute of the server.",
}
PRE_VOTE = re.compile("pre[_-]?(vote|elect)|^(on_|is_?)?(pre|trial|probe|dry_?run)$", re.IGNORECASE)


class Misuse(BaseException):
    """The file breaks a rule of this module. Its own `except Exception` doesn't hide that."""


def require(is_valid: object, name: str, what: str, value: object) -> None:
    if not is_valid:
        raise Misuse(f"{name} must be {what}, but it is {value!r}.")


def whole(name: str, value: Any) -> int:
    require(type(value) is int and value >= 0, name, "a whole number from 0 on", value)
    return int(value)


def entries_in(name: str, sequence: Any) -> list[Any]:
    entries = items_of(sequence)
    if entries is None:
        raise Misuse(
            f"`{name}` must have a length and an index, but it is {sequence!r}.\n"
            "Use a list, or give your class `__len__` and `__getitem__`."
        )
    return entries


def terms_in(name: str, sequence: Any) -> list[int]:
    entries = enumerate(entries_in(name, sequence))
    return [whole(f"The term of `{name}[{at}]`", fields_of(entry).get("term")) for at, entry in entries]


def command_in(entry: Any) -> Command | None:
    """A leader may also add entries without a client's command (§8)."""
    command = fields_of(entry).get("command")
    return command if isinstance(command, Command) else None


def pack(value: object) -> str:
    return base64.b64encode(pickle.dumps(value)).decode()


def unpack(text: str) -> Any:
    return pickle.loads(base64.b64decode(text))


def refuse_sleep(seconds: object) -> None:
    raise Misuse("`time.sleep` can't work here, because time is simulated.")


class Process:
    """The timers, the disk, the key-value store and the log of one server. It follows www/write/judge/server.js."""

    def __init__(self, init: dict[str, Any]) -> None:
        self.now: int = init["now"]
        self.disk: str = init["disk"]
        self.me = int(init["body"]["node_id"][1:])
        self.peers = [int(name[1:]) for name in init["body"]["node_ids"] if name != f"n{self.me}"]
        self.random = random.Random(init["seed"])
        random.seed(self.random.random())
        self.raft: Any = None
        # The latest method that was called, for errors that show only after it has returned.
        self.method: Any = None
        # The variables after the latest call, the messages of the current one, and the lines of the current turn.
        self.seen: dict[str, Any] = {}
        self.sent: list[dict[str, Any]] = []
        self.lines: list[dict[str, Any]] = []
        self.values: dict[Any, Any] = {}
        self.applied = self.election_at = self.heartbeat_at = 0

    def start(self, path: str) -> None:
        given = {"_Server__send": self.send, "_Server__restart": self.restart_timer}
        for name, value in {"me": self.me, "peers": [*self.peers], **given}.items():
            setattr(Server, name, value)
        module = sys.modules["my_raft"] = types.ModuleType("my_raft")
        self.names = vars(module)
        with open(path, "rb") as file:
            exec(compile(file.read(), path, "exec", dont_inherit=True), self.names)
        kind = self.names.get("Raft")
        if not isinstance(kind, type) or not issubclass(kind, Server):
            raise Misuse("The file needs a class `Raft(Server)`.")
        self.method, self.raft = vars(kind).get("__init__"), kind()
        if flaw := flaw_of(self.raft):
            raise Misuse(FLAWS[flaw[0]].format(flaw[1]))
        restore(self.raft, unpickled(base64.b64decode(self.disk), self.raft) if self.disk else {})
        self.restart_timer()
        self.finish({"event": "start"})

    def restart_timer(self) -> None:
        self.election_at = self.now + self.random.randrange(MIN_TIMEOUT, MAX_TIMEOUT)

    def send(self, peer: int, request: object) -> None:
        if self.raft is None:
            raise Misuse("`send` works only after the start, not in `__init__`.")
        require(type(peer) is int and peer in self.peers, "The first argument of `send`", "one of `self.peers`", peer)
        method, fields = method_for(self.raft, request), fields_of(request)
        if method.endswith("_reply") or not hasattr(self.raft, method) and {"success", "vote_granted"} & {*fields}:
            raise Misuse("`send` is only for requests. To reply to one, `return` the reply.")
        if not hasattr(self.raft, method):
            raise Misuse(f"`send` needs a request. If {request!r} is one, write the method `{method}`.")
        marks = [word for name, value in fields.items() if value for word in (name, value) if isinstance(word, str)]
        words = [method, type(request).__name__, *(marks if method == "on_request_vote" else [])]
        is_pre_vote = method != "on_append_entries" and any(map(PRE_VOTE.search, words))
        rpc = "on_request_vote" if is_pre_vote else method
        body: dict[str, Any] = {"type": method}
        if rpc in RPCS and (rpc == method or all(name in fields for name in RPCS[rpc][2].split())):
            _, sender, *_ = numbers = RPCS[rpc][2].split()
            args: dict[str, Any] = {name: whole(f"`{name}` in a request", fields.get(name)) for name in numbers}
            require(args[sender] == self.me, f"`{sender}`", f"`self.me`, which is {self.me}", args[sender])
            args[sender] = f"n{self.me}"
            if rpc == "on_append_entries":
                args["entries"] = terms_in("entries", fields.get("entries"))
            elif is_pre_vote:
                args["pre_vote"] = True
            body.update(rpc=rpc, args=args)
        self.sent.append(self.message(f"n{peer}", {**body, "request": pack(request)}))

    def message(self, receiver: str, body: dict[str, Any]) -> dict[str, Any]:
        return {"src": f"n{self.me}", "dest": receiver, "body": body}

    def turn(self, now: int, message: dict[str, Any] | None) -> None:
        self.now = now
        if message:
            handle = self.serve if message["src"].startswith("c") else self.receive
            handle(int(message["src"][1:]), message["body"])
        if self.is_leader() and self.heartbeat_at <= now:
            self.heartbeat_at = now + HEARTBEAT
            self.call("on_heartbeat")
            self.finish({})
        elif not self.is_leader() and self.election_at <= now:
            self.restart_timer()
            self.call("on_election_timeout")
            self.finish({})
        self.lines.append({"wait": self.heartbeat_at if self.is_leader() else self.election_at})

    def is_leader(self) -> bool:
        return self.seen.get("state") == "leader"

    def call(self, name: str, *values: object) -> Any:
        self.method = getattr(self.raft, name, None)
        if not callable(self.method):
            raise Misuse(f"The class `Raft` needs a method `{name}`.")
        return self.method(*values)

    def receive(self, peer: int, body: dict[str, Any]) -> None:
        method, request = body["type"], unpack(body["request"])
        if "reply" in body:
            self.call(f"{method}_reply", peer, request, unpack(body["reply"]))
            self.finish(body["event"] and {**body["event"], "from": f"n{peer}"})
            return
        reply, event = self.call(method, request), {}
        if "rpc" in body:
            (name, answer, _), args, fields = RPCS[body["rpc"]], body["args"], fields_of(reply)
            is_complete = "term" in fields and answer in fields
            require(is_complete or method not in RPCS, "What it returns", f"`{name}Reply(term, {answer})`", reply)
            if is_complete and not (args.get("pre_vote") and fields[answer] and not self.could_vote(args)):
                result = {"term": whole("`term` in a reply", fields["term"]), answer: bool(fields[answer])}
                event = {"event": name, "args": args, "reply": result}
        if reply is not None:
            # The request travels back with its reply, so the caller has nothing to remember.
            back = {"type": method, "event": event, "request": body["request"], "reply": pack(reply)}
            self.sent.append(self.message(f"n{peer}", back))
        self.finish(event)

    def could_vote(self, args: dict[str, Any]) -> bool:
        """Any answer to a pre-vote is safe, but a logged yes would be held to the rules for a vote."""
        log = [0, *self.seen["log"]]
        is_up_to_date = (log[-1], len(log) - 1) <= (args["last_log_term"], args["last_log_index"])
        return bool(self.seen["currentTerm"] < args["term"] and is_up_to_date)

    def serve(self, client: int, body: dict[str, Any]) -> None:
        value = body.get("to", body.get("value"))
        command = Command(client, body["msg_id"], body["type"], body["key"], value, body.get("from"))
        if not self.is_leader():
            self.answer(command, type="error", code=NOT_LEADER)
            return
        length = len(self.raft.log)
        self.call("on_command", command)
        self.finish({})
        added = entries_in("log", self.raft.log)[length:]
        require(not added or any(map(command_in, added)), "What it appends", "`Entry(term, command)`", added)

    def answer(self, command: Command, **body: object) -> None:
        self.lines.append(self.message(f"c{command.client}", {**body, "in_reply_to": command.msg_id}))

    def look(self) -> dict[str, Any]:
        """The variables of Figure 2, as docs/trace.md names them."""
        raft = self.raft
        state = re.sub("^pre[-_ ]?(candidate|vote)$", "follower", str(state_named(raft.state, self.names)).lower())
        require(state in STATES, "`state`", '"follower", "candidate" or "leader"', raft.state)
        vote = raft.voted_for
        is_vote = vote is None or type(vote) is int and vote in (-1, 0, self.me, *self.peers)
        require(is_vote, "`voted_for`", "None or the number of a server", vote)
        log = entries_in("log", raft.log)
        terms = terms_in("log", log)
        require(terms[:1] == [0], "`log`", "a list that begins with `Entry(0, None)`", log[:1])
        return {
            "state": state,
            "currentTerm": whole("`current_term`", raft.current_term),
            "votedFor": None if vote in (None, -1, 0) else f"n{vote}",
            "log": terms[1:],
            # Without it, missing entries would be taken for a snapshot.
            "logStart": 0,
            "commands": [one and f"{one.client}.{one.msg_id}" for one in map(command_in, log[1:])],
            "commitIndex": whole("`commit_index`", raft.commit_index),
        }

    def finish(self, event: dict[str, Any]) -> None:
        """Saves what a call has changed, and only then logs it, sends its messages and applies what is committed."""
        was_leader, is_first, self.seen = self.is_leader(), not self.seen, self.look()
        if self.is_leader() and not was_leader:
            self.heartbeat_at = self.now + HEARTBEAT
        elif was_leader and not self.is_leader():
            self.restart_timer()
        saved = {name: getattr(self.raft, name) for name in sorted(self.raft.on_disk)}
        is_plain = isinstance(self.raft.log, list)
        disk = pack(saved) if is_plain else base64.b64encode(pickled(saved, self.raft)).decode()
        if disk != self.disk and not is_first:
            self.lines.append({"disk": disk})
        self.lines += [{"server": f"n{self.me}", **event, **self.seen}, *self.sent]
        self.disk, self.sent = disk, []
        for entry in entries_in("log", self.raft.log)[self.applied + 1 : self.seen["commitIndex"] + 1]:
            self.applied += 1
            if command := command_in(entry):
                self.apply(command)

    def apply(self, command: Command) -> None:
        old = self.values.get(command.key)
        body: dict[str, object] = {"type": f"{command.type}_ok"}
        if command.type != "write" and old is None:
            body = {"type": "error", "code": NO_SUCH_KEY}
        elif command.type == "read":
            body["value"] = old
        elif command.type == "cas" and old != command.expected:
            body = {"type": "error", "code": OTHER_VALUE}
        else:
            self.values[command.key] = command.value
        if self.is_leader():
            self.answer(command, **body)


def described(error: BaseException, path: str, method: Any) -> str:
    """An error with the lines of the file that led to it. raft-lab shows only the last eight lines, each cut short."""
    # It is slow to import, and each restart of a server is a new process.
    import traceback

    frames = [frame for frame in traceback.extract_tb(error.__traceback__) if frame.filename == path]
    name = os.path.basename(path)
    lines = [f"{name}, line {frame.lineno}, in {frame.name}: {frame.line}" for frame in frames[-4:]]
    if not lines and hasattr(method, "__code__"):
        lines = [f"{name}, line {method.__code__.co_firstlineno}, after {method.__name__}:"]
    words = str(error) if isinstance(error, Misuse) else "".join(traceback.format_exception_only(type(error), error))
    return "\n".join(["", *lines, words.rstrip()])


def main() -> None:
    if len(sys.argv) != 2 or not os.path.isfile(sys.argv[1]):
        sys.exit(f"{f'There is no file {sys.argv[1]}.' if len(sys.argv) == 2 else 'Name one file.'} Usage: {USAGE}")
    try:
        process = Process(json.loads("" if sys.stdin.isatty() else sys.stdin.buffer.readline()))
    except (ValueError, LookupError, TypeError):
        sys.exit(f"This is one server of a cluster that raft-lab starts. Usage: {USAGE}")
    path, pipe, sys.stdout = os.path.abspath(sys.argv[1]), sys.stdout, sys.stderr
    # Otherwise `from raft import …` would run this file again, and get other classes.
    sys.modules["raft"] = sys.modules[__name__]
    sys.path.insert(0, os.path.dirname(path))
    time.time = time.monotonic = time.perf_counter = lambda: 1_700_000_000 + process.now / SECOND
    time.sleep = refuse_sleep
    try:
        process.start(path)
        print('{"wait":0}', file=pipe, flush=True)
        for line in sys.stdin.buffer:
            event = json.loads(line)
            process.turn(event["now"], event.get("message"))
            pipe.write("".join(json.dumps(one, separators=(",", ":")) + "\n" for one in process.lines))
            pipe.flush()
            process.lines.clear()
    except (Exception, Misuse) as error:
        sys.exit(described(error, path, process.method))


if __name__ == "__main__":
    main()
