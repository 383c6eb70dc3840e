"""Stable ids on re-import: hosts and VMs are matched by name and keep their ids in every variant.

This keeps variants comparable and saved scenarios valid when an inventory is imported again.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from itertools import count

from msgspec import Struct

from designer.base.texts import Message, msg, msg_n
from designer.importing.inventory import Host
from designer.model.design import Design
from designer.model.site import SiteRole

_LETTERS = {SiteRole.PRIMARY: "p", SiteRole.SECONDARY: "s"}
_NODE, _VM = re.compile(r"([ps])([1-9]\d{0,3})"), re.compile(r"vm-(\d{1,9})")


class Known(Struct, frozen=True):
    """Node ids and VM numbers by case-folded name."""

    nodes: Mapping[str, str]
    vms: Mapping[str, str]


NOTHING = Known({}, {})


def known_in(designs: Iterable[Design]) -> Known:
    """Collect names and ids from all designs; on a conflict the later design wins."""
    nodes: dict[str, str] = {}
    vms: dict[str, str] = {}
    for design in designs:
        nodes |= {node.name.casefold(): node.id for node in design.nodes if _NODE.fullmatch(node.id)}
        vms |= {vm.name.casefold(): match[1] for vm in design.vms if (match := _VM.fullmatch(vm.id)) is not None}
    return Known(nodes, vms)


def node_id(role: SiteRole, number: int) -> str:
    """``p1`` for the first node of the primary site."""
    return f"{_LETTERS[role]}{number}"


def site_before(host: Host, known: Known) -> SiteRole | None:
    """Return the role of the site where the host was previously a node."""
    letter = _id_before(host, known)[:1]
    return next((role for role, own in _LETTERS.items() if own == letter), None)


def in_former_order(hosts: Sequence[Host], role: SiteRole, known: Known) -> list[Host]:
    """Order a site's hosts so that known ones keep their ids; new ones fill the gaps in order."""
    places: dict[int, Host] = {}
    for host in hosts:
        match = _NODE.fullmatch(_id_before(host, known))
        if match is not None and match[1] == _LETTERS[role] and int(match[2]) <= len(hosts):
            places.setdefault(int(match[2]), host)
    settled = {host.name for host in places.values()}
    others = iter([host for host in hosts if host.name not in settled])
    return [places.get(number) or next(others) for number in range(1, len(hosts) + 1)]


def numbers_of(names: Sequence[str], known: Known, digits: int) -> list[str]:
    """Number the VMs, reusing previous numbers and otherwise taking the next one never used."""
    numbers: list[str | None] = []
    given: set[str | None] = set()
    for name in names:
        before = known.vms.get(name.casefold())
        numbers.append(None if before in given else before)
        given.add(before)
    had = frozenset(known.vms.values())
    fresh = (number for number in (f"{place:0{digits}d}" for place in count(1)) if number not in had)
    return [number or next(fresh) for number in numbers]


def what_is_new(design: Design, others: Sequence[Design]) -> Message | None:
    """Count VMs added and removed since the newest variant that shares at least half of its VMs; else None."""
    names = {vm.name.casefold() for vm in design.vms if vm.is_vm}
    for other in reversed(others):
        before = {vm.name.casefold() for vm in other.vms if vm.is_vm}
        if before and len(names & before) * 2 >= len(before):
            return msg(
                "Since {label}: {new}, {gone}.",
                label=other.label,
                new=msg_n("{n} new VM", "{n} new VMs", len(names - before)),
                gone=msg_n("{n} VM removed", "{n} VMs removed", len(before - names)),
            )
    return None


def _id_before(host: Host, known: Known) -> str:
    """Nodes are called by the host's name without its domain, where that is clear."""
    full = host.name.casefold()
    return known.nodes.get(full) or known.nodes.get(full.split(".")[0]) or ""
