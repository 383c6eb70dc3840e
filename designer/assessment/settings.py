"""The settings that a design's figures depend on and that differ from Windows' defaults."""

from collections.abc import Iterator

from msgspec import Struct

from designer.base.texts import Message, msg, msg_n, sentences, with_label
from designer.base.units import US_PER_MS, US_PER_S, duration_text, seconds_text
from designer.infrastructure.storage.racks import is_site_aware
from designer.infrastructure.two_clusters.clusters import has_only_single_hosts, voting_clusters
from designer.model.defaults.heartbeat import default_heartbeat, delay_ms, is_published_default, tolerance_ms
from designer.model.design import Design, oldest_era
from designer.model.labels.choice_labels import name_of_choice
from designer.model.policy import HeartbeatSettings, Isolation, MigrationSettings, ResiliencySettings
from designer.resilience.cluster.isolation import isolation_us, supports_resiliency
from designer.resilience.evaluation.name_lists import named
from designer.resilience.network.migration_options import cluster_facts, parallel_migrations, transport_of


class ChangedSetting(Struct, frozen=True):
    """A setting under its Windows name. ``consequence`` says what the default would change."""

    name: str
    value: Message | str
    default: Message | str
    consequence: Message


def changed_settings(design: Design) -> tuple[ChangedSetting, ...]:
    """Return the changed settings that the cluster's Windows version has; none without nodes or for single hosts."""
    clusters = () if has_only_single_hosts(design) else voting_clusters(design)
    readers = _resiliency, _heartbeats, _quorum, _migration
    return tuple(dict.fromkeys(setting for cluster in clusters for read in readers for setting in read(cluster)))


def _resiliency(design: Design) -> Iterator[ChangedSetting]:
    if not supports_resiliency(design):
        return
    actual, default = design.cluster.resiliency, ResiliencySettings()
    if longer_us := default.period_s * US_PER_S - isolation_us(design):
        time = duration_text(abs(longer_us))
        restart = (
            msg("The VMs of failed servers would restart {time} later.", time=time)
            if longer_us > 0
            else msg("The VMs of failed servers would restart {time} sooner.", time=time)
        )
        if actual.isolation is Isolation.ALWAYS:
            yield ChangedSetting(
                "ResiliencyDefaultPeriod", seconds_text(actual.period_s, 0), seconds_text(default.period_s, 0), restart
            )
        else:
            yield ChangedSetting("ResiliencyLevel", "1", "2", restart)
    quarantine = msg(
        "A server that drops out {count} times in an hour would be quarantined for {time}.",
        count=default.quarantine_threshold,
        time=duration_text(default.quarantine_s * US_PER_S),
    )
    if actual.quarantine_threshold != default.quarantine_threshold:
        counts = str(actual.quarantine_threshold), str(default.quarantine_threshold)
        yield ChangedSetting("QuarantineThreshold", *counts, quarantine)
    if actual.quarantine_s != default.quarantine_s:
        yield ChangedSetting(
            "QuarantineDuration",
            seconds_text(actual.quarantine_s, 0),
            seconds_text(default.quarantine_s, 0),
            quarantine,
        )
    if actual.storage_timeout_s != default.storage_timeout_s and any(lun.csv for lun in design.luns):
        time = duration_text(default.storage_timeout_s * US_PER_S)
        yield ChangedSetting(
            "AutomaticCriticalErrorActionTimeout",
            duration_text(actual.storage_timeout_s * US_PER_S),
            time,
            msg("A VM whose CSV does not respond would be paused for up to {time} before it fails.", time=time),
        )


def _heartbeats(design: Design) -> Iterator[ChangedSetting]:
    actual = design.cluster.heartbeat
    default = default_heartbeat(oldest_era(design) or design.nodes[0].os)
    as_installed = design.evolve(cluster=design.cluster.evolve(heartbeat=default))
    scopes = {"SameSubnet": "same_subnet_threshold", "CrossSubnet": "cross_subnet_threshold"}
    if is_site_aware(design):
        scopes["CrossSite"] = "cross_site_threshold"
    for scope, threshold in scopes.items():
        if (value := _heartbeat_text(actual, threshold)) == (usual := _heartbeat_text(default, threshold)):
            continue
        detection = msg(
            "Where these settings apply, a silent server would count as failed after {default} instead of {time}.",
            default=duration_text(tolerance_ms(default, threshold) * US_PER_MS),
            time=duration_text(tolerance_ms(actual, threshold) * US_PER_MS),
        )
        assumed = msg("This version is assumed to keep the default of Windows Server 2019.")
        consequence = sentences(detection, None if is_published_default(as_installed, threshold) else assumed)
        yield ChangedSetting(f"{scope}Threshold × {scope}Delay", value, usual, consequence)


def _heartbeat_text(heartbeat: HeartbeatSettings, threshold: str) -> Message:
    delay = msg("{value}\u00a0ms", value=delay_ms(heartbeat, threshold))
    return msg("{n} × {delay}", n=getattr(heartbeat, threshold), delay=delay)


def _quorum(design: Design) -> Iterator[ChangedSetting]:
    quorum = design.cluster.quorum
    if quorum.preferred_site is not None and is_site_aware(design):
        site = design.name_of(quorum.preferred_site)
        tie = msg("When the sites lose contact, {site} would have no advantage in keeping quorum.", site=site)
        yield ChangedSetting("PreferredSite", site, msg("not set"), tie)
    if cluster_facts(design).dynamic_quorum and not quorum.dynamic:
        recount = msg("The cluster would recount its votes after each failure, and survive more successive failures.")
        yield ChangedSetting("DynamicQuorum", "0", "1", recount)
    if voteless := [node.id for node in design.nodes if not node.votes]:
        value = with_label(named(design, voteless), 0)
        yield ChangedSetting("NodeWeight", value, "1", msg("Every server would have a vote in the quorum."))


def _migration(design: Design) -> Iterator[ChangedSetting]:
    as_installed = design.evolve(cluster=design.cluster.evolve(migration=MigrationSettings()))
    actual, default = parallel_migrations(design), parallel_migrations(as_installed)
    if actual != default:
        by_cluster = cluster_facts(design).cluster_limits_migrations
        yield ChangedSetting(
            "MaximumParallelMigrations" if by_cluster else "MaximumVirtualMachineMigrations",
            str(actual),
            str(default),
            msg("A server would be drained with {count} at a time.", count=msg_n("{n} VM", "{n} VMs", default)),
        )
    if transport_of(design) is not transport_of(as_installed):
        yield ChangedSetting(
            "VirtualMachineMigrationPerformanceOption",
            name_of_choice(transport_of(design)),
            name_of_choice(transport_of(as_installed)),
            msg("Live migration would compress memory, which changes the copy time but not the blackout."),
        )
