"""State fingerprints: SHA-256 over canonical JSON, hashed per part so that shared parts are serialized once.

A fingerprint covers the state only, never texts or the program version.
"""

import json
from collections.abc import Hashable, Iterable, Iterator, Sequence
from enum import Enum
from functools import cache, lru_cache
from hashlib import sha256
from operator import attrgetter
from typing import Any

from msgspec.structs import replace

from designer.engine.kernel.state import ClusterState, Procedure
from designer.engine.kernel.tracking.differences import changed_places

_COLLECTIONS = ("nodes", "arrays", "fabrics", "sites", "links", "pairs", "writes", "groups", "vms", "procedures")
_NESTED = ("witness", "quorum", "moved", "degraded", "replica", "share_host")
_NOT_PLAIN = {*_COLLECTIONS, *_NESTED, "queued_moves", "seen_at_us", "backup"}
_REPORTING_FIELDS = frozenset(
    {"action", "down_by", "held_us", "unconverged_since_us", "ran_alone", "took_outdated", "data"}
    | {"at_standby", "awaiting_turn", "switching", "test_copies", "clusters"}
)
"""The fields of a state's parts that only report, or repeat what the rest says."""
_plain_values = attrgetter(*(name for name in ClusterState.__struct_fields__ if name not in _NOT_PLAIN))


def state_digest(state: ClusterState) -> str:
    """Hash of one state, 64 hexadecimal digits."""
    return _digest_of(state, _collections())


def state_digests(states: Iterable[ClusterState]) -> Iterator[str]:
    """The :func:`state_digest` of each state; what a state shares with the previous one is not serialized again."""
    collections = _collections()
    return (_digest_of(state, collections) for state in states)


def states_digest(states: Iterable[ClusterState]) -> str:
    """Hash of a sequence of states, in order."""
    whole = sha256()
    for digest in state_digests(states):
        whole.update(digest.encode())
    return whole.hexdigest()


class _Collection:
    """The hashes of one collection's parts in the latest state."""

    def __init__(self, name: str) -> None:
        self._name = name
        self._parts: Sequence[Any] = ()
        self._digests: list[bytes] = []
        self._whole = b""

    def digest_in(self, state: ClusterState) -> bytes:
        parts = getattr(state, self._name)
        if parts is self._parts and self._whole:
            return self._whole
        if len(parts) == len(self._parts):
            for place in changed_places(self._parts, parts):
                self._digests[place] = _part_digest(parts[place])
        else:
            known = dict(zip(map(id, self._parts), self._digests, strict=True))
            self._digests = [known.get(id(part)) or _part_digest(part) for part in parts]
        self._parts = parts
        self._whole = sha256(f"{self._name}:".encode() + b"".join(self._digests)).hexdigest().encode()
        return self._whole


def _collections() -> list[_Collection]:
    return [_Collection(name) for name in _COLLECTIONS]


def _digest_of(state: ClusterState, collections: list[_Collection]) -> str:
    if state.replica is not None:  # hashing its two states would cost more than the cache of ``_text`` saves
        state = replace(state, replica=replace(state.replica, test_copies=(), clusters=()))
    whole = sha256()
    for collection in collections:
        whole.update(collection.digest_in(state))
    for name in _NESTED:
        whole.update(_text(getattr(state, name)).encode())
    whole.update(_canonical(_plain_values(state)).encode())
    return whole.hexdigest()


def _part_digest(part: object) -> bytes:
    return sha256(_canonical(_serialize(part)).encode()).hexdigest().encode()


@lru_cache(maxsize=16)
def _text(part: Hashable) -> str:
    return _canonical(_serialize(part))


def _canonical(value: object) -> str:
    return json.dumps(value, sort_keys=True, separators=(",", ":"), ensure_ascii=True)


def _serialize(value: Any) -> Any:  # noqa: ANN401 - any part of a state, made of what JSON knows
    if isinstance(value, Procedure):
        stage = value.stage
        return [
            value.serial,
            value.kind.value,
            value.subject,
            value.source,
            value.target,
            value.index,
            value.since_us,
            value.reserved_mib,
            _serialize(stage),
        ]
    if isinstance(value, Enum):
        return value.value
    if isinstance(value, tuple):
        return [_serialize(item) for item in value]
    if names := _hashed_fields(value.__class__):
        return [_serialize(getattr(value, name)) for name in names]
    return value


@cache
def _hashed_fields(kind: type) -> tuple[str, ...]:
    """Return the fields of a part of a state that its fingerprint covers; none for a string or number."""
    return tuple(name for name in getattr(kind, "__struct_fields__", ()) if name not in _REPORTING_FIELDS)
