"""Generate unique ids and names for new elements, following the blueprint's naming scheme."""

import re
from collections.abc import Callable, Collection, Container, Sequence

from designer.base.ids import ID_PATTERN, next_id
from designer.model.design import Design
from designer.model.node import NETBIOS_LENGTH, Node, computer_name, host_name
from designer.model.project import Project
from designer.model.site import Site, SiteRole
from designer.model.surroundings import Arrow, ExternalBox

ROLE_LETTERS: dict[SiteRole, str] = {SiteRole.PRIMARY: "p", SiteRole.SECONDARY: "s", SiteRole.THIRD: "w"}
_NUMBERED = re.compile(r"^(.*?)(\d+)$", re.DOTALL)
_LONGEST_ID = 64
_LONGEST_NAME = 120


def free_id(wanted: str, taken: Container[str]) -> str:
    """Return ``wanted`` if it is free, else ``wanted-2``, ``wanted-3``, …, within the maximum id length."""
    if wanted not in taken:
        return wanted
    number = 2
    while (candidate := f"{wanted[: _LONGEST_ID - len(str(number)) - 1]}-{number}") in taken:
        number += 1
    return candidate


def shared_ids(project: Project) -> frozenset[str]:
    """Return the ids of all variants. A new box or arrow must avoid them, since it has one id in all."""
    return frozenset(key for design in project.designs for key in design.by_id)


def node_id(site: Site, taken: Container[str]) -> str:
    """Return the next free node id, e.g. ``p3`` for the third node of the primary site."""
    return next_id(ROLE_LETTERS[site.role], taken)


def workload_number(taken: Container[str], *, least: int = 1) -> str:
    """Return the first number (two digits or more) that is free for a VM, its LUN pair and its group."""
    number = least
    while any(f"{prefix}-{number:02d}" in taken for prefix in ("vm", "lun", "group")):
        number += 1
    return f"{number:02d}"


def copied_id(original: str, taken: Container[str]) -> str:
    """Return the next free id in the same series (``vm-01`` gives ``vm-07``, ``array-p`` gives ``array-p-2``)."""
    if original not in taken:
        return original
    match = _NUMBERED.match(original)
    if match is None:
        return free_id(original, taken)
    stem, digits = match.groups()
    candidate = next_id(stem, taken, digits=len(digits))
    return candidate if re.match(ID_PATTERN, candidate) else free_id(original[:32], taken)


def free_name(wanted: str, taken: Collection[str]) -> str:
    """Return ``wanted`` if it is free, else the next free name in its series: ``VM-01`` gives ``VM-07``.

    Names are compared case-insensitively, as in Windows.
    """
    return _free(wanted, taken, str.casefold, joint=" ", longest=_LONGEST_NAME)


def free_computer_name(wanted: str, taken: Collection[str]) -> str:
    """Return ``wanted`` if its NetBIOS name is free, else the next free name in its series.

    The number is kept within the NetBIOS length: ``HYPERV-PRAGUE-01`` gives ``HYPERV-PRAGUE02``.
    """
    host = host_name(wanted)
    if host is None:
        return free_name(wanted, taken)
    return _free(host, taken, computer_name, joint="-", longest=NETBIOS_LENGTH) + wanted[len(host) :]


def next_node_name(peers: Sequence[Node], taken: Collection[str]) -> str | None:
    """Continue the last numbered name of the user's, unless most of the site's nodes have none."""
    named = (node.name for node in peers if node.name != node.id.upper())
    series = [name for name in named if _NUMBERED.match(host_name(name) or name)]
    return free_computer_name(series[-1], taken) if series and 2 * len(series) >= len(peers) else None


def _free(wanted: str, taken: Collection[str], key: Callable[[str], str], *, joint: str, longest: int) -> str:
    known = {key(name) for name in taken}
    if key(wanted) not in known:
        return wanted
    match = _NUMBERED.match(wanted)
    stem, digits, number = (match[1], match[2], int(match[2]) + 1) if match else (f"{wanted}{joint}", "", 2)
    while True:
        ending = f"{number:0{len(digits)}d}"
        candidate = stem[: longest - len(ending)] + ending
        if key(candidate) not in known:
            return candidate
        number += 1


def network_names_in(design: Design) -> frozenset[str]:
    """Return the computer names in use: those of the cluster, its nodes and its roles."""
    roles = (role.network_name or role.name for role in design.vms)
    return frozenset((design.cluster.name, *(node.name for node in design.nodes), *roles))


def names_in(design: Design) -> frozenset[str]:
    """Return the names that must stay unique; those of boxes and arrows may repeat."""
    return frozenset(getattr(it, "name", "") for it in design.elements() if type(it) not in {ExternalBox, Arrow})
