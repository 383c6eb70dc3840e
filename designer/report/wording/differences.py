"""Distinguish an edit of the architect's words from one that needs the designs analysed again."""

from designer.model.project import Project
from designer.model.project_data.register import DocumentDetails


def differs_only_in_wording(before: Project, after: Project) -> bool:
    """Whether nothing has changed but passages, chapter texts, the summary's fields and the choice of its risks."""
    return before.evolve(document=_without_wording(before.document)) == after.evolve(
        document=_without_wording(after.document)
    )


def differs_only_in_passages(before: DocumentDetails, after: DocumentDetails) -> bool:
    return _without_passages(before) == _without_passages(after)


def _without_wording(details: DocumentDetails) -> DocumentDetails:
    with_usual_risks = details.evolve(leading_risks=None, declined_risks=())
    return _without_passages(with_usual_risks).evolve(chapters=(), summary="", decision_asked="")


def _without_passages(details: DocumentDetails) -> DocumentDetails:
    return details.evolve(passages=(), images=(), text_bases=())
