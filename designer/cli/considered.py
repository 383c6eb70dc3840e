"""Print what Propose variants also considered."""

from designer.base.texts import msg
from designer.cli.console import Console
from designer.comparison.proposal.considered import current_options
from designer.comparison.proposal.considered_texts import (
    CONSIDERED_HEADINGS,
    CONSIDERED_TITLE,
    DRAWBACKS_TITLE,
    considered_rows,
    storage_drawbacks,
)
from designer.model.defaults.names import default_names_in
from designer.model.project import Project


def print_considered(project: Project, console: Console) -> None:
    rows = considered_rows(project, default_names_in(console.translator))
    if not rows:
        return
    console.section(msg("{title}:", title=CONSIDERED_TITLE))
    console.table(CONSIDERED_HEADINGS, rows)
    if drawbacks := storage_drawbacks(project):
        console.section(msg("{title}:", title=DRAWBACKS_TITLE))
        for drawback in drawbacks:
            console.item(drawback)
    console.line("")


def considered_document(project: Project) -> list[dict[str, object]]:
    return [option.model_dump(mode="json", exclude={"fingerprint"}) for option in current_options(project)]
