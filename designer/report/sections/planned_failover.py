"""The planned failover, which takes the place of a live migration to the other site."""

from designer.base.texts import msg, sentences
from designer.base.units import duration_text, microseconds
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.report.chapter import Chapter, heading_in
from designer.report.clusters import real_clusters
from designer.report.content import Align, Cell, Column, Paragraph, Row, Section, Table, highlighted
from designer.report.evidence import AnalysedDesign
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.story.headlines import as_sentence, migration_headline
from designer.resilience.failover.replica_failover import planned_failovers
from designer.resilience.failover.switch_order import switch_order
from designer.runbook.tiers import backup_names


def planned_failover_section(variant: AnalysedDesign) -> Section | None:
    """Show the stages of the VM that is down longest; None without VMs."""
    design, switch = variant.design, variant.assessment.site_switch
    if switch is None or not design.vms:
        return None
    title, failovers = heading_in(design, Chapter.MIGRATION), planned_failovers(clusters_of(design))
    if not failovers:
        return Section(title, (Paragraph(switch.reason, name="conclusion"),))
    vm_id, slowest = max(failovers.items(), key=lambda item: item[1].downtime_us)
    last = msg("Clients find the new address")
    if clusters_of(design).moves_subnet:
        last = msg("The other VMs follow, and the subnet is moved")
    stages = (
        (msg("The guest shuts down"), slowest.shutdown_us),
        (switch_order(clusters_of(design)).sending, slowest.last_changes_us),
        (msg("The replica takes over, and replication is reversed"), slowest.reversal_us),
        (msg("The guest boots at the other site"), slowest.boot_us),
        (last, slowest.readdress_us),
    )
    rows: tuple[Row, ...] = (
        *((stage, duration_text(time_us)) for stage, time_us in stages if time_us),
        highlighted(Cell(msg("Total"), strong=True), Cell(duration_text(slowest.downtime_us), strong=True)),
    )
    conclusion = sentences(
        as_sentence(migration_headline(variant)),
        switch_order(clusters_of(design)).principle,
        msg(
            "No data is lost, and with the assumed times the whole switch takes {total}.",
            total=duration_text(microseconds(switch.total_s)),
        ),
    )
    limits = sentences(
        msg("A running VM can move only within its cluster.") if real_clusters(design) else None,
        msg("A VM that depends on static DNS records or firewall rules is unreachable until the end.")
        if clusters_of(design).settings.changes_addresses
        else None,
        msg("VMs that are restored from backup are not moved.") if backup_names(design, design.vms) else None,
        writer_of(design).failback,
    )
    caption = msg("Planned failover of {vm}", vm=design.name_of(vm_id))
    table = Table(caption, (Column(msg("Step"), share=5), Column(msg("Duration"), Align.RIGHT)), rows, name="timing")
    return Section(
        title, (Paragraph(conclusion, name="conclusion"), Paragraph(limits, name="limits"), table), whole=True
    )
