"""The summary's two tables: what a lost site does to each tier, and what can still go wrong."""

from collections.abc import Iterator

from designer.assessment.assess import Assessment
from designer.assessment.effect import WorstCase
from designer.assessment.failure_lines import TierLine, failure_lines
from designer.assessment.main_failures import worst_site_loss
from designer.assessment.recovery import Recovery
from designer.assessment.recovery_texts import loss_cell, means_cell
from designer.base.texts import Message, msg
from designer.infrastructure.storage.racks import SiteText
from designer.model.design import Design
from designer.model.tiers import tier_groups
from designer.report.content import Align, Cell, Column, Row, Table, Text
from designer.report.sections.recovery_cells import judged_loss, judged_outage, worse_outage_text
from designer.report.sections.story.risks import OfferedRisk

_RESULTS = (
    Column(msg("Recovery"), share=2),
    Column(msg("Downtime"), share=1.5),
    Column(msg("Data lost"), share=1.5),
)
RISK_COLUMNS = (Column(msg("Event"), share=4), *_RESULTS)


def risk_cells(risk: OfferedRisk) -> tuple[Cell, ...]:
    """Return a cell for each of the ``RISK_COLUMNS``; none for a risk that is described in words."""
    if risk.recovery is None:
        return ()
    return Cell(risk.title, strong=True), *_plain_cells(risk.recovery)


def tiers_table(chosen: Assessment) -> Table | None:
    """Return the table of what a lost site does to each tier; None if it would have fewer than two rows."""
    worst, design = None if chosen.idle_count else worst_site_loss(chosen), chosen.design
    if worst is None:
        return None
    groups = list(_vm_groups(design, worst))
    if len(groups) < 2:
        return None
    rows: list[Row] = []
    for title, count, line in groups:
        cells = _plain_cells(line.recovery) if line.is_left_out else _judged_cells(design, line)
        rows.append((Cell(title, strong=True, capital=True), str(count), *cells))
    first = msg("Tier") if tier_groups(design) else msg("Group")
    columns = (Column(first, share=3), Column(msg("VMs"), Align.RIGHT, share=0.3), *_RESULTS)
    return Table("", columns, tuple(rows), name="tiers", has_marks=True)


def tiers_title(design: Design) -> Message:
    return SiteText(msg("If a site is lost"), msg("If a rack is lost")).in_document(design)


def _vm_groups(design: Design, worst: WorstCase) -> Iterator[tuple[Text, int, TierLine]]:
    """Yield the title, the number of VMs and the result of each row of the tiers' table.

    A tier's VMs without a replica get a row of their own. Together the rows cover all VMs.
    """
    groups = [(group.title, len(group.vms), worst.of_tiers((group.name,))) for group in tier_groups(design)]
    for title, count, group_worst in groups or [(msg("protected VMs"), len(design.vms), worst)]:
        lines = failure_lines(design, group_worst)
        left_out = lines[-1]
        if len(lines) == 1 or left_out.effect.planned_off_count:
            yield title, count, left_out
            continue
        unreplicated_count = len(left_out.effect.left_out)
        if count > unreplicated_count:
            yield title, count - unreplicated_count, lines[0]
        no_replica = msg("without a replica")
        yield (
            (msg("{value} ({origin})", value=title, origin=no_replica) if groups else no_replica),
            unreplicated_count,
            left_out,
        )


def _plain_cells(recovery: Recovery) -> tuple[Cell, Cell, Cell]:
    return Cell(means_cell(recovery)), Cell(worse_outage_text(recovery)), Cell(loss_cell(recovery))


def _judged_cells(design: Design, line: TierLine) -> tuple[Cell, Cell, Cell]:
    """Return the cells of recovery, downtime and data lost, with the last two checked against the targets."""
    return (
        Cell(means_cell(line.recovery)),
        judged_outage(design, line, worse_outage_text(line.recovery)),
        judged_loss(design, line),
    )
