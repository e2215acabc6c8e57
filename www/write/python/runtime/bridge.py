"""Runs the learner's five servers for mirror.js. The only entry is `call`, which c-api.js calls."""

from __future__ import annotations

import builtins
import copy
import dataclasses
import functools
import gc
import inspect
import io
import marshal
import operator
import pickle
import random
import reprlib
import sys
import time
import traceback
import types
from collections.abc import Callable, Mapping, Sequence
from typing import Any, NoReturn, cast

import raft
import tracer
from copies import (
    ATOMS,
    by_peer,
    copy_of,
    decoded,
    forget,
    is_constant,
    keep_disk,
    keep_entry,
    message_for_judge,
    plain,
)
from tracer import FILE, Misuse

# A result already shows these parameters, so they are left out of the local variables.
SHOWN_PARAMETERS = ("self", "peer", "args", "reply", "command")
# The variables in the event "values".
VALUES = ("current_term", "voted_for", "commit_index", "state")
# The limit for one call. The judge allows far fewer messages. Prints may use half, so they never crowd out a message.
MAX_EVENTS = 20_000
# Deeper calls could overflow the browser's stack, which Python doesn't survive.
MAX_DEPTH = 150

# What has happened in the current call, in order. mirror.js applies these events to its mirror.
events: list[Sequence[Any]] = []
is_replaying = is_tracing = False


class Output(io.TextIOBase):
    """Replaces stdout and stderr. Printed text is only kept in a replay."""

    def write(self, text: str) -> int:
        if is_replaying and len(events) < MAX_EVENTS // 2:
            events.append(["print", str(text)])
        return len(text)


@reprlib.recursive_repr()
def with_fields(value: object) -> str:
    return f"{type(value).__name__}({', '.join(f'{name}={item!r}' for name, item in raft.fields_of(value).items())})"


def hide_addresses(names: Mapping[str, Any], numbers: dict[int, tuple[int, object]], outer: str = "") -> None:
    """Gives the learner's classes a hash and a repr without an address, which would differ from run to run."""
    for kind in [cast(Any, value) for value in names.values() if isinstance(value, type)]:
        if kind.__module__ != "my_raft" or not kind.__qualname__.startswith(outer):
            continue
        if kind.__repr__ is object.__repr__:
            kind.__repr__ = with_fields
        if kind.__hash__ is object.__hash__:
            kind.__hash__ = lambda self: numbers.setdefault(id(self), (len(numbers), self))[0]
        hide_addresses(vars(kind), numbers, f"{kind.__qualname__}.")


class RunningServer:
    """One server from its start to its crash. Each runs the file again, so no global is shared or survives."""

    def __init__(self, me: int, peers: list[int], seed: int) -> None:
        given = {"me": me, "peers": peers, "_Server__send": self.send, "_Server__restart": self.restart_timer}
        self.modules = {name: types.ModuleType(name) for name in ("raft", "my_raft")}
        vars(self.modules["raft"]).update(vars(raft), Server=type("Server", (raft.Server,), given))
        sys.modules.update(self.modules)
        random.seed(seed)
        if logging := sys.modules.get("logging"):
            # Otherwise, each start of a server would add its handlers again.
            for logger in [logging.root, *logging.root.manager.loggerDict.values()]:
                logger.handlers = []
        self.is_started = False
        self.names = vars(self.modules["my_raft"])
        self.names["__builtins__"] = {**vars(builtins), **tracer.HOOKS}
        self.peers, self.peer_count, tracer.turns = peers, len(peers), 0
        # CPython tunes code to the classes and globals that it meets, so shared code would be slow on all servers.
        exec(marshal.loads(program), self.names)
        hide_addresses(self.names, {})
        kind = self.names.get("Raft")
        if not isinstance(kind, type) or not issubclass(kind, raft.Server):
            raise Misuse("class")
        self.server: Any = kind()
        if flaw := raft.flaw_of(self.server):
            raise Misuse(*flaw)
        names = sorted(self.server.on_disk)
        self.on_disk = [name for name in names if name != "log"]
        # The judge saves the entries of a list. Any other log is saved as a whole, whenever its entries change.
        self.has_log_on_disk = "log" in names and isinstance(getattr(self.server, "log", None), list)
        self.whole_log = b"" if "log" in names and not self.has_log_on_disk else None
        self.is_started = True
        self.methods: dict[type, str] = {}
        self.read_variables = operator.attrgetter(*dict.fromkeys([*VALUES, *self.on_disk]))
        # The log after the latest call, and the fields of each entry, which are compared much faster than objects.
        self.entries: list[Any] = []
        self.rows: list[Any] = []
        self.are_entries_constant = False
        # Copies of what was last reported to the judge.
        self.variables: tuple[Any, ...] = ()
        self.values: tuple[Any, ...] = ()
        self.progress: tuple[Any, ...] = ()
        self.old_rows: list[Any] = []
        self.saved: object = None
        self.texts: dict[str, str] = {}

    def send(self, peer: Any, request: Any) -> None:
        if not self.is_started:
            raise Misuse("early")
        if type(peer) is not int:
            raise Misuse("peer", repr(peer))
        method = self.methods.get(type(request)) or self.method_for(request)
        if len(events) < MAX_EVENTS:
            if self.has_other_entries():
                self.report_log()
            # The judge checks the message after the call, so it needs the line that has called `Server.send`.
            events.append(("send", peer, method, message_for_judge(request), sys._getframe(2).f_lineno))

    def method_for(self, request: Any) -> str:
        method = raft.method_for(self.server, request)
        if method.endswith("_reply"):
            raise Misuse("reply")
        if not hasattr(self.server, method):
            raise Misuse("request", repr(request), method)
        # Otherwise, the request's fields have chosen the method.
        if method == raft.method_named_after(type(request).__name__):
            self.methods[type(request)] = method
        return method

    def restart_timer(self) -> None:
        if len(events) < MAX_EVENTS:
            events.append(("timer",))

    def has_other_entries(self) -> bool:
        log = self.server.log
        if self.are_entries_constant and type(log) is list and self.entries == log:
            return False
        log = raft.items_of(log)
        if log is None:
            raise Misuse("log", repr(self.server.log))
        return len(log) != len(self.entries) or not all(map(operator.is_, log, self.entries))

    def report_log(self) -> None:
        log, old = list(raft.items_of(self.server.log) or ()), self.old_rows
        # Mostly, entries were only appended.
        same = len(self.entries) if self.are_entries_constant and self.entries == log[: len(self.entries)] else 0
        rows = [getattr(entry, "__dict__", entry) for entry in log[same:]]
        self.entries, self.rows[same:] = log, rows
        self.are_entries_constant = all(map(is_constant, log[same:]))
        at = same or [*map(operator.eq, rows, old), False].index(False)
        events.append(("log", at, [keep_entry(entry) for entry in log[at:]]))
        old[at:] = [
            self.rows[index] if is_constant(log[index]) else copy_of(self.rows[index]) for index in range(at, len(log))
        ]
        self.texts.pop("log", None)
        if self.whole_log is not None:
            self.whole_log = raft.pickled(self.server.log, self.server)

    def report_changes(self) -> None:
        server = self.server
        if self.has_other_entries() or self.rows != self.old_rows:
            self.report_log()
        if (variables := self.read_variables(server)) != self.variables:
            self.report_variables(variables)
        progress = getattr(server, "next_index", None), getattr(server, "match_index", None)
        if progress != self.progress:
            self.progress = copy.copy(progress[0]), copy.copy(progress[1])
            events.append(("progress", by_peer(progress[0]), by_peer(progress[1])))
        if len(self.peers) < self.peer_count:
            self.peer_count = len(self.peers)
            events.append(["peers", [*map(plain, self.peers)]])
        if tracer.identities:
            events.append(["identity", min(tracer.identities)])
            tracer.identities.clear()
        if is_replaying:
            self.report_texts()

    def report_variables(self, variables: tuple[Any, ...]) -> None:
        if (values := variables[: len(VALUES)]) != self.values:
            term, vote, commit_index, state = self.values = values
            state = state if type(state) is str else plain(raft.state_named(state, self.names))
            events.append(("values", plain(term), plain(vote), plain(commit_index), state))
        saved = {name: getattr(self.server, name) for name in self.on_disk}
        if self.whole_log:
            saved["log"] = self.whole_log
        if saved != self.saved:
            # Only a pickle shows a change deep inside a value.
            comparable = saved if ATOMS.issuperset(map(type, saved.values())) else pickle.dumps(saved)
            if comparable != self.saved:
                self.saved = comparable
                events.append(("saved", keep_disk(saved)))
        # A disk that needs a pickle must be looked at after every call.
        self.variables = variables if type(self.saved) is dict else ()

    def report_texts(self) -> None:
        """Reports the repr of each changed variable, for the tab Variables."""
        known = self.texts
        variables = {name: getattr(self.server, name) for name in raft.VARIABLES} | raft.fields_of(self.server)
        self.texts = {
            name: known["log"] if name == "log" and name in known else repr(value)
            for name, value in variables.items()
            if name != "on_disk"
        }
        events.append(["texts", [[name, text] for name, text in self.texts.items() if known.get(name) != text]])


servers: dict[int, RunningServer] = {}
program = b""


def load(text: str) -> None:
    global program
    program = marshal.dumps(tracer.instrumented(text))


def begin(is_replay: bool, is_traced: bool) -> None:
    global is_replaying, is_tracing
    is_replaying, is_tracing = is_replay, is_traced
    tracer.identities.clear()
    forget()
    servers.clear()
    gc.collect()


def start(me: int, peers: list[int], seed: int) -> dict[str, Any]:
    running = servers[me] = RunningServer(me, peers, seed)
    running.report_changes()
    methods = [name for name in dir(running.server) if name.startswith("on_") and name != "on_disk"]
    return {"methods": methods, "hasLogOnDisk": running.has_log_on_disk}


def restore(me: int, saved: int, log: list[int] | None) -> None:
    server, disk = servers[me].server, decoded(saved)
    if log is not None:
        disk["log"] = decoded(log)
    elif "log" in disk:
        disk["log"] = raft.unpickled(disk["log"], server)
    raft.restore(server, disk)
    servers[me].report_changes()


def run(me: int, method: str, peer: int | None, args: Any = None, reply: Any = None) -> Any:
    running = servers[me]
    # Pickle looks up classes in `sys.modules`, and must find those of this server.
    sys.modules.update(running.modules)
    handle = getattr(running.server, method)
    if is_tracing:
        handle = functools.partial(traced, handle)
    tracer.turns = 0
    try:
        # CPython is slower to call a method with a list of arguments.
        if args is None:
            result = handle()
        elif peer is None:
            result = handle(decoded(args))
        else:
            result = handle(peer, decoded(args), decoded(reply))
    except Exception:
        if is_replaying:
            running.report_texts()
        raise
    # A bare `except` catches even a `Misuse`.
    if tracer.turns > tracer.MAX_TURNS:
        raise Misuse("endless")
    running.report_changes()
    return None if result is None else message_for_judge(result)


def traced(handle: Callable[..., Any], *arguments: Any) -> Any:
    tracer.path.clear()
    tracer.raised.clear()
    sys.settrace(tracer.follow)
    try:
        result = handle(*arguments)
    finally:
        sys.settrace(None)
    events.append(["trace", [line for _, line in tracer.path], *map(describe_error, tracer.raised)])
    return result


def write(value: Any) -> str:
    return repr(decoded(value))


JOBS: dict[str, Callable[..., Any]] = {job.__name__: job for job in (load, begin, start, restore, run, write)}


def call(job: tuple[Any, ...]) -> tuple[Any, ...]:
    """Takes the name of a job with its arguments, and returns the job's events with its result or its error."""
    events.clear()
    try:
        return events, JOBS[job[0]](*job[1:])
    except BaseException as error:
        return events, None, describe_error(error)


def describe_error(error: BaseException) -> dict[str, Any]:
    frames = [pair for pair in traceback.walk_tb(error.__traceback__) if pair[0].f_code.co_filename == FILE][::-1]
    lines = [line for _, line in frames]
    if isinstance(error, Misuse):
        return {"misuse": error.args, "lines": lines}
    if isinstance(error, SyntaxError) and error.filename == FILE:
        lines = [error.lineno or 1]
    # This is CPython's own message, with "Did you mean: …?". Its indented lines only repeat the code.
    parts = traceback.TracebackException.from_exception(error).format_exception_only()
    message = " ".join(line.strip() for line in parts if not line.startswith(" "))
    # Only a function's variables are shown. At the top level, they would be all names of the file.
    variables = frames[0][0].f_locals if frames and frames[0][0].f_code.co_flags & inspect.CO_NEWLOCALS else {}
    short = reprlib.Repr()
    short.maxother = 200
    facts = [[name, short.repr(value)] for name, value in variables.items() if name not in SHOWN_PARAMETERS]
    return {"message": message, "lines": lines, "facts": facts}


def refuse_sleep(seconds: float) -> NoReturn:
    raise Misuse("sleep")


@functools.lru_cache(maxsize=200)
def compiled(source: str) -> types.CodeType:
    return compile(source, "<string>", "exec")


# Each start defines the file's dataclasses again. Most of that time goes into docstrings and compiling, so both are
# cut.
vars(dataclasses)["inspect"] = types.SimpleNamespace(**{**vars(inspect), "signature": lambda *_, **__: ""})
vars(dataclasses)["exec"] = lambda source, *scopes: exec(compiled(source), *scopes)
time.sleep = refuse_sleep  # type: ignore[assignment]
sys.stdout = sys.stderr = Output()
sys.setrecursionlimit(MAX_DEPTH)
# It is faster to collect garbage only once before each run, and to exempt all objects that exist by now.
gc.freeze()
gc.set_threshold(1_000_000)
