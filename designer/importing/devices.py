"""The firmware, networks and shared disks of an inventory's VMs, as a design stores them."""

import re
from collections.abc import Iterable, Iterator, Sequence
from copy import replace
from itertools import chain, count, zip_longest
from math import ceil

from designer.importing.inventory import Machine
from designer.importing.names import sanitize_name
from designer.model.vm_devices import DEVICE_NAME_LENGTH, MOST_VLAN, Device

_GENERATIONS = {"bios": 1, "legacy": 1, "1": 1, "efi": 2, "uefi": 2, "2": 2}
_NO_NAME = re.compile(r"\W*|n/a|none|(\d ?[x×] ?)?\d+ ?([gm](b.*)?)?", re.IGNORECASE)
"""A blank, or the number or speed of the adapters."""


def generation_of(text: str) -> int | None:
    """Read a firmware or a generation."""
    return _GENERATIONS.get(re.sub(r"^gen[a-z]*\W*", "", text.casefold()))


def vlan_of(text: str) -> int | None:
    """Read one VLAN. With 0 the physical switch decides, and 4095 or a range is a trunk, so these give none."""
    match = re.fullmatch(r"(?:vlan\W*)?(\d{1,4})", text.casefold())
    return int(match[1]) if match and 0 < int(match[1]) <= MOST_VLAN else None


def networks_of(names: str, vlans: str) -> tuple[Device, ...]:
    """Pair a list's networks with its VLANs, of which 0 is untagged. Either may be missing."""
    networks: list[Device] = []
    for name, text in zip_longest(*(re.split(r" ?[,;] ?", cell) for cell in (names, vlans)), fillvalue=""):
        vlan = 0 if text == "0" else vlan_of(text)
        named = (label for label in (name, text) if not _NO_NAME.fullmatch(label))
        if label := next(named, f"VLAN {text}" if text.isdigit() else ""):
            networks.append((label, vlan))
    return tuple(networks)


def counted_once(machines: Iterable[Machine]) -> Iterator[Machine]:
    """Leave the size of each shared disk with the first of these VMs that has it."""
    seen: set[str] = set()
    for machine in machines:
        if not machine.shared_disks:
            yield machine
            continue
        # In whole GiB, as they are created, so that rounding takes nothing from the VM's other disks.
        disks = tuple((key, 0 if key in seen else ceil(mib / 1024) * 1024) for key, mib in machine.shared_disks)
        repeated_mib = sum(mib for _, mib in machine.shared_disks) - sum(mib for _, mib in disks)
        seen.update(key for key, _ in disks)
        yield replace(machine, disk_mib=machine.disk_mib and machine.disk_mib - repeated_mib, shared_disks=disks)


def with_device_names(machines: Sequence[Machine], *, pseudonyms: bool) -> list[Machine]:
    networks = _names((name for vm in machines for name, _ in vm.networks), "NETWORK", pseudonyms=pseudonyms)
    disks = _names((name for vm in machines for name, _ in vm.shared_disks), "DISK", pseudonyms=pseudonyms)
    renamed = []
    for vm in machines:
        vm_networks = tuple((networks[name], vlan) for name, vlan in vm.networks)
        shared_disks = tuple((disks[name], mib) for name, mib in vm.shared_disks)
        renamed.append(replace(vm, networks=vm_networks, shared_disks=shared_disks))
    return renamed


def _names(originals: Iterable[str], stem: str, *, pseudonyms: bool) -> dict[str, str]:
    """Give each a distinct name without the separators of a list."""
    by_name: dict[str, str] = {}
    for number, original in enumerate(dict.fromkeys(originals), start=1):
        name = "" if pseudonyms else sanitize_name(re.sub(r"[,;=\s]+", " ", original), DEVICE_NAME_LENGTH).strip()
        spare = (f"{stem}-{later}" for later in count(number))
        by_name[next(free for free in chain([name], spare) if free and free not in by_name)] = original
    return {original: name for name, original in by_name.items()}
