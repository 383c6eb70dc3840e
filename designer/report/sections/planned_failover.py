"""The planned failover, which takes the place of a live migration to the other site."""

from designer.assessment.requirement_table.table import judged_table
from designer.assessment.site_link import SiteSwitch
from designer.base.texts import Message, msg, sentences
from designer.base.units import duration_text, microseconds
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.design import Design
from designer.model.tiers import backup_names
from designer.report.chapter import Chapter, heading_in
from designer.report.clusters import real_clusters
from designer.report.content import Align, Cell, Column, Paragraph, Row, Section, Table, highlighted
from designer.report.evidence import AnalysedDesign
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.story.headlines import as_sentence, migration_headline
from designer.resilience.failover.replica_failover import planned_failovers
from designer.resilience.failover.switch_order import PlannedFailover, switch_order


def planned_failover_section(variant: AnalysedDesign, *, briefly: bool = False) -> Section | None:
    """Show the stages of the VM that is down longest; None without VMs. ``briefly`` leaves out how it works."""
    design, switch = variant.design, variant.assessment.site_switch
    if switch is None or not design.vms:
        return None
    title, failovers = heading_in(design, Chapter.MIGRATION), planned_failovers(clusters_of(design))
    if not failovers:
        return Section(title, (Paragraph(switch.reason, name="conclusion"),))
    if briefly and variant.assessment.idle_count:  # the table of requirements has no result for a move
        return None
    vm_id, slowest = max(failovers.items(), key=lambda item: item[1].downtime_us)
    headline = as_sentence(migration_headline(variant))
    if judged_table(variant.assessment).cannot_fail_over:
        return Section(title, (Paragraph(sentences(headline), name="conclusion"),))
    caption = msg("Estimated times for {vm}, the VM that is down longest", vm=design.name_of(vm_id))
    columns = (Column(msg("Step"), share=5), Column(msg("Duration"), Align.RIGHT))
    rows = _rows(design, slowest, switch)
    if briefly:
        cautions = _cautions(design)
        table = Table(caption, columns, rows, sentences(*cautions) if cautions else "", name="timing")
        return Section(title, (Paragraph(sentences(headline), name="conclusion"), table), whole=True)

    conclusion = sentences(headline, switch_order(clusters_of(design)).principle)
    limits = sentences(
        msg("A running VM can move only within its cluster.") if real_clusters(design) else None,
        *_cautions(design),
        writer_of(design).failback,
    )
    paragraphs = (Paragraph(conclusion, name="conclusion"), Paragraph(limits, name="limits"))
    return Section(title, (*paragraphs, Table(caption, columns, rows, name="timing")), whole=True)


def _rows(design: Design, failover: PlannedFailover, switch: SiteSwitch) -> tuple[Row, ...]:
    """List the stages of one VM that take any time, their sum, and the time for all VMs."""
    clusters = clusters_of(design)
    order = switch_order(clusters)
    last = msg("Clients find the new address")
    if clusters.moves_subnet:
        last = msg("The other VMs follow, and the subnet is moved")
    stages = (
        (msg("The guest shuts down"), failover.shutdown_us),
        (order.sending, failover.last_changes_us),
        (msg("The replica takes over, and replication is reversed"), failover.reversal_us),
        (msg("The guest boots at the other site"), failover.boot_us),
        (last, failover.readdress_us),
    )
    downtime = Cell(duration_text(failover.downtime_us), strong=True)
    return (
        *((stage, duration_text(time_us)) for stage, time_us in stages if time_us),
        highlighted(Cell(msg("Downtime of this VM"), strong=True), downtime),
        (order.whole_switch, duration_text(microseconds(switch.total_s))),
    )


def _cautions(design: Design) -> list[Message]:
    """Name the VMs for which the table does not hold."""
    cautions = []
    if clusters_of(design).settings.changes_addresses:
        cautions.append(
            msg(
                "We assume that static DNS records and firewall rules are updated only after the last VM has moved. "
                "Until then, clients cannot reach a VM that needs such a record or rule."
            )
        )
    if backup_names(design, design.vms):
        cautions.append(msg("VMs that have only a backup and no replica are not moved."))
    return cautions
