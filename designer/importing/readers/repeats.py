"""Count a VM once, although an inventory lists it several times.

That happens in two ways. Exports that overlap are merged into one file, so that a VM and each of its disks has two
rows. Or a script lists several Hyper-V hosts, and finds both a VM and its replica. In either case the running entry
counts, and the others are listed as skipped. VMs that only share a name stay apart.
"""

import re
from collections import defaultdict
from collections.abc import Sequence
from copy import replace
from enum import Enum, auto
from math import ceil

from msgspec import Struct

from designer.base.grouping import group_by
from designer.base.texts import Message, msg
from designer.importing.inventory import Inventory, Machine, Skipped, Subject
from designer.importing.names import short_name
from designer.importing.parsing.table import InventoryRow, plain_head

REPEATED = msg("listed more than once")
_MOST_COMPARED = 50
_UUID = re.compile(r"\{?(?:[0-9a-f][- ]?){32}\}?", re.IGNORECASE)


class ReplicaRole(Enum):
    """A VM's part in Hyper-V Replica."""

    PRIMARY = auto()
    REPLICA = auto()
    TEST = auto()


# Get-VM's ReplicationMode, which ConvertTo-Json writes as a number.
_ROLES = {
    **dict.fromkeys(("primary", "1"), ReplicaRole.PRIMARY),
    **dict.fromkeys(("replica", "2", "extendedreplica", "4"), ReplicaRole.REPLICA),
    **dict.fromkeys(("testreplica", "3"), ReplicaRole.TEST),
}


class VmListing(Struct, frozen=True):
    """A row of a list: its VM, the number of its table, and whether it gives a power state beside the sizes."""

    machine: Machine
    table: int
    has_state: bool
    role: ReplicaRole | None

    @property
    def is_known_to_run(self) -> bool:
        return self.has_state and self.machine.is_running


class Namesakes[Entry]:
    """Entries by the name of their VM, so that a row need not be compared with thousands of the same name.

    Of very many namesakes, such as a “dc01” for each tenant, a row is compared with those that share a fact with it,
    such as its id or its host, and with the latest others.
    """

    def __init__(self) -> None:
        self._entries = defaultdict[tuple[object, ...], list[Entry]](list)

    def add(self, name: str, machine: Machine, entry: Entry) -> None:
        for key in ((name.casefold(),), *_shared_facts(name, machine)):
            self._entries[key].append(entry)

    def candidates(self, name: str, machine: Machine) -> list[Entry]:
        """Return the entries of this name that may be about the same VM."""
        namesakes = self._entries[name.casefold(),]
        if len(namesakes) <= _MOST_COMPARED:
            return namesakes
        groups = (*(self._entries[key] for key in _shared_facts(name, machine)), namesakes)
        return [entry for group in groups for entry in group[-_MOST_COMPARED:]]


def _shared_facts(name: str, machine: Machine) -> list[tuple[object, ...]]:
    facts = (machine.key, machine.host and short_name(machine.host), machine.cluster, machine.datacenter)
    return [(name.casefold(), position, fact) for position, fact in enumerate(facts) if fact]


def replica_role(replication_mode: str) -> ReplicaRole | None:
    return _ROLES.get(plain_head(replication_mode)[0])


def may_be_same(machine: Machine, other: Machine) -> bool:
    """Return whether two entries of one name have the same id, or contradict each other in nothing."""
    if machine.key and machine.key == other.key:
        return True
    facts = (
        (vm.key, short_name(vm.host), vm.datacenter, vm.cluster, vm.processors, vm.memory_mib)
        for vm in (machine, other)
    )
    return all(not mine or not theirs or mine == theirs for mine, theirs in zip(*facts, strict=True))


def copies_in(rows: Sequence[VmListing]) -> dict[int, Message]:
    """Return the positions of the rows that describe a copy of another row's VM, each with the reason to skip it."""
    copies: dict[int, Message] = {}
    originals = Namesakes[VmListing]()
    best_first = sorted(enumerate(rows), key=lambda pair: _rank(pair[1]))
    for position, row in best_first:
        name, key = row.machine.name.casefold(), row.machine.key.casefold()
        # A replica may have been renamed.
        identities = (name, key) if row.role and _UUID.fullmatch(key) else (name,)
        rivals = (rival for identity in identities for rival in originals.candidates(identity, row.machine))
        if row.role is ReplicaRole.TEST:
            copies[position] = msg("copy for a test failover")
        elif name and any(_is_copy(row, rival) for rival in rivals):
            copies[position] = msg("replica of another VM") if row.role is ReplicaRole.REPLICA else REPEATED
        else:
            for identity in identities:
                originals.add(identity, row.machine, row)
    return copies


def _rank(row: VmListing) -> tuple[bool, bool]:
    return not row.is_known_to_run, row.role is ReplicaRole.REPLICA


def _is_copy(row: VmListing, original: VmListing) -> bool:
    """Distinguish a copy from a namesake, and from a row that only adds a disk or further columns to the original."""
    if {row.role, original.role} == {ReplicaRole.PRIMARY, ReplicaRole.REPLICA}:
        return True
    if not may_be_same(row.machine, original.machine):
        return False
    is_stopped_twin = original.is_known_to_run and row.has_state and not row.machine.is_running
    hosts = {short_name(vm.host) for vm in (row.machine, original.machine) if vm.host}
    is_on_another_host = row.table == original.table and len(hosts) > 1
    return is_stopped_twin or is_on_another_host


def without_repeats(estate: Inventory) -> Inventory:
    """Keep one entry of each VM of an export: the running one, and of several the one with the most memory."""
    machines, skipped = [], []
    entries_by_vm = group_by(estate.machines, _identity)
    for entries in entries_by_vm.values():
        machines.append(max(entries, key=lambda vm: (vm.is_running, vm.memory_mib or 0)))
        skipped += [Skipped(Subject.VM, vm.name, REPEATED) for vm in entries[1:]]
    return replace(estate, machines=tuple(machines), skipped=(*estate.skipped, *skipped))


def _identity(vm: Machine) -> tuple[object, ...]:
    """Return the key by which repeated entries of one VM are recognized.

    A UUID follows its VM to any host. An id such as “vm-12” is unique only within one vCenter. Without either, only
    equal rows are one VM.
    """
    if _UUID.fullmatch(vm.key):
        return vm.name, vm.key.casefold()
    if vm.key:
        return vm.name, vm.key, vm.datacenter, vm.cluster or vm.host
    return vm, tuple(map(str, vm.cells.values()))


def parts_once(rows: Sequence[InventoryRow], listings: int, *label: str) -> list[InventoryRow]:
    """Return each disk or adapter once, from the rows of a VM that is listed ``listings`` times.

    The column ``label`` tells the VM's parts apart. Without it, the rows of the first listing count.
    """
    if listings <= 1:
        return list(rows)
    kept = []
    for alike in group_by(rows, lambda row: row.text(*label)).values():
        kept += alike[: ceil(len(alike) / listings)]
    return kept
