"""Move a design to another Windows version."""

from collections.abc import Iterator, Sequence

from designer.base.texts import Message, msg, site_text
from designer.infrastructure.storage.racks import site_fault_domains
from designer.model.defaults.heartbeat import THRESHOLDS, default_heartbeat
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.labels.choice_labels import name_of_choice
from designer.model.node import Edition, Node, default_edition, edition_in
from designer.model.policy import (
    ClusterSettings,
    EnablerProduct,
    EnablerSettings,
    HeartbeatSettings,
    QuorumSettings,
    ResiliencySettings,
)
from designer.model.reference.limits import ENABLER_RELEASES, STRETCHED_PERIOD_S, enabler_release
from designer.model.replica import USUAL_INTERVAL_S, ReplicaProduct, ReplicaSettings
from designer.model.set_values import as_automatic, is_fixed
from designer.model.site import SiteRole
from designer.model.value_kind import ValueKind
from designer.model.workload import VirtualMachine
from designer.planning.arithmetic.hardware import cpu_families, hardware_of
from designer.planning.extent import oldest_era
from designer.planning.network.host_ports import with_following_paths, with_rate
from designer.planning.network.layouts import with_following_network
from designer.planning.owned_equipment import keeping_owned
from designer.planning.storage_choice import is_unstretched


def built_on(design: Design, era: Era) -> Design:
    """Return the design on this version, with the same servers.

    Unlike in :func:`in_era`, the replication intervals stay even where the version lacks them, as the product and the
    witness do: the rules say so, and the way back loses nothing.
    """
    moved = in_era(design, era)[0]
    cluster = moved.cluster.evolve(replica=design.replica, resiliency=_resiliency_in(design, era))
    platform = design.platform and design.platform.evolve(era=era)
    return moved.evolve(vms=design.vms, cluster=cluster, platform=platform)


def with_servers_of(design: Design, hardware_era: Era) -> Design:
    """Give the servers that are bought the CPU family and adapters of that time. Generating then sizes them."""

    def changed(planned: Design) -> Design:
        nodes = tuple(_of_generation(node, hardware_era) for node in planned.nodes)
        return with_following_paths(planned, planned.evolve(nodes=nodes))

    return keeping_owned(design, changed)


def in_era(design: Design, era: Era) -> tuple[Design, tuple[Message, ...]]:
    """Return the design with ``era`` on all nodes, and a list of the changes.

    Settings at the old version's default take the new default; entered values are kept. A Cluster Enabler release that
    does not support the new version is replaced by the oldest one that does.
    """
    if not design.nodes:
        return design, ()
    old = oldest_era(design)
    nodes = tuple(node.running(era).evolve(edition=_edition_in(node, era)) for node in design.nodes)
    cluster = design.cluster.evolve(
        quorum=_quorum_in(design, design.cluster.quorum, old, era),
        heartbeat=_heartbeat_in(design.cluster.heartbeat, old, era),
        enabler=_enabler_in(design.cluster.enabler, era),
    )
    notes = [*_node_notes(design.nodes, nodes, era), *_setting_notes(design, cluster)]

    # Hyper-V Replica of Windows Server 2012 has one interval only.
    vms = design.vms
    replica = design.replica
    if era is Era.W2012 and replica is not None and _has_chosen_interval(replica, vms):
        vms = tuple(vm.evolve(replica_interval_s=None) for vm in vms)
        usual = as_automatic(replica.evolve(interval_s=USUAL_INTERVAL_S), ValueKind.INTERVAL)
        cluster = cluster.evolve(replica=usual)
        notes.append(msg("replication every 5 minutes"))

    moved = design.evolve(nodes=nodes, vms=vms, cluster=cluster)
    return with_following_network(design, moved), tuple(notes)


def _node_notes(before: Sequence[Node], after: Sequence[Node], era: Era) -> Iterator[Message]:
    if any(node.os is not era for node in before):
        yield msg("{os} on all servers", os=facts(era).label)
    editions = ((old.edition, new.edition) for old, new in zip(before, after, strict=True))
    for old_edition, new_edition in dict.fromkeys(editions):
        if old_edition is not new_edition:
            yield msg(
                "{edition} edition instead of {other}",
                edition=name_of_choice(new_edition),
                other=name_of_choice(old_edition),
            )


def _setting_notes(design: Design, after: ClusterSettings) -> Iterator[Message]:
    before = design.cluster
    if after.quorum.dynamic != before.quorum.dynamic:
        yield msg("dynamic quorum on") if after.quorum.dynamic else msg("dynamic quorum off")
    site_id = after.quorum.preferred_site
    if site_id != before.quorum.preferred_site:
        name = site_text(design.name_of(site_id)) if site_id else None
        yield msg("{site} as the preferred site", site=name) if name else msg("no preferred site")
    if after.heartbeat != before.heartbeat:
        yield msg(
            "heartbeat thresholds {same} and {cross}",
            same=after.heartbeat.same_subnet_threshold,
            cross=after.heartbeat.cross_subnet_threshold,
        )
    if after.enabler != before.enabler:
        yield msg("Cluster Enabler {version}", version=after.enabler.version)


def _has_chosen_interval(replica: ReplicaSettings, vms: Sequence[VirtualMachine]) -> bool:
    """Whether Hyper-V Replica is set to another interval than the usual one, for the design or for a VM."""
    intervals_s = {replica.interval_s, *(vm.replica_interval_s or USUAL_INTERVAL_S for vm in vms)}
    return replica.product is ReplicaProduct.HYPER_V and intervals_s != {USUAL_INTERVAL_S}


def _enabler_in(enabler: EnablerSettings, era: Era) -> EnablerSettings:
    release = None if enabler.product is EnablerProduct.NONE else enabler_release(enabler.version)
    if release is None or era in release.eras:
        return enabler
    supporting = [candidate for candidate in ENABLER_RELEASES if era in candidate.eras]
    return enabler.evolve(version=supporting[0].text)


def _of_generation(node: Node, hardware_era: Era) -> Node:
    """Replace the CPU family and the speeds that were usual in the server's time. A preset is a certain server."""
    if node.preset or is_fixed(node, ValueKind.CPU_FAMILY):
        return node
    before, after = hardware_of(node.hardware_era), hardware_of(hardware_era)
    families = dict(zip(cpu_families(node.hardware_era), cpu_families(hardware_era), strict=True))
    hba_mbit = after.hba_mbit if node.hba_rate_mbit == before.hba_mbit else node.hba_rate_mbit
    node = node.evolve(cpu_family=families.get(node.cpu_family, node.cpu_family), hba_rate_mbit=hba_mbit)
    return with_rate(node.running(node.os, hardware_era), before.nic_mbit, after.nic_mbit)


def _resiliency_in(design: Design, era: Era) -> ResiliencySettings:
    """The wizard shortens the wait for a silent node wherever Windows has one, except in the classic cluster."""

    def usual_s(version: Era) -> int:
        return STRETCHED_PERIOD_S.value if facts(version).vm_resiliency else ResiliencySettings().period_s

    resiliency = design.cluster.resiliency
    is_classic = design.platform is None and design.cluster.enabler.product is not EnablerProduct.NONE
    if is_classic or resiliency.period_s != usual_s(oldest_era(design)):
        return resiliency
    return resiliency.evolve(period_s=usual_s(era))


def _edition_in(node: Node, era: Era) -> Edition:
    """Map the default edition to the new default; keep an entered edition if the new version has it."""
    return default_edition(era) if node.edition is default_edition(node.os) else edition_in(era, node.edition)


def _quorum_in(design: Design, quorum: QuorumSettings, old: Era, era: Era) -> QuorumSettings:
    before, after = facts(old), facts(era)
    primary = design.site_with_role(SiteRole.PRIMARY)
    changes: dict[str, object] = {}
    if quorum.dynamic is before.dynamic_quorum:
        changes["dynamic"] = after.dynamic_quorum
    has_two_sites = primary in site_fault_domains(design) and not is_unstretched(design)
    usual = None if primary is None else primary.id
    if before.preferred_site and not after.dynamic_witness and quorum.preferred_site == usual:
        changes["preferred_site"] = None
    elif after.preferred_site and not before.preferred_site and quorum.preferred_site is None and has_two_sites:
        changes["preferred_site"] = usual
    return quorum.evolve(**changes)


def _heartbeat_in(heartbeat: HeartbeatSettings, old: Era, era: Era) -> HeartbeatSettings:
    before, after = default_heartbeat(old), default_heartbeat(era)
    untouched = (name for name in THRESHOLDS if getattr(heartbeat, name) == getattr(before, name))
    return heartbeat.evolve(**{name: getattr(after, name) for name in untouched})
