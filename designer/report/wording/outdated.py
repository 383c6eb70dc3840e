"""The one rule that finds outdated figures in the architect's texts (docs/own-wording.md).

A text is to check once the client's facts or the documented variant's bill have changed since it was written or
confirmed, if it stands in the summary or the slides, or holds a digit or the name of a variant, a tier or a product.
Nothing here tries to understand the text.

The project keeps each such text's ``basis``. Finding that takes the variant's bill, which is too slow for
typing, so a new text has no basis at first and counts as current. It gets one just before the next edit that could
outdate it.
"""

from designer.analysis.design_cache import is_equal_but_for
from designer.base.texts import Message, msg
from designer.editing.support.text_bases import can_become_outdated
from designer.editing.undo.command import BaseCommand, refusal
from designer.model.project import Project
from designer.report.wording.basis import basis_of
from designer.report.wording.typed_texts import TypedText, typed_texts, with_text_replaced
lazy from designer.report.subject import documented_design

_NOT_IN_BASIS = frozenset(
    {"title", "document", "registers", "scenarios", "kept_baselines", "recommendation_reason"}
    | {"label", "typed_label", "description", "layout", "notes", "arrows"}
)
"""The fields of a project, and of a design, whose change cannot outdate a text."""


def outdated_texts(project: Project, design_id: str) -> list[TypedText]:
    """Return the typed texts in this variant's document whose basis has changed.

    Reworded passages are not among them; ``states`` decides whether those are outdated.
    """
    stored = project.document.basis_by_key
    if not stored:
        return []
    basis = basis_of(project, design_id)
    outdated = []
    for text in typed_texts(project):
        is_printed = not text.design_ids or design_id in text.design_ids
        if text.passage is None and is_printed and stored.get(text.key, basis) != basis:
            outdated.append(text)
    return outdated


def can_outdate_texts(before: Project, after: Project) -> bool:
    """Whether the edit can have changed a fact, a bill or which variant is documented."""
    if not is_equal_but_for((before,), (after,), _NOT_IN_BASIS | {"designs"}):
        return True
    return not is_equal_but_for(before.designs, after.designs, _NOT_IN_BASIS)


def texts_without_basis(project: Project) -> list[TypedText]:
    """Return the typed texts that could become outdated, and have no stored basis yet."""
    stored = project.document.basis_by_key
    new = (text for text in typed_texts(project) if text.key not in stored)
    return [text for text in new if can_become_outdated(text.name, text.text, project)]


def missing_bases(project: Project, documented_id: str | None = None) -> dict[str, str]:
    """Return the project's present basis for each text that lacks one, by the text's key.

    The variants are ranked, unless the architect has chosen one or the caller knows the ``documented_id``.
    """
    new = texts_without_basis(project)
    if not new or not project.designs:
        return {}
    basis = basis_of(project, documented_id or documented_design_id(project))
    return {text.key: basis for text in new}


def documented_design_id(project: Project) -> str:
    if project.recommended is not None or len(project.designs) == 1:
        return project.recommended or project.designs[0].id

    return documented_design(project).id


def with_bases(project: Project, bases: dict[str, str]) -> Project:
    """Store ``bases``, by text key, for the texts that have none yet, and drop the bases of deleted texts."""
    if not bases:
        return project
    known = bases | project.document.basis_by_key
    kept = {text.key: known[text.key] for text in typed_texts(project) if text.key in known}
    return project.evolve(document=project.document.evolve(text_bases=()).with_bases(kept))


class ConfirmTexts(BaseCommand, frozen=True):
    """The command by which the architect confirms that texts are true of the variant ``design_id``.

    ``texts`` pairs each text with its wording as the architect has left or corrected it.
    """

    design_id: str
    texts: tuple[tuple[TypedText, str], ...]

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Confirm texts")

    def apply(self, project: Project) -> Project:
        earlier_keys = {text.key for text in typed_texts(project)}
        for typed, new_text in self.texts:
            project = _with_correction(project, typed, new_text.strip())

        basis = basis_of(project, self.design_id)
        confirmed = {typed.key for typed, _ in self.texts}
        details = project.document
        with_basis = details.basis_by_key.keys()
        for text in typed_texts(project):
            is_checked = text.key in confirmed or text.key not in earlier_keys
            needs_basis = text.key in with_basis or can_become_outdated(text.name, text.text, project)
            if is_checked and needs_basis:
                details = details.with_bases({text.key: basis})
        return project.evolve(document=details.with_used_images())


def _with_correction(project: Project, typed: TypedText, new_text: str) -> Project:
    if new_text == typed.text.strip():
        return project
    try:
        return with_text_replaced(project, typed, new_text)
    except ValueError as error:
        problem = msg("{place}: the text is too long.", place=typed.title)
        if not new_text:
            problem = msg("{place}: the text cannot be empty.", place=typed.title)
        raise refusal("value-refused", problem) from error
