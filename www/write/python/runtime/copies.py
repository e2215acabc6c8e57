"""Copies the values that pass between the learner's servers and the judge.

Messages, entries and disks stay here as copies, so they keep their types and share nothing. The judge gets what it
needs of each, and its index in `kept`. Any other value that JavaScript would change comes as {"$text": repr}.

Pickle is slow, so the usual messages and entries are kept as their fields, and built again from those.
"""

from __future__ import annotations

import copy
import functools
import pickle
import sys
from collections.abc import Callable, Iterable
from typing import Any

from raft import Command, Entry, fields_of, items_of

ATOMS = {int, bool, str, type(None)}
CONSTANTS = {*ATOMS, Command}
# These fields of a reply are converted to bool, so any truthy value counts as a yes.
BOOLEAN_FIELDS = ("success", "vote_granted")

# A term, and the `client` and `msg_id` of the command, if there is one.
EntryView = tuple[Any, ...]
# An object of singletons: its module, its class, its fields, and its entries.
Flat = tuple[tuple[str, str], dict[str, Any], bytes | list[EntryView] | None]
# A pickle, a message, a disk of singletons, or one usual entry.
kept: list[bytes | Flat | dict[str, Any] | list[EntryView]] = []
# The clients' commands by `client` and `msg_id`: the fields, their types, and what copies each that is no singleton.
commands: dict[EntryView, tuple[dict[str, Any], list[type], list[tuple[str, Callable[[], Any]]]]] = {}
# The usual entries of all logs by `id`, because each is sent many times: its view, its and its command's `__dict__`,
# copies of those two, and the entry, so that no other gets its `id`.
logged: dict[int, tuple[EntryView, object, object, Entry]] = {}

new: Any = object.__new__
# It also works on a frozen dataclass.
assign = object.__setattr__


def forget() -> None:
    kept.clear()
    commands.clear()
    logged.clear()
    simple_name.cache_clear()


def plain(value: Any) -> Any:
    return value if type(value) in ATOMS else {"$text": repr(value)}


def is_constant(entry: Any) -> bool:
    """Whether an entry is immutable, so that a change can't hide in it."""
    return (
        type(entry) is Entry and type(entry.term) is int and (entry.command is None or type(entry.command) is Command)
    )


@functools.cache
def simple_name(kind: Any) -> tuple[str, str] | None:
    """The module and name by which another server finds a class, if its objects are nothing but their `__dict__`."""
    is_plain = kind is not object and kind.__new__ is object.__new__ and not hasattr(kind, "__slots__")
    return (kind.__module__, kind.__name__) if is_plain and "." not in kind.__qualname__ else None


def are_singletons(values: Iterable[Any]) -> bool:
    """Whether each process has only one object for each value. Only those may be the same object on two servers."""
    # A generator would take longer than these few turns.
    for value in values:  # noqa: SIM110
        if not (-5 <= value <= 256 if type(value) is int else value is None or type(value) is bool):
            return False
    return True


def usual_view(entry: Any) -> EntryView | None:
    """A view from which `rebuilt` can copy an entry, if that is just an `Entry` with a client's command or none."""
    if not is_constant(entry) or len(entry.__dict__) != 2 or not are_singletons((entry.term,)):
        return None
    if (command := entry.command) is None:
        return (entry.term,)
    fields, client, msg_id = command.__dict__, command.client, command.msg_id
    known = type(client) is type(msg_id) is int and commands.get((client, msg_id))
    is_unchanged = known and known[0] == fields and known[1] == [*map(type, fields.values())]
    return (entry.term, client, msg_id) if is_unchanged else None


def usual_views(entries: list[Any]) -> list[EntryView] | None:
    views = []
    for entry in entries:
        known = logged.get(id(entry))
        view = known[0] if known and known[1] == known[2] else usual_view(entry)
        if view is None:
            return None
        views.append(view)
    return views


def rebuilt(views: list[EntryView]) -> list[Entry]:
    entries = []
    for view in views:
        command = None
        if len(view) > 1:
            fields, _, copiers = commands[view[1], view[2]]
            command, fields = new(Command), fields.copy()
            for name, copier in copiers:
                fields[name] = copier()
            assign(command, "__dict__", fields)
        entry = new(Entry)
        own = entry.__dict__
        own["term"], own["command"] = view[0], command
        entries.append(entry)
    return entries


def keep_disk(disk: dict[str, Any]) -> int:
    kept.append(disk if are_singletons(disk.values()) else pickle.dumps(disk))
    return len(kept) - 1


def keep_entry(entry: Any) -> tuple[int, EntryView]:
    view = usual_view(entry)
    if view and entry.command:
        own, inner = entry.__dict__, entry.command.__dict__
        logged[id(entry)] = view, (own, inner), (own.copy(), inner.copy()), entry
    kept.append([view] if view else pickle.dumps(entry))
    return len(kept) - 1, view or entry_for_judge(entry)


def copier_of(value: Any) -> Callable[[], Any]:
    return value.encode().decode if type(value) is str else functools.partial(pickle.loads, pickle.dumps(value))


def command_of(given: dict[str, Any]) -> Command:
    command = Command(**given)
    if (key := (command.client, command.msg_id)) not in commands:
        fields = dict(vars(command).items())
        copiers = [(name, copier_of(value)) for name, value in fields.items() if not are_singletons((value,))]
        commands[key] = fields, [*map(type, fields.values())], copiers
    return command


def decoded(value: Any) -> Any:
    """Decodes a value from the judge: an index in `kept`, a command, or a list of those."""
    if type(value) is not int:
        return command_of(value) if type(value) is dict else [*map(decoded, value)]
    stored: Any = kept[value]
    if type(stored) is tuple:
        (module, name), fields, entries = stored
        message, fields = new(getattr(sys.modules[module], name)), fields.copy()
        if entries is not None:
            fields["entries"] = rebuilt(entries) if type(entries) is list else pickle.loads(entries)
        assign(message, "__dict__", fields)
        return message
    if type(stored) is list:
        return rebuilt(stored)[0]
    return stored.copy() if type(stored) is dict else pickle.loads(stored)


def entry_for_judge(entry: Any) -> EntryView:
    fields = getattr(entry, "__dict__", None) or fields_of(entry)
    term, command = plain(fields.get("term")), fields.get("command")
    return (term, plain(command.client), plain(command.msg_id)) if type(command) is Command else (term,)


def message_for_judge(message: Any) -> tuple[int, dict[str, Any], list[EntryView] | None]:
    """Keeps a message, and returns its index, its fields and its entries."""
    kind: Any = type(message)
    name = simple_name(kind)
    fields = message.__dict__.copy() if name else {**fields_of(message)}
    entries = views = usual = None
    if "entries" in fields:
        entries = fields["entries"]
        views = usual = usual_views(entries) if type(entries) is list else None
        if views is None and (items := items_of(entries)) is not None:
            views = [*map(entry_for_judge, items)]
        if views is not None:
            fields["entries"] = None
    if not are_singletons(fields.values()):
        name = None
        fields = {field: bool(value) if field in BOOLEAN_FIELDS else plain(value) for field, value in fields.items()}
    kept.append((name, fields, usual if views is usual else pickle.dumps(entries)) if name else pickle.dumps(message))
    return len(kept) - 1, fields, views


def copy_of(row: Any) -> Any:
    is_flat = type(row) is dict and CONSTANTS.issuperset(map(type, row.values()))
    return row.copy() if is_flat else copy.deepcopy(row)


def by_peer(numbers: Any) -> dict[int, int] | None:
    if not isinstance(numbers, (dict, list)):
        return None
    pairs = numbers.items() if isinstance(numbers, dict) else enumerate(numbers)
    return {peer: index for peer, index in pairs if type(peer) is int and type(index) is int}
