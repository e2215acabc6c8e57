"""Runs a Maelstrom program in simulated time, and logs what its Raft does:

    raft-lab try -- python3 raft_lab.py my_raft.py

The program reads messages from sys.stdin, also with select, and waits with time.sleep or select. It has one thread.
To survive a crash, it calls save(text) before it sends what depends on it, and load() when it starts:

    from raft_lab import load, save

This file has four parts: time and the disk, finding your variables, reading your messages, and writing the log.
docs/own-raft-log.md explains the last three.
"""

from __future__ import annotations

import collections.abc
import enum
import functools
import io
import json
import os
import random
import re
import runpy
import select
import sys
import time
import types
import zlib
from typing import Any, Iterator, NamedTuple

if __name__ != "__main__" or len(sys.argv) < 2:
    sys.exit("The adapter starts your program, so name both: raft-lab try -- python3 raft_lab.py my_raft.py")

# ── Time and the disk ──

SECOND = 1_000_000
# As bytes, because Windows would decode them with its code page.
lines, pipe = sys.stdin.buffer, sys.stdout.buffer
first = json.loads(lines.readline())
now: int = first["now"]
disk: str = first["disk"]
ME, SERVERS = first["body"]["node_id"], first["body"]["node_ids"]
inbox: list[dict[str, Any]] = []
# What the program has written since it last read or waited. The log's events go between these lines.
held: list[str] = []


def load() -> str:
    return disk


def save(text: str) -> None:
    global disk
    disk = text
    held.append(json.dumps({"disk": text}))
    log.has_saved = True
    # The program may send its messages in a way that we don't see. They must not overtake this line.
    if not any(line.startswith("{") for line in held[:-1]):
        release()
        pipe.flush()


def release() -> None:
    pipe.write("".join(line + "\n" for line in held).encode())
    held.clear()


def wait(seconds: float) -> None:
    """Ends the turn. The next one begins after this time, or when a message arrives."""
    global now
    held.append(json.dumps({"wait": now + max(1, int(seconds * SECOND))}))
    release()
    pipe.flush()
    line = lines.readline()
    if not line:
        os._exit(0)
    event = json.loads(line)
    now = event["now"]
    if "message" in event:
        inbox.append(event["message"])


def sleep(seconds: float) -> None:
    log.end_step(reads=False)
    end = now + seconds * SECOND
    while now < end:
        wait((end - now) / SECOND)


def poll(
    readers: list[Any], writers: list[Any], errors: list[Any], timeout: float | None = None
) -> tuple[list[Any], list[Any], list[Any]]:
    log.end_step(reads=True)
    if not inbox:
        # A program that only looks would stop the time.
        wait(3600 if timeout is None else max(timeout, 0.005))
    return (readers if inbox else [], writers, [])


class Input:
    def readline(self) -> str:
        log.end_step(reads=True)
        while not inbox:
            wait(3600)
        log.taken = inbox.pop(0)
        return json.dumps(log.taken) + "\n"

    def __iter__(self) -> Iterator[str]:
        return iter(self.readline, "")


class Output(io.RawIOBase):
    def __init__(self, number: int, prefix: str) -> None:
        self.number, self.prefix, self.part = number, prefix, b""

    def fileno(self) -> int:
        return self.number

    def writable(self) -> bool:
        return True

    def write(self, data: Any) -> int:
        *whole, self.part = (self.part + bytes(data)).split(b"\n")
        for line in whole:
            held.append(self.prefix + line.decode(errors="replace"))
            log.is_off = log.is_off or is_event(held[-1])
        if len(held) > 10_000:
            # It writes without end, and raft-lab has to see that.
            release()
        return len(data)


# ── Finding your variables ──

# What programs call each field, in lower case and without `_`. `--fields` replaces a line.
VARIABLES = {
    "state": "state role status mode currentstate currentrole nodestate serverstate raftstate",
    "currentTerm": "currentterm term curterm currterm",
    "votedFor": "votedfor vote votefor voted",
    "log": "log logs entries logentries raftlog",
    "logStart": "lastincludedindex logstart snapshotindex lastsnapshotindex snapshotlastindex",
    "commitIndex": "commitindex commit commitidx committedindex commitlength",
    "me": "me id myid nodeid serverid",
}
# A variable with such a name can change what a field means: the log may lack its first entries, or the vote may be an
# old one.
DOUBTS = {
    "log": "snap|included|offset|compact|^(log)?(base|first|start)(index|idx)$|^(log)?base$",
    "votedFor": "^(last)?voted?(in|for)?term$",
}
ROLES = ("follower", "candidate", "leader")
GIVEN = dict(pair.strip().split("=", 1) for pair in os.environ.get("RAFT_LAB_FIELDS", "").split(",") if "=" in pair)


@functools.lru_cache(maxsize=None)
def plain(name: str) -> str:
    return re.sub(r"^_\w+?__(?=.)|[_\- ]", "", name).lower()


def is_number(value: Any) -> bool:
    return type(value) is int


def is_own(module: Any) -> bool:
    """Whether a module is a part of the program."""
    path = os.path.abspath(getattr(module, "__file__", None) or os.sep)
    return path.startswith(FOLDER + os.sep) and "site-packages" not in path and vars(module) is not globals()


def members(value: Any) -> dict[str, Any]:
    """The variables of a function or module, the items of a dictionary, or the attributes of an object."""
    if isinstance(value, types.FrameType):
        return dict(value.f_locals)
    if isinstance(value, dict):
        return {name: item for name, item in value.items() if isinstance(name, str)}
    if isinstance(value, tuple) and hasattr(value, "_asdict"):
        return dict(value._asdict())
    names = list(getattr(value, "__dict__", ()))
    if not isinstance(value, (type, types.ModuleType)):
        # Slots and defaults belong to the class. A property may do anything, so it isn't called.
        inherited = (item for kind in type(value).__mro__[:-1] for item in vars(kind).items())
        names += [
            name
            for name, item in inherited
            if not hasattr(item, "__get__") or isinstance(item, types.MemberDescriptorType)
        ]
    return {name: getattr(value, name, None) for name in names if not name.startswith("__")}


class Place(NamedTuple):
    """The way to a variable. It is followed each time, because the program may replace the objects on it."""

    root: Any
    path: tuple[str, ...]

    def __str__(self) -> str:
        return ".".join(self.path)

    def get(self) -> Any:
        value = self.root.f_locals if isinstance(self.root, types.FrameType) else self.root
        for name in self.path:
            value = value.get(name) if isinstance(value, collections.abc.Mapping) else getattr(value, name, None)
        return value


class Variable(NamedTuple):
    place: Place
    name: str
    value: Any
    owner: Any


def variables() -> list[Variable]:
    """All variables that the program can reach now, up to five steps from a module or a running function."""
    modules = {name: module for name, module in list(sys.modules.items()) if is_own(module)}
    frames: list[types.FrameType] = []
    frame: types.FrameType | None = sys._getframe()
    while frame:
        if frame.f_globals.get("__name__") in modules and frame.f_code.co_name != "<module>":
            frames.insert(0, frame)
        frame = frame.f_back
    queue = collections.deque((root, Place(root, ())) for root in [*modules.values(), *frames])
    found: list[Variable] = []
    seen: dict[int, Any] = {}
    while queue:
        owner, (root, path) = queue.popleft()
        for name, value in members(owner).items():
            place = Place(root, (*path, name))
            found.append(Variable(place, plain(name), value, owner))
            kind = value if isinstance(value, type) else type(value)
            is_open = kind.__module__ in modules or isinstance(value, (dict, types.SimpleNamespace))
            if is_open and not isinstance(value, enum.Enum) and id(value) not in seen and len(path) < 4:
                seen[id(value)] = value
                queue.append((value, place))
    # The attributes of a class with objects are only their defaults.
    used = {id(kind) for value in seen.values() for kind in type(value).__mro__}
    return [variable for variable in found if id(variable.owner) not in used]


def role_named(name: str) -> str | None:
    name = re.sub("state|role|status|mode", "", plain(name))
    return next((role for role in ROLES if name in (role, role[0])), None)


class Fields:
    """Where the program keeps the state of Figure 2. A field is left out unless it is certain."""

    def __init__(self) -> None:
        every = variables()
        self.places: dict[str, Place] = {}
        # Constants such as LEADER = 2, unless a name has two meanings.
        named = {
            (role_named(one.name), one.value)
            for one in every
            if is_number(one.value) and len(one.name) > 1 and one.place.path[-1].isupper()
        }
        named = {(role, number) for role, number in named if role}
        self.roles = {number: role for role, number in named}
        if not len(named) == len(self.roles) == len(set(self.roles.values())) == 3:
            self.roles = {}
        self.roles.update({int(GIVEN[role]): role for role in ROLES if GIVEN.get(role, "").isdigit()})
        self.last: tuple[Any, int, int] | None = None
        self.digests: dict[tuple[int, int | None], tuple[Any, str | None]] = {}
        self.choose(every)

    def fits(self, field: str, value: Any) -> bool:
        if field == "state":
            return self.role(value) is not None
        if field == "log":
            return isinstance(value, (list, collections.deque))
        if field == "me":
            return is_number(value) and value - SERVERS.index(ME) in (0, 1)
        return is_number(value) or field == "votedFor" and (value is None or isinstance(value, str))

    def choose(self, every: list[Variable]) -> None:
        # A list in an object called `log` counts as a variable of that object's owner.
        logs = {
            id(one.value): one
            for one in every
            if one.name in VARIABLES["log"].split() and not isinstance(one.value, dict)
        }
        every = [
            one._replace(name="log" if self.fits("log", one.value) else one.name, owner=logs[id(one.owner)].owner)
            if id(one.owner) in logs
            else one
            for one in every
        ]
        found = {
            field: [one for one in every if one.name in names.split() and self.fits(field, one.value)]
            for field, names in VARIABLES.items()
        }
        has = collections.defaultdict(set)
        for field in found.keys() - {"me"}:
            for one in found[field]:
                has[id(one.owner)].add(field)

        def company(one: Variable) -> int:
            return len(has[id(one.owner)])

        # An owner is only a copy, such as what was loaded from the disk, if one with more fields has some of the same.
        def is_copy(one: Variable) -> bool:
            own = has[id(one.owner)]
            is_loaded = isinstance(one.owner, dict) and not own & {"state", "commitIndex"}
            return is_loaded or any(own & other and len(own) < len(other) for other in has.values())

        for field, names in VARIABLES.items():
            sure = [
                one for one in found[field] if (company(one) > 1 or one.name == names.split()[0]) and not is_copy(one)
            ]
            if field in GIVEN:
                self.take_given(field, every)
            elif len(sure) == 1:
                self.places[field] = sure[0].place
            elif field not in ("me", "logStart"):
                near = found[field] or [
                    one
                    for one in every
                    if company(one) and self.fits(field, one.value) and not one.place.path[-1].isupper()
                ]
                ask(
                    field,
                    f"isn't sure which variable is {field}",
                    [one for one in near if one.place not in self.places.values()],
                )
        if (
            any(
                one.name in (*VARIABLES["state"].split(), plain(GIVEN.get("state", ""))) and is_number(one.value)
                for one in every
            )
            and not self.roles
        ):
            note("If the roles are numbers, say which is which, as in --fields follower=0,candidate=1,leader=2.")
        for field, pattern in DOUBTS.items():
            doubts = [
                one
                for one in every
                if re.search(pattern, one.name) and not one.place.path[-1].isupper() and not callable(one.value)
            ]
            if field == "log" and doubts and "logStart" not in {*self.places, *GIVEN} and "log" in self.places:
                del self.places["log"]
                ask(
                    "logStart",
                    "leaves out the log, because it isn't sure which variable is the last index in the snapshot",
                    doubts,
                )
            elif field == "votedFor" and doubts and field not in GIVEN:
                self.drop(field, f"{doubts[0].place} may say that the vote is from an earlier term")
        if "currentTerm" in self.places:
            taken = ",".join(f"{field}={place}" for field, place in self.places.items() if field != "me")
            note(f"The adapter logs these variables: {taken}")

    def take_given(self, field: str, every: list[Variable]) -> None:
        path = tuple(GIVEN[field].split("."))
        for known in range(len(path), 0, -1):
            # The end of the path may not exist yet, as in snapshot.index.
            near = [
                one
                for one in every
                if one.place.path[-known:] == path[:known] and (known == len(path) or one.value is None)
            ]
            near = [one for one in near if one.place.path == path[:known]] or near
            if len(near) == 1:
                self.places[field] = Place(near[0].place.root, near[0].place.path + path[known:])
                return
            if near:
                return ask(field, f"finds several variables called {GIVEN[field]}", near)
        if GIVEN[field] != "none":
            ask(
                field, f"finds no variable called {GIVEN[field]}", [one for one in every if self.fits(field, one.value)]
            )

    def drop(self, field: str, why: str, cure: str | None = None) -> None:
        place = self.places.pop(field, None)
        if place:
            note(
                f"The adapter leaves out {field}={place}, because {why}. "
                f"Use --fields {cure or field}=NAME, or the logging function."
            )

    def role(self, value: Any) -> str | None:
        if is_number(value):
            return self.roles.get(value)
        if isinstance(value, enum.Enum):
            return role_named(value.name)
        return role_named(value if isinstance(value, str) else getattr(value, "__name__", type(value).__name__))

    def read(self) -> dict[str, Any]:
        """The server's state now, with the names of docs/trace.md."""
        values = {field: place.get() for field, place in self.places.items()}
        state = {field: values[field] for field in ("currentTerm", "commitIndex") if is_number(values.get(field))}
        role = self.role(values["state"]) if "state" in values else None
        if role:
            state["state"] = role
        if "votedFor" in values:
            state.update(self.read_vote(values["votedFor"], values.get("me")))
        if "log" in values:
            state.update(self.read_log(values["log"], values.get("logStart") or 0))
        return state

    def read_vote(self, vote: Any, me: Any) -> dict[str, Any]:
        if vote in SERVERS:
            return {"votedFor": vote}
        if vote in (None, "") or is_number(vote) and not 0 <= vote <= len(SERVERS):
            return {"votedFor": None}
        if is_number(vote) and is_number(me):
            place = vote - me + SERVERS.index(ME)
            return {"votedFor": SERVERS[place] if 0 <= place < len(SERVERS) else None}
        self.drop("votedFor", "it can't tell which server a vote is for", "me" if is_number(vote) else None)
        return {}

    def read_log(self, entries: Any, start: Any) -> dict[str, Any]:
        terms = [term_of(entry) for entry in entries] if self.fits("log", entries) else [None]
        if None in terms or not is_number(start):
            self.drop("log", "it doesn't find the term of each entry", "entryTerm")
            return {}
        if not self.is_in_place(entries, start):
            self.drop("log", "it can't tell which index the first entry has", "logStart")
            return {}
        state = {"log": terms, **({"logStart": start} if "logStart" in self.places else {})}
        # The dictionary keeps each entry, so that no other one gets its id.
        known, keys = self.digests, list(zip(map(id, entries), terms))
        self.digests = {key: known.get(key) or (entry, digest(entry)) for key, entry in zip(keys, entries)}
        commands = [self.digests[key][1] for key in keys]
        return {**state, "commands": commands} if any(commands) else state

    def is_in_place(self, entries: Any, start: int) -> bool:
        """Whether the list begins where `start` says: the entry that was the last one must still have its index."""
        last, self.last = self.last, (entries[-1], start, len(entries) - 1) if entries and entries[-1] else None
        if last:
            entry, old_start, old_place = last
            shifts = [start + place - old_start - old_place for place, other in enumerate(entries) if other is entry]
            # A placeholder may appear with the first snapshot.
            if shifts and 0 not in shifts and not (shifts == [1] and old_start <= 0 < start):
                return False
        index: Any = item(entries[0], "index") if entries else None
        return not is_number(index) or index - start <= 1 + (start < 0)


def ask(field: str, trouble: str, candidates: list[Variable]) -> None:
    names = ", ".join(sorted({str(one.place) for one in candidates})[:12]) or "none"
    note(f"The adapter {trouble}. Candidates: {names}. Say which with --fields {field}=NAME, or --fields {field}=none.")


def note(text: str) -> None:
    pipe.write(json.dumps({"note": text}).encode() + b"\n")


def item(entry: Any, *names: str) -> Any:
    """The first of these fields that an entry or a command has."""
    if entry is None or type(entry) in (int, str, list, tuple):
        return None
    fields = {plain(name): value for name, value in members(entry).items()}
    return next((fields[name] for name in names if name in fields), None)


def term_of(entry: Any) -> int | None:
    name = GIVEN.get("entryTerm", "term")
    if entry is None:
        return 0
    if type(entry) in (list, tuple):
        numbers = entry[int(name) :][:1] if name.isdigit() else [part for part in entry if is_number(part)]
        term = numbers[0] if len(numbers) == 1 else None
    else:
        term = entry.get(name) if isinstance(entry, dict) else getattr(entry, name, None)
        term = item(entry, plain(name)) if term is None else term
    return term if is_number(term) else None


def digest(value: Any, depth: int = 0) -> str | None:
    """A short text for the command in an entry.

    It has only what the client asked, because the rest may differ between servers.
    """
    kind, key = item(value, "type", "op", "kind"), item(value, "key")
    kind = kind.name if isinstance(kind, enum.Enum) else kind
    if isinstance(kind, str) and key is not None:
        # Some programs turn the request into its answer.
        kind = re.sub("ok$", "", plain(kind))
        names = {"read": [], "write": ["value"], "cas": ["to"]}.get(kind)
        parts = [key, *(item(value, name) for name in names or [])]
        is_known = names is not None and all(type(part) in (int, str) for part in parts)
        return kind[0] + "=".join(map(str, parts)) if is_known else None
    if depth == 0 and type(value) in (list, tuple):
        rest = [part for part in value if not is_number(part)]
        command = rest[0] if len(rest) == 1 else None
    else:
        command = item(value, "command", "cmd", "op", "operation", "request", "req", "body", "msg", "message")
    if isinstance(command, str):
        return f"{zlib.crc32(command.encode()):x}" if depth == 0 and command and "{" not in command else None
    return digest(command, depth + 1) if command is not None and depth < 3 else None


# ── Reading your messages ──

# What programs call the fields of their messages. `--fields` replaces a line here, too.
WORDS = {
    "term": "term currentterm",
    "lastLogIndex": "lastlogindex lastlogidx lastindex loglength",
    "lastLogTerm": "lastlogterm lastterm",
    "prevLogIndex": "prevlogindex prevlogidx previndex previdx prefixlen",
    "prevLogTerm": "prevlogterm prevterm prefixterm",
    "entries": "entries logentries suffix",
    "leaderCommit": "leadercommit leadercommitindex leadercommitidx commitindex commit",
    "lastIncludedIndex": "lastincludedindex",
    "lastIncludedTerm": "lastincludedterm",
    "voteGranted": "votegranted granted",
    "success": "success",
    "matchIndex": "matchindex ack",
    "preVote": "prevote isprevote",
}
MEANINGS = {word: field for field, words in WORDS.items() if field not in GIVEN for word in words.split()}
MEANINGS.update({plain(GIVEN[field]): field for field in WORDS if field in GIVEN})
# Each RPC: the argument that names its caller, the two that show which RPC it is, and its other ones.
RPCS = {
    "RequestVote": ("candidateId", "lastLogIndex", "lastLogTerm"),
    "AppendEntries": ("leaderId", "prevLogIndex", "prevLogTerm", "entries", "leaderCommit"),
    "InstallSnapshot": ("leaderId", "lastIncludedIndex", "lastIncludedTerm"),
}


def parts(body: dict[str, Any], outer: dict[str, Any]) -> Iterator[dict[str, Any]]:
    """Raft's fields in a message, and in each object inside it."""
    own = {**outer, **{MEANINGS[plain(name)]: value for name, value in body.items() if plain(name) in MEANINGS}}
    yield own
    for value in body.values():
        if isinstance(value, dict):
            yield from parts(value, own)


class Message:
    """A message between two servers: a request has `args`, a reply has `reply`, and both if it repeats its request."""

    def __init__(self, message: dict[str, Any], peer: str) -> None:
        body = message["body"]
        self.peer, self.type = peer, str(body.get("type"))
        self.id, self.answers = body.get("msg_id"), body.get("in_reply_to")
        self.rpc: str | None = None
        # Each is a dictionary of Raft's fields, or None if the message lacks that part.
        self.args: Any = None
        self.reply: Any = None
        self.grants: bool | None = None
        self.match: Any = None
        found = list(parts(body, {}))
        self.term = max((part["term"] for part in found if is_number(part.get("term"))), default=None)
        self.is_about_votes = "vote" in plain(self.type) or any("voteGranted" in part for part in found)
        if "prevote" in plain(self.type) or any(part.get("preVote") for part in found):
            return
        for part in found:
            grants = part.get("voteGranted", part.get("success"))
            if isinstance(grants, bool) and self.grants is None and (self.term is not None or self.answers is not None):
                self.grants, self.match, self.reply = grants, part.get("matchIndex"), {"term": part.get("term")}
            for rpc, (_, *names) in RPCS.items():
                # A reply may have hints with the names of arguments.
                if not self.args and grants is None and all(is_number(part.get(name)) for name in ("term", *names[:2])):
                    self.rpc, self.args = rpc, {name: part[name] for name in ("term", *names) if name in part}
        if self.reply is None and self.answers is not None and self.term is not None:
            self.rpc, self.args, self.reply = None, None, {"term": self.term}
        if self.args and "entries" in self.args:
            entries = self.args.pop("entries") or []
            if isinstance(entries, list):
                terms = [term_of(entry) for entry in entries]
                self.args["entries"] = len(terms) if None in terms else terms

    def is_request(self) -> bool:
        return self.args is not None and self.reply is None

    def last_index(self) -> int | None:
        """The last entry that an AppendEntries covers."""
        entries = self.args.get("entries")
        return (
            None if entries is None else self.args["prevLogIndex"] + (entries if is_number(entries) else len(entries))
        )


def rpc_event(request: Message, reply: Message, caller: str) -> dict[str, Any]:
    assert request.rpc, "a message with arguments has an RPC"
    result = {name: value for name, value in reply.reply.items() if value is not None}
    if reply.grants is not None and request.rpc != "InstallSnapshot":
        result["voteGranted" if request.rpc == "RequestVote" else "success"] = reply.grants
    return {"event": request.rpc, "args": {**request.args, RPCS[request.rpc][0]: caller}, "reply": result}


def parse(line: str) -> dict[str, Any]:
    try:
        value = json.loads(line)
    except ValueError:
        return {}
    return value if isinstance(value, dict) else {}


# ── Writing the log ──


class Log:
    """Writes an event for each step: what the program does between two calls that read or wait.

    raft-lab takes a log for complete, and then holds every difference from Raft against the program. So where a step is
    unclear, the log gets a gap: an event without a state. After it, only what is certain counts.
    """

    def __init__(self) -> None:
        self.fields: Fields | None = None
        self.state: dict[str, Any] = {}
        # The message that the program has read in this step.
        self.taken: dict[str, Any] | None = None
        self.unsaved: list[str] = []
        self.requests: collections.deque[Message] = collections.deque(maxlen=2_000)
        self.has_started = self.has_saved = self.has_gap = self.is_off = False
        # Whether it answers requests in the step in which it reads them. None until that shows.
        self.is_prompt: bool | None = None

    def end_step(self, reads: bool) -> None:
        taken, self.taken = self.taken, None
        if not self.is_off and "threading" in sys.modules and sys.modules["threading"].active_count() > 1:
            note(
                "Your program has threads, which the adapter can't run in simulated time or log. "
                "Run it without the adapter."
            )
            self.is_off = True
        if not self.is_off:
            self.add_events(taken, reads)
        self.has_saved = False
        release()

    def add_events(self, taken: dict[str, Any] | None, reads: bool) -> None:
        # An event comes after the write to the disk, so that a crash during the write drops both.
        sent, place = {}, 0
        for at, line in enumerate(held):
            output = parse(line) if line.startswith("{") else {}
            if "disk" in output:
                place = at + 1
            elif isinstance(output.get("body"), dict):
                self.has_started = True
                if output.get("dest") in SERVERS:
                    sent[at] = Message(output, output["dest"])
        message = Message(taken, taken["src"]) if taken and taken.get("src") in SERVERS else None
        if message and not self.has_started:
            note("The adapter doesn't see your messages, so it logs nothing. Write them to sys.stdout.")
        is_first = self.fields is None
        if is_first and reads and self.has_started:
            self.fields = Fields()
        if self.fields:
            before, self.state = self.state, self.read_state(self.fields, list(sent.values()))
            self.is_off = "currentTerm" not in self.fields.places
            event, is_gap = (
                ({"event": "start"}, bool(message)) if is_first else self.explain(message, list(sent.values()), before)
            )
            # But a server that agrees is bound by that, whether it has saved or not (Figure 2).
            place = min([place, *(at for at, one in sent.items() if event and one.grants)])
            # A crash may undo what is neither saved nor sent, so such events wait.
            is_lasting = not self.unsaved and all(
                before.get(name) == self.state.get(name) for name in ("currentTerm", "votedFor", "log")
            )
            if (event or self.state != before) and not self.is_off:
                self.unsaved.append(json.dumps({"server": ME, **(event or {}), **self.state}, separators=(",", ":")))
            if is_lasting or is_first or self.has_saved or sent or len(SERVERS) == 1:
                held[place:place], self.unsaved = self.unsaved, []
            if (is_gap or self.is_off) and not self.has_gap and not (self.is_off and is_first):
                self.has_gap = True
                held.insert(0, json.dumps({"server": ME}))
        self.requests.extend(one for one in sent.values() if one.is_request())

    def read_state(self, fields: Fields, sent: list[Message]) -> dict[str, Any]:
        state = fields.read()
        term = state.get("currentTerm", -1)
        if any(
            one.is_request() and one.args["term"] > term or one.grants is not None and (one.reply["term"] or 0) > term
            for one in sent
        ):
            fields.drop("currentTerm", "the server sends higher terms than this variable has")
        return state

    def explain(
        self, message: Message | None, sent: list[Message], before: dict[str, Any]
    ) -> tuple[dict[str, Any] | None, bool]:
        """The RPC that the program has handled in this step, if that is certain, and whether the log has a gap."""
        replies = [one for one in sent if one.reply is not None]
        has_changed = self.state != before
        if message and message.term is not None and not message.args and message.reply is None:
            note(f"The adapter doesn't understand messages of type {message.type}, so it finds fewer mistakes.")
            return None, True
        is_asked = bool(message and message.is_request())
        is_for_other = message and any(
            one.peer != message.peer or one.answers not in (None, message.id) for one in replies
        )
        if len(replies) > is_asked or is_for_other:
            note(
                "The server answers requests later than it reads them, so the adapter finds fewer mistakes. "
                "The logging function finds all."
            )
            self.is_prompt = False
        if self.is_prompt is False:
            return None, True
        if not message or not is_asked and message.reply is None:
            return None, False
        if self.has_campaigned(message, sent, before):
            # Nothing shows whether the timeout or the message came first. The election replaces what the message has
            # changed.
            return None, False
        if is_asked:
            if not replies:
                # Without any effect, the request is as good as lost.
                return None, has_changed
            self.is_prompt = True
            return rpc_event(message, replies[0], message.peer), False
        term, told = self.state.get("currentTerm", 0), message.reply["term"] or 0
        request = self.request_of(message)
        if not request:
            return None, has_changed or bool(message.grants) and told in (0, term)
        if request.rpc == "AppendEntries" and message.grants and message.match not in (None, request.last_index()):
            # The reply may confirm more than its request had.
            return None, True
        if told > term and not self.is_prompt:
            # It may not have looked at the reply yet.
            return None, False
        return {**rpc_event(request, message, ME), "from": message.peer}, False

    def has_campaigned(self, message: Message, sent: list[Message], before: dict[str, Any]) -> bool:
        old, new = before.get("currentTerm", 0), self.state.get("currentTerm", 0)
        asks = any(one.is_request() and one.rpc == "RequestVote" and one.args["term"] > old for one in sent)
        return (
            asks or new > max(old, message.term or 0) or before.get("state") != self.state.get("state") == "candidate"
        )

    def request_of(self, reply: Message) -> Message | None:
        """The request that a reply answers, or one that the same reply would answer."""
        if reply.args:
            return reply
        term = reply.reply["term"]
        for request in reversed(self.requests):
            asked = request.args["term"]
            # Numbers of messages may repeat after a restart.
            if (
                request.peer != reply.peer
                or term
                and (term < asked or reply.grants and term != asked and reply.answers is None)
            ):
                continue
            if reply.answers is not None:
                fits = reply.answers == request.id and (request.rpc == "RequestVote" or not reply.is_about_votes)
            elif reply.is_about_votes:
                fits = term and request.rpc == "RequestVote"
            else:
                fits = (
                    term
                    and request.rpc == "AppendEntries"
                    and (not reply.grants or reply.match is not None and reply.match == request.last_index())
                )
            if fits:
                return request
        return None


def is_event(line: str) -> bool:
    """Whether the logging function of docs/trace.md has written this line. Then the program's own log counts."""
    names = {plain(name) for name in parse(line[line.find("{") :])} if '"server"' in line.lower() else set()
    return "server" in names and bool(names & {"currentterm", "args"})


log = Log()
wait(0)
inbox.append(first)
random.seed(first["seed"])
sys.stdin = Input()
# As in Maelstrom, standard error is a log, even if a line looks like a message.
outputs: list[Any] = [Output(1, ""), Output(2, "stderr: ")]
sys.stdout, sys.stderr = (io.TextIOWrapper(raw, "utf-8", "replace", "\n", write_through=True) for raw in outputs)
time.time = time.monotonic = lambda: 1_700_000_000 + now / SECOND
time.sleep, select.select = sleep, poll  # type: ignore[assignment]  # They take only the usual types of arguments.
sys.modules["raft_lab"] = sys.modules[__name__]
sys.argv = sys.argv[1:]
FOLDER = sys.path[0] = os.path.dirname(os.path.abspath(sys.argv[0]))
try:
    runpy.run_path(sys.argv[0], run_name="__main__")
finally:
    release()
    pipe.flush()
    sys.stderr = sys.__stderr__
