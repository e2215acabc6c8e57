"""Copies the values that pass between the learner's servers and the judge.

Messages, entries and disks stay here as copies, so they keep their types and share nothing. The judge gets what it
needs of each, and under "$" its index in `kept`. Any other value that JSON would change comes as {"$text": repr}.
"""

from __future__ import annotations

import copy
import pickle
import sys
from typing import Any, cast

from raft import Command, Entry, fields_of

ATOMS = {int, bool, str, type(None)}
CONSTANTS = {*ATOMS, Command}
# These fields of a reply are converted to bool, so any truthy value counts as a yes.
BOOLEAN_FIELDS = ("success", "vote_granted")

# A pickle, or one of two faster forms: an immutable entry, or a flat object's module, class, fields and entries.
Stored = bytes | Entry | tuple[str, str, dict[str, Any], list[Any] | None]
kept: list[Stored] = []


def plain(value: Any) -> Any:
    return value if type(value) in ATOMS else {"$text": repr(value)}


def is_constant(entry: Any) -> bool:
    """Whether an entry is immutable, so that servers can share it."""
    return (
        type(entry) is Entry and type(entry.term) is int and (entry.command is None or type(entry.command) is Command)
    )


def is_simple(kind: Any) -> bool:
    """Whether another server has a class of this name, whose objects are nothing but their `__dict__`."""
    is_plain = kind is not object and kind.__new__ is object.__new__ and not hasattr(kind, "__slots__")
    return is_plain and "." not in kind.__qualname__


def stored(value: Any) -> Stored:
    if is_constant(value):
        return cast(Entry, value)
    kind = type(value)
    if is_simple(kind) and CONSTANTS.issuperset(map(type, value.__dict__.values())):
        return kind.__module__, kind.__name__, value.__dict__.copy(), None
    return pickle.dumps(value)


def restored(value: Stored) -> Any:
    if type(value) is not tuple:
        return pickle.loads(value) if type(value) is bytes else value
    module, name, fields, entries = value
    made: Any = object.__new__(getattr(sys.modules[module], name))
    made.__dict__.update(fields if entries is None else {**fields, "entries": [*map(restored, entries)]})
    return made


def keep(value: Any) -> int:
    kept.append(stored(value))
    return len(kept) - 1


def decoded(value: Any) -> Any:
    """Decodes a value from the judge: an index in `kept`, a command, or a list of those."""
    if type(value) is int:
        return restored(kept[value])
    return Command(**value) if type(value) is dict else [*map(decoded, value)]


def entry_for_judge(entry: Any) -> dict[str, Any]:
    fields = getattr(entry, "__dict__", None) or fields_of(entry)
    term, command = fields.get("term"), fields.get("command")
    if type(command) is not Command:
        return {"term": plain(term)}
    return {
        "term": term if type(term) is int else plain(term),
        "command": {"client": command.client, "msg_id": command.msg_id},
    }


def message_for_judge(message: Any) -> dict[str, Any]:
    kind = type(message)
    is_flat = is_simple(kind)
    fields = {**(message.__dict__ if is_flat else fields_of(message))}
    view = {**fields, "$": len(kept)}
    entries = fields.pop("entries") if isinstance(fields.get("entries"), (list, tuple)) else None
    if not ATOMS.issuperset(map(type, fields.values())):
        is_flat = False
        view.update({name: bool(value) if name in BOOLEAN_FIELDS else plain(value) for name, value in fields.items()})
    if entries is not None:
        # One pickle for all entries is faster than one for each.
        is_flat = is_flat and type(entries) is list and (not entries or is_simple(type(entries[0])))
        view["entries"], entries = [*map(entry_for_judge, entries)], [*map(stored, entries)] if is_flat else None
    kept.append((kind.__module__, kind.__name__, fields, entries) if is_flat else pickle.dumps(message))
    return view


def copy_of(row: Any) -> Any:
    is_flat = type(row) is dict and CONSTANTS.issuperset(map(type, row.values()))
    return row.copy() if is_flat else copy.deepcopy(row)


def by_peer(numbers: Any) -> dict[int, int] | None:
    if not isinstance(numbers, (dict, list)):
        return None
    pairs = numbers.items() if isinstance(numbers, dict) else enumerate(numbers)
    return {peer: index for peer, index in pairs if type(peer) is int and type(index) is int}
