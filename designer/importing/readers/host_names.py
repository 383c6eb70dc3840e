"""Match the hosts that VMs name with the listed hosts, although the sheets name them differently."""

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence, Set
from copy import replace
from itertools import starmap

from designer.base.grouping import group_by
from designer.base.texts import Message, msg_n
from designer.importing.inventory import Host, Inventory
from designer.importing.names import short_name

_NUMBER = re.compile(r"\d+")
_PLACES: tuple[Callable[[Host], object], ...] = (
    lambda host: (host.datacenter, host.cluster),
    lambda host: host.cluster,
    lambda host: host.datacenter,
)
"""Ways to group hosts, the narrowest first; a sheet may lack either column."""


def _with_one_spelling(estate: Inventory) -> Inventory:
    """Write each site, datacenter and cluster as it is first written, so that “Brno” and “BRNO” are one."""
    first: dict[str, str] = {}

    def spelt(name: str) -> str:
        return first.setdefault(name.casefold().rstrip("."), name)

    hosts = tuple(
        replace(host, site=spelt(host.site), datacenter=spelt(host.datacenter), cluster=spelt(host.cluster))
        for host in estate.hosts
    )
    machines = tuple(replace(vm, datacenter=spelt(vm.datacenter), cluster=spelt(vm.cluster)) for vm in estate.machines)
    return replace(estate, hosts=hosts, machines=machines)


def with_matched_hosts(estate: Inventory) -> Inventory:
    """Give each VM its host's listed name, and say so if hosts are listed but a VM's is not among them."""
    estate = _with_one_spelling(estate)
    exact = {host.address: host.name for host in estate.hosts if host.address}
    exact |= {host.name.casefold(): host.name for host in estate.hosts}
    by_label = defaultdict(list)
    for host in estate.hosts:
        by_label[short_name(host.name)].append(host.name)
    named = {machine.host: machine for machine in estate.machines if machine.host}
    unlisted = []
    for name in sorted(named, key=lambda name: "." not in name):
        if name.casefold() in exact:
            continue
        # Two full names in different domains are two hosts.
        alike = [other for other in by_label[short_name(name)] if "." not in other or "." not in name]
        exact[name.casefold()] = alike[0] if len(alike) == 1 else name
        if not alike:
            unlisted.append(Host(name, datacenter=named[name].datacenter, cluster=named[name].cluster))
        if len(alike) != 1:
            by_label[short_name(name)].append(name)
    busy = {exact[name.casefold()] for name in named}
    aliases = _aliases(unlisted, estate.hosts, busy)
    listed = {key: aliases.get(name, name) for key, name in exact.items()}
    machines = tuple(replace(vm, host=listed[vm.host.casefold()]) if vm.host else vm for vm in estate.machines)
    further = len(busy.difference(aliases, (host.name for host in estate.hosts))) if estate.hosts else 0
    return replace(estate, machines=machines, assumptions=(*estate.assumptions, *_notes(len(aliases), further)))


def _aliases(unlisted: Sequence[Host], hosts: Sequence[Host], busy: Set[str]) -> dict[str, str]:
    """Map names that only VMs use to listed hosts that would otherwise have no VM.

    A name that is another with a prefix or suffix is that host. Where a cluster's VMs name none of its listed hosts,
    and no more hosts than it has, the two lists are paired in the order of their names.
    """
    labels = {short_name(host.name) for host in hosts}
    unlisted = [host for host in unlisted if short_name(host.name) not in labels]
    idle = {host.name: host for host in hosts if host.name not in busy}
    aliases = {}
    for alias in unlisted:
        alike = [host for host in idle.values() if _is_variant(alias, host)]
        if len(alike) == 1:
            aliases[alias.name] = idle.pop(alike[0].name).name
    for place in _PLACES:
        matched = {place(host) for host in hosts if host.name in busy}
        waiting = _grouped(place, (alias for alias in unlisted if alias.name not in aliases))
        for key, free in _grouped(place, idle.values()).items():
            unmatched = waiting.get(key, [])
            pairs = list(zip(unmatched, free, strict=False))
            if key not in matched and len(pairs) == len(unmatched) and not any(starmap(_are_apart, pairs)):
                aliases |= {alias.name: idle.pop(host.name).name for alias, host in pairs}
    return aliases


def _is_variant(alias: Host, host: Host) -> bool:
    """Return whether one name extends the other without changing its numbers, as “xyesx-01” does “esx-01”."""
    short, long = sorted((short_name(alias.name), short_name(host.name)), key=len)
    return short in long and _NUMBER.findall(short) == _NUMBER.findall(long) and not _are_apart(alias, host)


def _are_apart(alias: Host, host: Host) -> bool:
    places = ((alias.cluster, host.cluster), (alias.datacenter, host.datacenter or host.site))
    return any(own and other and own != other for own, other in places)


def _grouped(place: Callable[[Host], object], hosts: Iterable[Host]) -> dict[object, list[Host]]:
    return group_by(sorted(hosts, key=lambda host: (len(host.name), host.name)), place)


def _notes(aliases: int, further: int) -> Iterator[Message]:
    if aliases:
        yield msg_n(
            "{n} host named by VMs is not in the list of hosts and is taken to be a listed host that no VM names.",
            "{n} hosts named by VMs are not in the list of hosts and are taken to be listed hosts that no VM names.",
            aliases,
        )
    if further:
        yield msg_n(
            "{n} host named by VMs matches no entry in the list of hosts and is counted as a further host.",
            "{n} hosts named by VMs match no entry in the list of hosts and are counted as further hosts.",
            further,
        )
