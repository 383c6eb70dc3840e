"""Why this storage, and the options that did not become variants."""

from collections.abc import Iterator

from designer.base.texts import msg
from designer.comparison.proposal.considered_texts import (
    CONSIDERED_HEADINGS,
    CONSIDERED_TITLE,
    considered_rows,
)
from designer.model.defaults.names import default_names_in
from designer.report.content import Block, Column, Paragraph, Table
from designer.report.evidence import Evidence
from designer.report.sections.story.storage_reason import storage_reason


def storage_alternatives(evidence: Evidence) -> Iterator[Block]:
    reason = storage_reason(evidence)
    if reason is None:
        return
    yield Paragraph(reason, label=msg("Why this storage."), name="why-storage")
    if rows := considered_rows(evidence.project, default_names_in(evidence.translator)):
        yield Table(CONSIDERED_TITLE, tuple(map(Column, CONSIDERED_HEADINGS)), tuple(rows), name="storage-considered")
