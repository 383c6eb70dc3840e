"""Move a design to another Windows version."""

from designer.base.texts import Message, msg
from designer.model.defaults.heartbeat import THRESHOLDS, default_heartbeat
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.node import Edition, Node, default_edition, edition_in
from designer.model.policy import EnablerProduct, HeartbeatSettings, QuorumSettings
from designer.model.reference.limits import ENABLER_RELEASES, enabler_release
from designer.model.replica import USUAL_INTERVAL_S, ReplicaProduct
from designer.model.site import SiteRole
from designer.planning.extent import oldest_era
from designer.planning.network.layouts import with_following_network
from designer.planning.storage_choice import is_unstretched
from designer.storage.racks import site_fault_domains


def in_era(design: Design, era: Era) -> tuple[Design, tuple[Message, ...]]:
    """Return the design with ``era`` on all nodes, and a list of the changes.

    Settings at the old version's default take the new default; entered values are kept. A Cluster Enabler release that
    does not support the new version is replaced by the oldest one that does.
    """
    if not design.nodes:
        return design, ()
    old = oldest_era(design)
    notes: list[Message] = []
    if any(node.os is not era for node in design.nodes):
        notes.append(msg("{os} on all nodes", os=facts(era).label))
    nodes = tuple(node.evolve(os=era, edition=_edition_in(node, era)) for node in design.nodes)
    for before, after in dict.fromkeys(
        (old_node.edition, new_node.edition) for old_node, new_node in zip(design.nodes, nodes, strict=True)
    ):
        if before is not after:
            notes.append(msg("{edition} edition instead of {other}", edition=_LABELS[after], other=_LABELS[before]))
    settings = design.cluster
    quorum = _quorum_in(design, settings.quorum, old, era)
    if quorum.dynamic != settings.quorum.dynamic:
        notes.append(msg("dynamic quorum on") if quorum.dynamic else msg("dynamic quorum off"))
    if quorum.preferred_site != settings.quorum.preferred_site:
        site = quorum.preferred_site
        notes.append(
            msg("{site} as the preferred site", site=design.name_of(site)) if site else msg("no preferred site")
        )
    heartbeat = _heartbeat_in(settings.heartbeat, old, era)
    if heartbeat != settings.heartbeat:
        notes.append(
            msg(
                "heartbeat thresholds {same} and {cross}",
                same=heartbeat.same_subnet_threshold,
                cross=heartbeat.cross_subnet_threshold,
            )
        )
    enabler = settings.enabler
    release = None if enabler.product is EnablerProduct.NONE else enabler_release(enabler.version)
    if release is not None and era not in release.eras:
        known = [candidate for candidate in ENABLER_RELEASES if era in candidate.eras]
        enabler = enabler.evolve(version=known[0].text)
        notes.append(msg("Cluster Enabler {version}", version=enabler.version))
    vms = design.vms
    intervals_s, replica = {vm.replica_interval_s or USUAL_INTERVAL_S for vm in vms}, settings.replica
    is_limited = era is Era.W2012 and replica and replica.product is ReplicaProduct.HYPER_V
    if is_limited and replica and {replica.interval_s, *intervals_s} != {USUAL_INTERVAL_S}:
        vms = tuple(vm.evolve(replica_interval_s=None) for vm in vms)
        settings = settings.evolve(replica=replica.evolve(interval_s=USUAL_INTERVAL_S))
        notes.append(msg("replication every 5 minutes"))
    moved = design.evolve(
        nodes=nodes,
        vms=vms,
        cluster=settings.evolve(quorum=quorum, heartbeat=heartbeat, enabler=enabler),
    )
    return with_following_network(design, moved), tuple(notes)


def _edition_in(node: Node, era: Era) -> Edition:
    """Map the default edition to the new default; keep an entered edition if the new version has it."""
    return default_edition(era) if node.edition is default_edition(node.os) else edition_in(era, node.edition)


_LABELS = {
    Edition.STANDARD: "Standard",
    Edition.ENTERPRISE: "Enterprise",
    Edition.DATACENTER: "Datacenter",
    Edition.HYPERV: "Hyper-V Server",
}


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
