"""State fingerprints: SHA-256 over canonical JSON, hashed per part so that shared parts are serialized once.

A fingerprint covers the state only, never texts or the program version.
"""

import json
from collections.abc import Hashable, Iterable, Iterator, Sequence
from dataclasses import Field, fields
from enum import Enum
from functools import lru_cache
from hashlib import sha256
from typing import Any

from designer.engine.kernel.state import SILENT, ClusterState, Procedure
from designer.engine.kernel.tracking.differences import changed_places

_COLLECTIONS = ("nodes", "arrays", "fabrics", "sites", "links", "pairs", "writes", "groups", "vms", "procedures")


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
    whole = sha256()
    for collection in collections:
        whole.update(collection.digest_in(state))
    rest = (_text(state.witness), _text(state.quorum), _canonical(state.queue), _text(state.moved))
    whole.update(f"[{','.join(rest)},{state.next_serial}]".encode())
    if state.degraded or state.silent:
        whole.update(_canonical((_serialize(state.degraded), state.silent)).encode())
    if state.no_swap:
        whole.update(_canonical(state.no_swap).encode())
    for pool_id in state.pools_offline:
        whole.update(f"{pool_id} offline".encode())
    for switch_id in state.switches_down:
        whole.update(f"{switch_id} down".encode())
    for site_id in state.temporary_share:
        whole.update(f"witness at {site_id}".encode())
    if state.first:
        whole.update(_canonical(("first", state.first)).encode())
    for part in filter(None, (state.replica, state.share_host)):
        whole.update(_text(part).encode())
    arbitration = (state.mediator_down, state.mediator_missed, state.witness_side, state.io_pauses)
    if any(arbitration):
        whole.update(_canonical(("arbitration", arbitration)).encode())
    return whole.hexdigest()


def _part_digest(part: object) -> bytes:
    return sha256(_canonical(_serialize(part)).encode()).hexdigest().encode()


@lru_cache(maxsize=8)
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
    if hasattr(value, "__dataclass_fields__"):
        return {
            field.name: _serialize(getattr(value, field.name))
            for field in fields(value)
            if not _is_omitted(value, field)
        }
    return value


def _is_omitted(value: object, field: Field[Any]) -> bool:
    return not field.compare or (SILENT in field.metadata and getattr(value, field.name) == field.default)
