"""Assign hosts to sites: as the user specifies, or by the first inventory attribute that separates them."""

import re
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from fnmatch import fnmatchcase
from ipaddress import ip_address, ip_network

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.importing.draft import ImportOptions
from designer.importing.inventory import Host
from designer.importing.parsing import errors
from designer.importing.reimport import Known, site_before
from designer.model.site import SiteRole

_HALVES = (SiteRole.PRIMARY, SiteRole.SECONDARY)


_STANDBY = re.compile(r"(?i)\b(dr|drc|secondary|standby|backup|recovery|záloh\w*|záložní|sekundární)\b")
"""Names that mark a standby site, regardless of its size."""


class HostPlacement(Struct, frozen=True):
    """Site roles by host name (None for hosts elsewhere), and the two site names.

    ``reason`` explains the assignment to the user.
    ``added`` are the hosts of further groups, which joined a site because they run VMs.
    """

    roles: Mapping[str, SiteRole | None]
    names: tuple[str, str]
    reason: Message
    added: frozenset[str] = frozenset()


class _Rule(Struct, frozen=True):
    reason: Message
    key: Callable[[Host], str]
    names_places: bool = True


def _stem(host: Host) -> str:
    """Strip the domain and the last number: ``esx-b07.example.com`` gives ``esx-b``."""
    label = host.name.split(".")[0]
    return re.sub(r"\d+\D*$", "", label).strip("-_ ").casefold()


def _subnet(host: Host) -> str:
    try:
        address = ip_address(host.address)
    except ValueError:
        return ""
    return str(ip_network(f"{address}/{24 if address.version == 4 else 64}", strict=False))


_RULES = (
    _Rule(msg("by their location in the inventory"), lambda host: host.site),
    _Rule(msg("by datacenter"), lambda host: host.datacenter),
    _Rule(msg("by cluster"), lambda host: host.cluster),
    _Rule(msg("by name prefix"), _stem, names_places=False),
    _Rule(msg("by subnet"), _subnet, names_places=False),
)


def place(
    hosts: Sequence[Host],
    wishes: ImportOptions,
    busy: frozenset[str] = frozenset(),
    stated: frozenset[str] = frozenset(),
) -> HostPlacement:
    """Assign each host to a site. The larger group is the primary site; on a tie, the one listed first.

    ``busy`` hosts run VMs, so only the user may leave them out. The source may have ``stated`` the hosts of the
    primary site. Raises ``InventoryUnreadable`` for a pattern that matches no host.
    """
    if wishes.primary or wishes.secondary:
        proposed = _by_patterns(hosts, wishes)
    elif stated:
        proposed = _as_stated(hosts, stated)
    else:
        proposed = _keep_known_sites(hosts, _by_rules(hosts, busy), wishes.known)
    overrides = dict(wishes.places)
    if not overrides:
        return proposed
    roles = {name: overrides.get(name, role) for name, role in proposed.roles.items()}
    return HostPlacement(roles, proposed.names, msg("manually"), added=proposed.added.difference(overrides))


def _as_stated(hosts: Sequence[Host], primary: frozenset[str]) -> HostPlacement:
    roles = {host.name: SiteRole.PRIMARY if host.name in primary else SiteRole.SECONDARY for host in hosts}
    first, second = (next((host.site for host in hosts if roles[host.name] is role), "") for role in _HALVES)
    return HostPlacement(roles, (first, second), _RULES[0].reason)


def _keep_known_sites(hosts: Sequence[Host], proposed: HostPlacement, known: Known) -> HostPlacement:
    """Keep known hosts at their sites in the project, and place new hosts with their group."""
    before = {host.name: role for host in hosts if (role := site_before(host, known)) is not None}
    if not before:
        return proposed
    roles, names = proposed.roles, proposed.names
    opposite = {SiteRole.PRIMARY: SiteRole.SECONDARY, SiteRole.SECONDARY: SiteRole.PRIMARY}
    if sum(roles[name] is role for name, role in before.items()) * 2 < len(before):
        roles = {name: opposite.get(role) if role is not None else None for name, role in roles.items()}
        names = (names[1], names[0])
    return HostPlacement(
        {**roles, **before}, names, msg("as in the existing project"), added=proposed.added.difference(before)
    )


def _by_patterns(hosts: Sequence[Host], options: ImportOptions) -> HostPlacement:
    for pattern in (*options.primary, *options.secondary):
        if not any(matches(host, (pattern,)) for host in hosts):
            raise errors.unmatched(pattern)
    roles: dict[str, SiteRole | None] = {}
    for host in hosts:
        first, second = matches(host, options.primary), matches(host, options.secondary)
        if first or (not options.primary and not second):
            roles[host.name] = SiteRole.PRIMARY
        elif second or not options.secondary:
            roles[host.name] = SiteRole.SECONDARY
        else:
            roles[host.name] = None
    return HostPlacement(roles, ("", ""), msg("manually"))


def matches(host: Host, patterns: Sequence[str]) -> bool:
    """Return whether any pattern matches the host's name, site, datacenter or cluster."""
    known = {host.name, host.name.split(".")[0], host.site, host.datacenter, host.cluster}
    return any(fnmatchcase(name.casefold(), pattern.casefold()) for pattern in patterns for name in known if name)


def ranked(sizes: Counter[str]) -> list[str]:
    """Order sites as primary, secondary and further ones: by size, but a name such as “DR” is not the primary."""
    names = [name for name, _ in sizes.most_common() if name]
    if len(names) > 1 and _STANDBY.search(names[0]) and not _STANDBY.search(names[1]):
        names[0], names[1] = names[1], names[0]
    return names


def _by_rules(hosts: Sequence[Host], busy: frozenset[str]) -> HostPlacement:
    """Use the first rule that yields two groups, else the two largest groups of the first location rule with more."""
    counted = [(rule, Counter(filter(None, map(rule.key, hosts)))) for rule in _RULES]
    chosen = next(((rule, groups) for rule, groups in counted if len(groups) == 2), None)
    if chosen is None:
        chosen = next(((rule, groups) for rule, groups in counted if rule.names_places and len(groups) > 2), None)
    if chosen is None:
        return _split_in_half(hosts)
    rule, groups = chosen
    first, second, *_ = ranked(groups)
    role = {first: SiteRole.PRIMARY, second: SiteRole.SECONDARY}
    names = (first, second) if rule.names_places else ("", "")
    placement = HostPlacement({host.name: role.get(rule.key(host)) for host in hosts}, names, rule.reason)
    return _with_busy_groups(placement, hosts, rule, busy)


def _with_busy_groups(
    placement: HostPlacement, hosts: Sequence[Host], rule: _Rule, busy: frozenset[str]
) -> HostPlacement:
    """Add each further group that runs VMs to the site with fewer hosts, whose name then no longer applies."""
    groups: dict[str, list[str]] = {}
    for host in hosts:
        if placement.roles[host.name] is None and (rule.key(host) or host.name in busy):
            groups.setdefault(rule.key(host), []).append(host.name)
    roles, names, added = dict(placement.roles), list(placement.names), set[str]()
    for key, members in sorted(groups.items(), key=lambda item: -len(item[1])):
        if not busy.isdisjoint(members):
            role = min(_HALVES, key=Counter(roles.values()).__getitem__)
            roles |= dict.fromkeys(members, role)
            added.update(members)
            if key:
                names[_HALVES.index(role)] = ""
    return HostPlacement(roles, (names[0], names[1]), placement.reason, added=frozenset(added))


def _split_in_half(hosts: Sequence[Host]) -> HostPlacement:
    """Assign the first half of the hosts to the primary site and the rest to the secondary site."""
    half = (len(hosts) + 1) // 2
    roles = {host.name: _HALVES[number >= half] for number, host in enumerate(hosts)}
    return HostPlacement(roles, ("", ""), msg("half and half, because nothing distinguishes the sites"))
