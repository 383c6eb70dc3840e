"""The current state chapter: Today, the inventory, and what needs attention when its VMs move to the new hosts."""

from designer.analysis.rules.guests import MOVE_RULES
from designer.analysis.rules.vm_limits import too_large_for_hosts
from designer.base.texts import Message, msg
from designer.model.project_data.estate import HYPER_V
from designer.report.content import Block, Cell, Column, Paragraph, Section, Table
from designer.report.evidence import Evidence
from designer.report.sections.hld.scope import current_state_section, removed_since_issue
from designer.report.sections.hld.today import state_blocks


def current_state_chapter(evidence: Evidence) -> Section | None:
    """A finding is listed even if it is accepted, since its work remains."""
    estate, design = evidence.project.estate, evidence.chosen.design
    inventory = current_state_section(estate, removed_since_issue(evidence))
    blocks: list[Block] = list(inventory.blocks) if inventory else []
    if evidence.today is not None:
        blocks[:0] = state_blocks(evidence, evidence.today)
    if design.is_in_service:
        return Section(msg("Current state"), tuple(blocks)) if blocks else None
    rows: list[tuple[Cell, Message]] = []
    if inventory and estate and estate.source != HYPER_V:
        text = msg(
            "VMs that do not run on Hyper-V today must be converted when they move. A conversion tool has yet to be "
            "chosen."
        )
        rows.append((Cell(msg("Conversion"), strong=True), text))
    for rule in MOVE_RULES:
        rows += [(Cell(rule.title, strong=True), finding.message) for finding in rule.findings(design)]
    for excess in too_large_for_hosts(design):
        rows.append((Cell(msg("VM too large for the hosts"), strong=True), excess.message))
    if rows and not blocks:
        blocks.append(
            Paragraph(msg("Some of the VMs need attention before they move to the new servers."), name="conclusion")
        )
    if rows:
        columns = (Column(msg("Topic")), Column(msg("Finding"), share=3))
        caption = msg("What needs attention before the move")
        blocks.append(Table(caption, columns, tuple(rows), name="before-move", sentence=rows[0][1]))
    return Section(msg("Current state"), tuple(blocks)) if blocks else None
