"""The runbook's procedures and their expected times, from verdicts and migration estimates, without a simulation."""

from collections.abc import Iterator

from designer.base.texts import msg
from designer.model.design import Design
from designer.runbook.by_architecture.choice import procedures_of
from designer.runbook.by_architecture.procedures import ProcedureOutline
from designer.runbook.dialect import dialect_of


def outline(design: Design) -> Iterator[ProcedureOutline]:
    """Yield the procedures that apply to the design, in the order of the runbook."""
    yield ProcedureOutline(msg("Build and validate"), msg("Once, at installation."))
    yield from procedures_of(design, dialect_of(design)).outline()
