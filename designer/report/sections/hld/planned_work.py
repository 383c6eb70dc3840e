"""How the servers are patched, and the other results that have no target and no place in the table of failures."""

from collections.abc import Iterator

from designer.assessment.assess import Assessment
from designer.assessment.effects import FailureKind
from designer.assessment.patching import worst_patching
from designer.assessment.requirement_table.row import NOT_ASSESSED, RowId
from designer.assessment.requirement_table.table import RequirementTable
from designer.base.texts import Message, msg, sentence_of, sentences, with_full_stop
from designer.report.content import Paragraph

_TOLD_ELSEWHERE = frozenset(
    {RowId.SERVER, RowId.COMPONENT, RowId.SITE, RowId.THEN_SERVER, RowId.RANSOMWARE, RowId.SITE_SWITCH, RowId.PATCHING}
)
"""The rows that the table of failures, the chapter on live migration and the paragraph on patching have."""


def planned_work(variant: Assessment, table: RequirementTable) -> Iterator[Paragraph]:
    if patching := _patching_text(variant, table):
        yield Paragraph(patching, label=msg("Patching."), name="patching")
    for row in table.rows:
        if row.is_plain_result and row.id not in _TOLD_ELSEWHERE and not row.is_finding:
            yield Paragraph(sentence_of(row.whole_result), label=with_full_stop(row.title), name=f"result-{row.id}")


def _patching_text(variant: Assessment, table: RequirementTable) -> Message | None:
    row = table.overall(RowId.PATCHING)
    if row is None or row.result == NOT_ASSESSED:
        return None
    patching = worst_patching(variant.design, variant.singles.of(FailureKind.NODE))
    explanation = None
    if not patching.stopped and not patching.loses_quorum:
        explanation = msg(
            "The servers are patched one at a time. Before a server is patched, its running VMs move to other "
            "servers. They return after the server has restarted."
        )
    waiting = (
        msg("The storage pool must finish resynchronizing before the next server is patched.")
        if variant.design.pools
        else None
    )
    result = msg("While a server is patched, {result}.", result=row.result)
    detail = None if row.detail is None else sentence_of(row.detail)
    return sentences(explanation, waiting if explanation else None, result, detail)
