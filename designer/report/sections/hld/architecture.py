"""The architecture chapter: the design in a few sentences, its diagram and one table."""

from collections import Counter
from collections.abc import Iterator

from designer.analysis.bom.materials import arrays
from designer.analysis.bom.parts import model_text
from designer.analysis.lookups import cluster_sites, is_stretched
from designer.assessment.assess import Assessment
from designer.assessment.memory_left import Fit
from designer.assessment.settings import ChangedSetting
from designer.base.texts import Message, msg, msg_n, sentences
from designer.base.units import duration_text, microseconds, rate_text
from designer.model.array import ReplicationMode
from designer.model.design import Design
from designer.model.era import facts
from designer.model.policy import QuorumMode
from designer.replica.clusters import each_cluster
from designer.replica.sizing import replica_load
from designer.report.clusters import real_clusters
from designer.report.content import Block, Paragraph, Section, Text
from designer.report.evidence import AnalysedDesign
from designer.report.sections.hld.open_findings import findings_tables
from designer.report.sections.inventory.infrastructure import operating_settings
from designer.report.sections.inventory.products import product_names
from designer.report.sections.topics import Topic, clauses, lines, topics_table
from designer.report.sections.variants import layout_sentences, witness_phrase
from designer.report.terms import EDITION, ENABLER, QUORUM_MODE
from designer.requirements.stored_texts import current_description
from designer.resilience.cluster.votes import initial_votes
from designer.runbook.steps import is_plain_host
from designer.storage.capacity.logs import log_volumes
from designer.storage.racks import SiteText
from designer.storage.selection import enabler_pairs, protected_volumes
from designer.topology.carriers import carriers_of


def architecture_section(
    variant: AnalysedDesign, diagram: tuple[Block, ...] = (), *, with_description: bool = False
) -> Section:
    """Describe the design, and name its open and accepted findings."""
    design = variant.design
    description = current_description(design)
    blocks: list[Block] = [Paragraph(description)] if with_description and description else []
    if design.nodes:
        topics = (*_equipment(variant), *_links(design), *_operation(variant))
        blocks += [
            Paragraph(
                sentences(_extent(design), *_protection(variant)) if design.is_stretched else layout_sentences(design)
            ),
            *diagram,
            topics_table(msg("Part"), msg("Design"), topics),
        ]
    return Section(msg("Architecture"), (*blocks, *findings_tables(variant.findings)))


def _extent(design: Design) -> Message:
    sites = tuple(site.place or site.name for site in cluster_sites(design))
    if not is_stretched(design):
        return msg("The failover cluster has nodes at one site only: {sites}.", sites=sites)
    ids = {site.id for site in cluster_sites(design)}
    distances = [link.distance_km for link in design.network_links if {link.a, link.b} <= ids]
    distances += [link.distance_km for link in design.replication_links]
    if km := min(filter(None, distances), default=0):
        extent = msg("One failover cluster spans {sites}, {km}\u00a0km apart.", sites=sites, km=km)
    else:
        extent = msg("One failover cluster spans {sites}.", sites=sites)
    return SiteText(extent, msg("One failover cluster spans two racks.")).in_document(design)


def _has_room_at_each_site(assessment: Assessment) -> bool:
    """Whether all VMs run, with all the memory that they want, after the loss of any site."""
    losses, room = assessment.after_site_losses, assessment.headroom
    if not is_stretched(assessment.design) or not losses or room is None or assessment.idle_count:
        return False
    return room.today.meets(0) and all(not after.effect.left_off and after.memory.fit is Fit.ENOUGH for after in losses)


def _protection(variant: AnalysedDesign) -> Iterator[Message]:
    design = variant.design
    if _has_room_at_each_site(variant.assessment):
        room = SiteText(msg("Each site has memory for all VMs."), msg("Each rack has memory for all VMs."))
        yield room.in_document(design)
    protected = protected_volumes(design)
    if any(lun.mode is ReplicationMode.ASYNC for lun in protected):
        yield msg("Asynchronous replication sends writes later, so a site failure loses the most recent ones.")
    elif protected:
        yield SiteText(
            msg("A write is confirmed once both sites have it."), msg("A write is confirmed once both racks have it.")
        ).in_document(design)
    if single := len({lun.id for lun in design.luns} - {lun.id for lun in protected} - {*log_volumes(design)}):
        yield msg_n("{n} LUN is not replicated.", "{n} LUNs are not replicated.", single)


def _equipment(variant: AnalysedDesign) -> Iterator[Topic]:
    design = variant.design
    systems = dict.fromkeys(
        msg("{system}, {edition}", system=facts(node.os).label, edition=EDITION[node.edition]) for node in design.nodes
    )
    yield msg("Servers"), clauses(variant.assessment.hardware.size_text, *systems)
    stores: list[Text] = [
        msg_n("{n} array: {model}", "{n} arrays: {model}", len(lot.parts), model=model)
        if isinstance(model := model_text(lot.example), str)
        else msg_n("{n} array", "{n} arrays", len(lot.parts))
        for lot in arrays(design)
    ]
    if drives := sum(node.drives for node in design.nodes if design.pools):
        stores.append(msg_n("{n} drive in the servers", "{n} drives in the servers", drives))
    enabler = (ENABLER[design.cluster.enabler.product],) if enabler_pairs(design) else ()
    if not design.is_stretched and any(not design.arrays_in(node.site) for node in design.nodes) and not drives:
        stores.append(msg("the host's own disks"))
    if stores:
        yield msg("Storage"), clauses(*stores, *product_names(design), *enabler)


def _links(design: Design) -> Iterator[Topic]:
    ids = {site.id for site in cluster_sites(design)}
    rates = Counter(link.rate_mbit for link in design.network_links if {link.a, link.b} <= ids)
    each = tuple(msg("{n} × {rate}", n=count, rate=rate_text(rate)) for rate, count in rates.items())
    if design.replica is not None and each:
        need = rate_text(replica_load(design).needed_mbit)
        yield msg("Between the sites"), msg("WAN {rates}; replication needs {need}", rates=each, need=need)
        return
    parts = [msg("LAN {rates}", rates=each)] if each else []
    own = [link for link in design.replication_links if not carriers_of(design, link)]
    if own:
        parts.append(msg("{rate} for replication", rate=rate_text(sum(link.rate_mbit for link in own))))
    elif design.replication_links:
        parts.append(msg("replication shares the LAN"))
    if parts:
        yield SiteText(msg("Between the sites"), msg("Between the racks")).in_document(design), clauses(*parts)


def _operation(variant: AnalysedDesign) -> Iterator[Topic]:
    design, assessment = variant.design, variant.assessment
    for cluster in real_clusters(design):
        title = msg("Quorum of {name}", name=cluster.cluster.name) if design.replica else msg("Quorum")
        yield title, _quorum(cluster, assessment)
    if not design.is_stretched:
        yield msg("Maintenance"), _maintenance(design)
    elif (pause_s := assessment.blackout.time_s) is not None:
        pause = duration_text(microseconds(pause_s))
        yield msg("Maintenance"), msg("VMs move while they run, and pause for up to {time}", time=pause)
    elif is_stretched(design) and design.vms:
        yield msg("Maintenance"), assessment.blackout.reason
    if real_clusters(design) and (changed := (*assessment.settings, *operating_settings(design))):
        yield msg("Changed defaults"), lines(*map(_setting, changed))


def _maintenance(design: Design) -> Message:
    if not is_plain_host(each_cluster(design)[0]):
        return msg("VMs move to another node of their cluster while they run")
    return (
        msg("a planned failover, or the VMs stop with their host")
        if design.replica
        else msg("the VMs stop with their host")
    )


def _quorum(design: Design, assessment: Assessment) -> Text:
    if design.cluster.quorum.mode is QuorumMode.DISK_ONLY:
        return QUORUM_MODE[QuorumMode.DISK_ONLY]
    votes = initial_votes(design)
    voters = msg_n("{n} voting node", "{n} voting nodes", votes.total - votes.witness)
    parts = [
        msg("{first}, {second}", first=voters, second=witness_phrase(design)),
        msg("votes needed: {need} of {total}", need=votes.need, total=votes.total),
    ]
    if design.witness is not None and not votes.witness:
        parts.append(msg("the witness has no vote in normal operation"))
    if design.is_stretched and any(effect.splits_brain for effect in assessment.singles.of()):
        parts.append(msg("a brief split brain is possible when the sites lose contact"))
    return clauses(*parts)


def _setting(setting: ChangedSetting) -> Message:
    values = {"name": setting.name, "value": setting.value, "default": setting.default}
    match setting.name:
        case "ResiliencyDefaultPeriod":
            return msg("The cluster waits {value} instead of {default} for a lost node ({name})", **values)
        case "AutoBalancerMode":
            return msg("VM load balancing is off ({name})", name=setting.name)
        case "PreferredSite":
            return msg("Preferred site: {value} ({name})", name=setting.name, value=setting.value)
        case _:
            return msg("{name}: {value} instead of {default}", **values)
