"""Export a runbook as a PowerShell script or a Markdown checklist."""

from designer.base.texts import Translator
from designer.model.design import Design
from designer.runbook.assemble import assemble
from designer.runbook.dialect import Dialect
from designer.runbook.steps import Runbook
from designer.runbook.writers.markdown import markdown
from designer.runbook.writers.script import script

RUNBOOK_KINDS = ("ps1", "md")
"""File extensions, without the dot."""

_BOM = "\ufeff"
"""Without a byte order mark, Windows PowerShell 5 reads a script in the system code page."""


def runbook(
    design: Design,
    kind: str,
    translator: Translator,
    *,
    dialect: Dialect | None = None,
    on: str = "",
    today: Design | None = None,
) -> bytes:
    """Return the reproducible runbook file of this kind. Raises :class:`ReportFailed`."""
    return runbook_file(assemble(design, dialect, on=on, today=today), kind, translator)


def runbook_file(assembled: Runbook, kind: str, translator: Translator) -> bytes:
    if kind == "ps1":
        return (_BOM + script(assembled, translator)).encode()
    return markdown(assembled, translator).encode()
