"""Rules for cluster networks, heartbeats, DNS, firewalls and inter-site links (docs/rules.md)."""

from collections.abc import Iterator

from designer.analysis.by_architecture import across_sites
from designer.analysis.finding import Severity
from designer.analysis.lookups import cluster_sites, ip_between, lone_carrier, networks_with, site_pairs
from designer.analysis.rule import Observation, Rule
from designer.analysis.tier_findings import group_targets, of_group
from designer.base.texts import Decimal, Message, msg, sentences, with_aside
from designer.base.units import (
    US_PER_MS,
    US_PER_S,
    exact_duration_text,
    milliseconds_text,
)
from designer.infrastructure.storage.racks import heartbeat_between_sites
from designer.model.defaults.heartbeat import (
    default_heartbeat,
    heartbeat_ranges,
    lowered_thresholds,
    raised_thresholds,
    tolerance_ms,
)
from designer.model.design import Design, oldest_era
from designer.model.era import facts
from designer.model.link import NetworkRole, PortUse
from designer.model.policy import FailureCase
from designer.model.reference import limits
from designer.model.reference.limits import Standing
from designer.resilience.evaluation.name_lists import named
from designer.resilience.network.ports import needed_ports

_OTHER_TRAFFIC = frozenset({NetworkRole.CLIENT, NetworkRole.CSV, NetworkRole.VM})
_HEARTBEAT_SETTINGS = {
    "same_subnet_delay_ms": msg("SameSubnetDelay (ms)"),
    "cross_subnet_delay_ms": msg("CrossSubnetDelay (ms)"),
    "cross_site_delay_ms": msg("CrossSiteDelay (ms)"),
    "same_subnet_threshold": msg("SameSubnetThreshold"),
    "cross_subnet_threshold": msg("CrossSubnetThreshold"),
    "cross_site_threshold": msg("CrossSiteThreshold"),
}


def shared_migration_network(design: Design) -> Iterator[Observation]:
    """MG04: live migration saturates its network and delays client and storage traffic on it."""
    wrong = [
        network
        for network in design.networks
        if NetworkRole.LIVE_MIGRATION in network.roles and _OTHER_TRAFFIC & set(network.roles)
    ]
    if wrong:
        names = tuple(network.id for network in wrong)
        yield Observation(
            names,
            msg(
                "Live migration shares its network ({networks}) with client or storage traffic, which slows down "
                "during a migration.",
                networks=named(design, names),
            ),
            msg("Use a dedicated network for live migration."),
        )


@across_sites
def subnet_not_stretched(design: Design) -> Iterator[Observation]:
    """MG07: a VM that migrates to another subnet must change its address, which disconnects its clients."""
    wrong = _routed_networks(design, NetworkRole.VM if networks_with(design, NetworkRole.VM) else NetworkRole.CLIENT)
    if wrong:
        yield Observation(
            wrong,
            msg(
                "The client network {networks} is not stretched across the sites. A VM that moves to the other site "
                "must change its IP address, which disconnects its clients.",
                networks=named(design, wrong),
            ),
            msg("Stretch the client network across both sites, or plan for re-addressing."),
        )


@across_sites
def long_dns_ttl(design: Design) -> Iterator[Observation]:
    """MG08: after a network name changes subnets, clients use the old address until the DNS TTL expires."""
    record_s, best_s = design.cluster.access_point.host_record_ttl_s, limits.HOST_RECORD_TTL_S.value
    routed = _routed_networks(design, NetworkRole.CLIENT)
    if routed and record_s > best_s:
        text = msg(
            "The client network {networks} has a different subnet at each site, and the DNS TTL of cluster "
            "network names is {life}\u00a0s. After a failover, clients use the old address for up to "
            "{minutes}\u00a0min.",
            networks=named(design, routed),
            life=record_s,
            minutes=Decimal(record_s / 60, 0),
        )
        yield Observation(routed, text, msg("Set HostRecordTTL to {best}\u00a0s.", best=best_s))


@across_sites
def address_registration_mismatch(design: Design) -> Iterator[Observation]:
    """MG09: RegisterAllProvidersIP helps clients that try every address; others time out on the offline ones."""
    point = design.cluster.access_point
    routed = _routed_networks(design, NetworkRole.CLIENT)
    if not routed or point.register_all_addresses is point.clients_try_all_addresses:
        return
    if point.register_all_addresses:
        text = msg(
            "All addresses of cluster network names are registered (RegisterAllProvidersIP 1), but clients do not try "
            "them all. Clients that get the other site's address first will time out."
        )
        remedy = msg("Set RegisterAllProvidersIP to 0.")
    else:
        text = msg(
            "Only the active address is registered (RegisterAllProvidersIP 0), although clients can try all "
            "addresses. After a failover they wait for the DNS record to expire ({life}\u00a0s).",
            life=point.host_record_ttl_s,
        )
        remedy = msg("Set RegisterAllProvidersIP to 1.")
    yield Observation(routed, text, remedy)


def ports_closed(design: Design) -> Iterator[Observation]:
    """NE01: an inter-site firewall must allow all ports that the nodes use."""
    for first, second in site_pairs(design):
        for link in ip_between(design, first.id, second.id):
            closed = [use for use in needed_ports(design, link) if use not in link.open_ports]
            if link.firewalled and closed:
                text = msg(
                    "The firewall on {line} blocks {ports}. Servers at {first} and {second} need these ports to form, "
                    "validate and run the cluster.",
                    line=link.name,
                    ports=tuple(_port_text(use) for use in closed),
                    first=first.name,
                    second=second.name,
                )
                yield Observation((link.id,), text, msg("Open these ports in both directions."))


def _port_text(use: PortUse) -> Message:
    name, port = limits.PORTS[use]
    return with_aside(port.value, name)


def _routed_networks(design: Design, role: NetworkRole) -> tuple[str, ...]:
    """Return the networks of this role with a separate subnet per site."""
    return tuple(network.id for network in design.networks if role in network.roles and not network.stretched)


def heartbeat_settings(design: Design) -> Iterator[Observation]:
    """QU13: heartbeat settings out of range, or a link RTT above half the heartbeat delay."""
    heartbeat = design.cluster.heartbeat
    for name, allowed in heartbeat_ranges(design).items():
        value, (low, high) = getattr(heartbeat, name), allowed.value
        if not low <= value <= high:
            text = msg(
                "Heartbeat: {what} is {value}; this Windows version accepts {low} to {high}.",
                what=_HEARTBEAT_SETTINGS[name],
                value=value,
                low=low,
                high=high,
            )
            yield Observation((), text, msg("Set a value within the range."), limit=allowed)
    delay_ms, _ = heartbeat_between_sites(design)
    for first, second in site_pairs(design):
        for link in ip_between(design, first.id, second.id):
            if link.rtt_us > delay_ms * US_PER_MS // 2:
                text = msg(
                    "The latency (RTT) of {line} is {rtt}, more than half the heartbeat delay of {delay}. Healthy "
                    "servers may be declared down.",
                    line=link.name,
                    rtt=milliseconds_text(link.rtt_us),
                    delay=milliseconds_text(delay_ms * US_PER_MS),
                )
                yield Observation((link.id,), text, msg("Raise the heartbeat delay, or reduce the link latency."))


def heartbeat_below_default(design: Design) -> Iterator[Observation]:
    """QU16: the runbook sets the design's thresholds, so a low one makes a real cluster less tolerant than it was."""
    heartbeat, era = design.cluster.heartbeat, oldest_era(design)
    if era is None:
        return
    for name, default in lowered_thresholds(design).items():
        figures = msg(
            "Heartbeat: {what} is {value}, below the default of {default} for {os}. The cluster would remove an "
            "unresponsive server after {time} instead of {usual}.",
            what=_HEARTBEAT_SETTINGS[name],
            value=getattr(heartbeat, name),
            default=default.value,
            os=facts(era).label,
            time=exact_duration_text(tolerance_ms(heartbeat, name) * US_PER_MS),
            usual=exact_duration_text(tolerance_ms(default_heartbeat(era), name) * US_PER_MS),
        )
        assumed = msg("That default is published for Windows Server 2019 and assumed for later versions.")
        yield Observation(
            (),
            sentences(figures, None if default.standing is Standing.PUBLISHED else assumed),
            msg("Restore the default, or keep the setting if faster detection is worth the risk of false failovers."),
            limit=default,
        )


def heartbeat_far_above_default(design: Design) -> Iterator[Observation]:
    """QU23: thresholds that were raised to hide an unreliable link delay every failover."""
    raised, era = raised_thresholds(design), oldest_era(design)
    if not raised or era is None or len(design.nodes) <= 1:
        return
    heartbeat = design.cluster.heartbeat
    slowest = max(raised, key=lambda name: tolerance_ms(heartbeat, name))
    text = msg(
        "With the present heartbeat settings, the cluster notices a failed server only after {time} instead of "
        "{usual}. Its VMs stay down for that much longer.",
        time=exact_duration_text(tolerance_ms(heartbeat, slowest) * US_PER_MS),
        usual=exact_duration_text(tolerance_ms(default_heartbeat(era), slowest) * US_PER_MS),
    )
    remedy = msg("Restore the default heartbeat settings. If they hide an unreliable link, repair that first.")
    yield Observation((), text, remedy, limit=limits.MOST_HEARTBEAT_FACTOR)


def single_heartbeat_path(design: Design) -> Iterator[Observation]:
    """QU14: if all heartbeats share one route or one network, a single failure partitions the cluster.

    One network is enough where switches give it two routes. If the only link carries replication too, ST17 is silent.
    """
    second_link = msg("Add a second link over a diverse route.")
    clustered = {network.id for network in design.networks if network.is_clustered}
    for first, second in site_pairs(design):
        between = ip_between(design, first.id, second.id)
        links = [link for link in between if not link.networks or clustered & set(link.networks)]
        if not links:
            continue
        routes = {link.route or f"id:{link.id}" for link in links}
        networks = clustered & {network for link in links for network in link.networks or clustered}
        if any(lone_carrier(design, mirror) in links for mirror in design.replication_links):
            text = msg(
                "There is only one link between {sites}. If {link} fails, the cluster is split and replication stops.",
                sites=(first.name, second.name),
                link=links[0].name,
            )
            yield Observation((links[0].id,), text, second_link)
        elif len(routes) == 1 or (len(networks) == 1 and not design.switches):
            text = msg(
                "All heartbeats between {sites} share one path ({lines}). One link failure "
                "partitions the cluster even though both sites are healthy.",
                sites=(first.name, second.name),
                lines=named(design, (link.id for link in links)),
            )
            remedy = second_link if len(between) == 1 else msg("Add a cluster network over a diverse path.")
            yield Observation(tuple(link.id for link in links), text, remedy)


def detection_time(design: Design) -> Iterator[Observation]:
    """QU15: the failure detection time, delay × threshold, is part of every recovery time."""
    sites = cluster_sites(design)
    if len(design.nodes) <= 1:
        return
    heartbeat = design.cluster.heartbeat
    same_ms = heartbeat.same_subnet_delay_ms * heartbeat.same_subnet_threshold
    delay_ms, threshold = heartbeat_between_sites(design)
    away_ms = delay_ms * threshold
    remedy = msg("Compare this with the required RTO.")
    timed = [(own.rto_s, group) for group, own in group_targets(design, FailureCase.COMPONENT) if own.rto_s is not None]
    if timed:
        target, group = min(timed, key=lambda pair: pair[0])
        time = exact_duration_text(target * US_PER_S)
        remedy = of_group(design, group, msg("This time counts against the RTO target of {promised}.", promised=time))
    yield Observation(
        (),
        msg(
            "A server failure is detected after {same} within its site and after {away} from the other site.",
            same=exact_duration_text(same_ms * US_PER_MS),
            away=exact_duration_text(away_ms * US_PER_MS),
        )
        if len(sites) > 1 and away_ms != same_ms
        else msg("A server failure is detected after {same}.", same=exact_duration_text(same_ms * US_PER_MS)),
        remedy,
    )


def unencrypted_migration(design: Design) -> Iterator[Observation]:
    """NE02: live migration sends memory unencrypted, between sites often over a leased line.

    From 2016 on, encryption can be enabled per VM; it is off by default.
    """
    links = [link for first, second in site_pairs(design) for link in ip_between(design, first.id, second.id)]
    if not links or not networks_with(design, NetworkRole.LIVE_MIGRATION):
        return
    over = named(design, (link.id for link in links))
    if all(facts(node.os).encrypts_migration for node in design.nodes):
        yield Observation(
            tuple(link.id for link in links),
            msg(
                "Live migration sends memory unencrypted over {lines} unless encryption is enabled for each VM.",
                lines=over,
            ),
            msg("Enable EncryptStateAndVmMigrationTraffic for the VMs, or encrypt the link."),
            limit=limits.MIGRATION_ENCRYPTED,
        )
        return
    yield Observation(
        tuple(link.id for link in links),
        msg("Live migration sends memory unencrypted over {lines}.", lines=over),
        msg("Encrypt the link, or use a private, isolated link."),
    )


_W, _I = Severity.WARNING, Severity.INFO
_ASSUMED = Standing.JUDGEMENT
RULES: tuple[Rule, ...] = (
    Rule("MG04", _W, msg("Live migration shares its network"), shared_migration_network, ("S14", "S15")),
    Rule("MG07", _W, msg("Client network not stretched"), subnet_not_stretched, ("S12", "S49")),
    Rule("MG08", _W, msg("Long DNS TTL"), long_dns_ttl, ("S50",)),
    Rule("MG09", _I, msg("RegisterAllProvidersIP does not suit the clients"), address_registration_mismatch, ("S50",)),
    Rule("NE01", _W, msg("Blocked ports between sites"), ports_closed, ("S160", "S161")),
    Rule("NE02", _I, msg("Live migration unencrypted"), unencrypted_migration, (), Standing.TO_VERIFY),
    Rule("QU13", _W, msg("Heartbeat settings"), heartbeat_settings, ("S47",), _ASSUMED),
    Rule("QU14", _W, msg("Single path between the sites"), single_heartbeat_path, (), _ASSUMED),
    Rule("QU15", _I, msg("Failure detection time"), detection_time, ("S47",)),
    Rule("QU16", _W, msg("Heartbeat threshold below the default"), heartbeat_below_default, ("S47", "S74")),
    Rule("QU23", _W, msg("Failures are detected late"), heartbeat_far_above_default, ("S47",), _ASSUMED),
)
