"""The row for routine maintenance: where the VMs go while a server is patched, and what is lacking meanwhile."""

from designer.assessment.assess import Assessment
from designer.assessment.effects import FailureKind
from designer.assessment.outcome_words import stop_text
from designer.assessment.patching import ServerPatching, patching_result, worst_patching
from designer.assessment.requirement_table.row import NO_TARGET, NOT_ASSESSED, RequirementRow, RowId
from designer.assessment.stopped_replication import lone_replicators
from designer.base.texts import Message, msg, msg_n, with_commas
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.design import Design
from designer.planning.extent import node_counts

PATCHING = msg("A server is patched")
_STAY = SiteText(msg("VMs stay at their site"), msg("VMs stay in their rack"))
_MOVE = SiteText(msg("VMs move to the other site"), msg("VMs move to the other rack"))


def patching_row(variant: Assessment) -> RequirementRow:
    """Describe the maintenance of the server that the VMs miss most. No target covers it."""
    design = variant.design
    node_failures = variant.singles.of(FailureKind.NODE)
    if not design.vms or variant.idle_count or not node_failures:
        return RequirementRow(RowId.PATCHING, PATCHING, NO_TARGET, NOT_ASSESSED)

    patching = worst_patching(design, node_failures)
    replicators = lone_replicators(design, node_failures)
    if patching.loses_quorum or patching.stopped:
        result, detail = _stop_texts(design, patching)
    else:
        result = worded_for(_MOVE if patching.changes_site else _STAY, design)
        detail = _meanwhile(design, patching, replicators)

    kind = "unprotected" if replicators else ""
    if node_counts(design) == (1, 1):
        kind = "single"
    shown_by = patching_result(design, patching)
    return RequirementRow(RowId.PATCHING, PATCHING, NO_TARGET, result, detail=detail, kind=kind, shown_by=shown_by)


def _stop_texts(design: Design, patching: ServerPatching) -> tuple[Message, Message]:
    """Say which VMs stop, and why."""
    node = patching.node.name
    if patching.loses_quorum:
        return stop_text(design, len(design.vms)), msg("the cluster has no quorum without {node}", node=node)
    count = len(patching.stopped)
    result = msg_n("{n} VM must be shut down", "{n} VMs must be shut down", count)
    return result, msg_n("it cannot move away from {node}", "they cannot move away from {node}", count, node=node)


def _meanwhile(design: Design, patching: ServerPatching, replicators: tuple[str, ...]) -> Message:
    """Say what protects the VMs while the server is down, or what does not."""
    no_spare = msg("no spare server") if patching.remaining_count == 1 else None
    if len(replicators) == len(design.nodes):
        return with_commas(no_spare, msg("replication stops"))
    if replicators:
        names = msg_n(
            "replication stops while {nodes} is down",
            "replication stops while one of the servers {nodes} is down",
            len(replicators),
            nodes=replicators,
        )
        return with_commas(no_spare, names)
    if no_spare:
        return msg("no spare server during patching")
    return msg("a spare server remains")
