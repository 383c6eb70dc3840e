"""Map inventory hosts to cluster nodes with a site and an id, and plan nodes for empty sites."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from copy import replace

from msgspec import Struct

from designer.base.texts import Message, msg, msg_n
from designer.base.units import memory_text
from designer.importing.draft import ASSUMED_ERA, ImportOptions, Line
from designer.importing.inventory import Host, Inventory, Machine, Subject
from designer.importing.memory import memory_of
from designer.importing.placement import HostPlacement, place, ranked
from designer.importing.reimport import in_former_order, node_id
from designer.model.node import MOST_NODE_MIB, HostSize, root_reserve_mib
from designer.model.site import SiteRole
from designer.planning.blueprint import MAX_NODES_PER_SITE
from designer.resilience.cluster.admission import target_mib

NO_SITE = msg("not at either site")
_FILLED_FIELDS = (
    "processor", "processor_maker", "sockets", "cores_per_socket", "threads_per_core", "memory_mib", "adapter_mbit",
    "era",
)  # fmt: skip
_MEMORY_STEP_MIB = 16_384
_PLANNED_NODE_MIB = 1_048_576
"""Planned nodes are at most 1 TiB, as long as more nodes can be added instead."""


class MappedHost(Struct, frozen=True):
    """A host with its site role and node id. ``unknown_sizes`` are those that the inventory does not give."""

    host: Host
    role: SiteRole
    node_id: str
    unknown_sizes: tuple[HostSize, ...] = ()


class NodeMapping(Struct, frozen=True):
    """The nodes (primary site first), the outcome for each host, the site placement and the assumptions."""

    posts: tuple[MappedHost, ...]
    lines: tuple[Line, ...]
    placement: HostPlacement
    assumptions: tuple[Message, ...]

    def at(self, role: SiteRole) -> tuple[MappedHost, ...]:
        return tuple(post for post in self.posts if post.role is role)


def map_nodes(estate: Inventory, wishes: ImportOptions, machines: Sequence[Machine]) -> NodeMapping:
    """Map hosts to nodes for the imported VMs. Each site gets a node, unless the source says that there is one site."""
    hosts = _with_unlisted(estate.hosts, estate.machines)
    stated = estate.cluster.primary_hosts
    # Windows can take a stretched cluster for one site. Whoever names its replication knows better.
    is_one_site = bool(stated) and all(host.name in stated for host in hosts)
    if is_one_site and wishes.storage is not None:
        stated, is_one_site = frozenset(), False
    placement = place(hosts, wishes, frozenset(machine.host for machine in machines), stated)
    roles = placement.roles
    added_last = sorted(hosts, key=lambda host: host.name in placement.added)
    sites = {
        role: in_former_order(
            [host for host in added_last if roles[host.name] is role][:MAX_NODES_PER_SITE], role, wishes.known
        )
        for role in (SiteRole.PRIMARY, SiteRole.SECONDARY)
    }
    lines = _lines(hosts, placement, _posts(sites))
    assumptions = [msg("Hosts are assigned to sites {how}.", how=placement.reason)] if hosts else []
    if placement.added:
        assumptions.append(
            msg_n(
                "{n} host outside the two largest groups runs VMs too, and joins the smaller site. Choose the clusters "
                "or the hosts' sites to change that.",
                "{n} hosts outside the two largest groups run VMs too, and each group joins the smaller site. Choose "
                "the clusters or the hosts' sites to change that.",
                len(placement.added),
            )
        )
    assumptions += _fill_missing_values(sites)
    if is_one_site and sites[SiteRole.PRIMARY] and not sites[SiteRole.SECONDARY]:
        del sites[SiteRole.SECONDARY]
    assumptions += _plan_empty_sites(sites, machines)
    if not hosts and (names := ranked(Counter(machine.datacenter for machine in machines))):
        placement = replace(placement, names=(names[0], names[1] if len(names) > 1 else ""))
        for role, name in zip(sites, names, strict=False):
            sites[role] = [replace(host, site=name) for host in sites[role]]
        if len(names) > len(sites):
            assumptions.append(
                msg_n(
                    "The VMs of {n} further site run at the primary site.",
                    "The VMs of {n} further sites run at the primary site.",
                    len(names) - len(sites),
                )
            )
    sizing = _size_memory(sites, machines)
    if not hosts:  # a listed host only gets a placeholder
        assumptions += sizing
    posts = _with_unknown_sizes(_posts(sites), hosts)
    return NodeMapping(posts, lines, placement, tuple(assumptions))


def _with_unknown_sizes(posts: Iterable[MappedHost], listed: Sequence[Host]) -> tuple[MappedHost, ...]:
    """Note the sizes that the inventory lacks. A planned node copies a listed host, and lacks what all of them lack."""
    lacking = {host.name: host.missing_sizes for host in listed}
    lacking_everywhere = tuple(kind for kind in HostSize if listed and all(kind in own for own in lacking.values()))
    return tuple(replace(post, unknown_sizes=lacking.get(post.host.name, lacking_everywhere)) for post in posts)


def _posts(sites: Mapping[SiteRole, Sequence[Host]]) -> tuple[MappedHost, ...]:
    return tuple(
        MappedHost(host, role, node_id(role, number))
        for role in sites
        for number, host in enumerate(sites[role], start=1)
    )


def _lines(hosts: Iterable[Host], placement: HostPlacement, mapped: Iterable[MappedHost]) -> tuple[Line, ...]:
    """List the outcome for each host, in inventory order."""
    by_name = {post.host.name: post for post in mapped}
    lines = []
    for host in hosts:
        place = " · ".join(dict.fromkeys(filter(None, (host.site, host.datacenter, host.cluster)))) or host.hardware
        line = Line(Subject.HOST, host.name, place=place, may_be_vm=host.as_machine is not None)
        if post := by_name.get(host.name):
            lines.append(replace(line, element_id=post.node_id, site=post.role))
        elif placement.roles[host.name] is None:
            lines.append(replace(line, reason=NO_SITE))
        else:
            reason = msg("exceeds the limit of {most} servers per site", most=MAX_NODES_PER_SITE)
            lines.append(replace(line, reason=reason))
    return tuple(lines)


def _with_unlisted(hosts: tuple[Host, ...], machines: Iterable[Machine]) -> tuple[Host, ...]:
    """Add hosts that are only referenced by VMs, including powered-off ones."""
    by_name = {host.name: host for host in hosts}
    for machine in machines:
        if machine.host and machine.host not in by_name:
            by_name[machine.host] = Host(machine.host, datacenter=machine.datacenter, cluster=machine.cluster)
    return tuple(by_name.values())


def _fill_missing_values(sites: dict[SiteRole, list[Host]]) -> list[Message]:
    """Fill in missing host values with the most common ones; defaults would make such hosts look mismatched."""
    known = [host for hosts in sites.values() for host in hosts]
    reported = {field: Counter(filter(None, (getattr(host, field) for host in known))) for field in _FILLED_FIELDS}
    usual = {field: counts.most_common(1)[0][0] for field, counts in reported.items() if counts}
    for role, hosts in sites.items():
        sites[role] = [
            replace(host, **{field: value for field, value in usual.items() if not getattr(host, field)})
            for host in hosts
        ]
    if known == [host for hosts in sites.values() for host in hosts]:
        return []
    return [msg("Values missing for some hosts are taken from the majority of the others.")]


def _plan_empty_sites(sites: dict[SiteRole, list[Host]], machines: Sequence[Machine]) -> list[Message]:
    """Add planned hosts to empty sites and return the assumptions made."""
    bare = [role for role in sites if not sites[role]]
    if not bare:
        return []
    models = [host for role in sites for host in sites[role]]
    if models:
        largest = max(models, key=lambda host: host.memory_mib or 0)
        count = len(models)
        for role in bare:
            sites[role] += [replace(largest, name=f"Planned {number}") for number in range(1, count + 1)]
        return [
            msg(
                "The inventory has no host for one of the sites; planned there: {nodes}, identical to the largest "
                "host.",
                nodes=msg_n("{n} server", "{n} servers", count),
            )
        ]
    count, needed = 2, _needed_mib(machines)
    while _enough_mib(needed, count) > _PLANNED_NODE_MIB and count < MAX_NODES_PER_SITE:
        count += 1
    for role in bare:
        letter = "P" if role is SiteRole.PRIMARY else "S"
        sites[role] += [Host(f"{letter}{number}") for number in range(1, count + 1)]
    return [msg("The inventory lists no hosts; {n} servers are planned at each site.", n=count)]


def _size_memory(sites: dict[SiteRole, list[Host]], machines: Sequence[Machine]) -> list[Message]:
    """Give the hosts without a memory size enough to run the VMs, and return the assumptions made."""
    if all(host.memory_mib for hosts in sites.values() for host in hosts):
        return []
    largest = max((_needed_mib((machine,)) for machine in machines), default=0)
    size = max(_enough_mib(_needed_mib(machines), min(map(len, sites.values()))), _enough_mib(largest, 1))
    for role, hosts in sites.items():
        sites[role] = [host if host.memory_mib else replace(host, memory_mib=size) for host in hosts]
    return [
        msg(
            "Servers of unknown size have {memory}: enough for either site to run all VMs after one server fails.",
            memory=memory_text(size),
        )
    ]


def _needed_mib(machines: Iterable[Machine]) -> int:
    memories = (memory_of(machine, ASSUMED_ERA) for machine in machines)
    return sum(target_mib(memory) + memory.overhead_mib for memory in memories)


def _enough_mib(needed_mib: int, count: int) -> int:
    """Return the memory per node for N+1 capacity; a single node must hold all the VMs."""
    share = -(-needed_mib // max(count - 1, 1))
    size = _MEMORY_STEP_MIB * 4
    while size - root_reserve_mib(size) < share and size < MOST_NODE_MIB:
        size += max(-(-(share - size) // _MEMORY_STEP_MIB), 1) * _MEMORY_STEP_MIB
    return min(size, MOST_NODE_MIB)
