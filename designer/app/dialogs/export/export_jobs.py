"""The export dialog's background jobs."""

from collections.abc import Collection, Iterator
from copy import replace
from pathlib import Path

from msgspec import Struct

from designer.app.modes.document.document_job import DocumentOrder, previewed_assessments
from designer.app.modes.document.passage_places import with_passage_places
from designer.app.runtime.worker import report_progress
from designer.assets.translations import translator
from designer.base.processes import shared_work
from designer.base.texts import Message, msg, msg_n
from designer.editing.requirements.out_of_date import quoted_labels
from designer.model.project import Project
from designer.report.handover.checklist import ChecklistItem, CheckPlace, checklist, open_point_items
from designer.report.handover.order import Handover, HandoverOrder
from designer.report.office.template_files import read_office_template
from designer.report.subject import DocumentSubject, find_subject
from designer.report.versions.change_lines import change_lines
from designer.report.versions.history import current_version
from designer.report.versions.issued_content import ContentOptions
from designer.report.wording.basis import design_facts
from designer.report.wording.outdated import outdated_texts
from designer.report.wording.states import CheckReason, PassageState
from designer.report.wording.typed_texts import TypedText, typed_texts
lazy from designer.report.document import DocumentWriter
lazy from designer.report.handover.export import export_file, export_handover, handed_over_passages
lazy from designer.report.handover.issued_files import issued_files


class ExportReview(Struct, frozen=True):
    """What the dialog shows before an export. ``issued_as`` is empty for a draft.

    ``to_check`` counts all texts that are, and ``outdated`` are those of them that were written for other ``facts``.
    ``design_id`` is the exported variant. It ``is_other_variant`` if it is exported alone and lacks the star; nothing
    about it is then stored in the project.
    """

    design_id: str
    is_other_variant: bool
    open_points: tuple[ChecklistItem, ...]
    checklist: tuple[ChecklistItem, ...]
    changes: tuple[Message, ...]
    issued_as: str
    to_check: int
    outdated: tuple[TypedText, ...]
    facts: str


def review_export(
    project: Project, order: DocumentOrder, today: str, left_out_ids: Collection[str] = ()
) -> ExportReview:
    """``left_out_ids`` are the variants that are unticked in Compare."""
    # Own wording is checked against the generated text, part of which comes from the comparison.
    compares = bool(project.document.passages) and order.design_id is None and len(project.designs) > 1
    known = previewed_assessments(project)
    subject = find_subject(
        project, order.design_id or order.described, with_comparison=compares, known=known, today=today
    )
    is_other_variant = len(project.designs) > 1 and order.design_id not in {None, project.recommended}
    issued = current_version(subject, ContentOptions(order.language, order.without))
    passages = _own_passages(subject, order)
    outdated = (*_outdated_passages(project, passages), *outdated_texts(project, subject.design.id))
    changed = [state for state in passages if state.check_reason not in {None, CheckReason.FACTS_CHANGED}]
    items = list(checklist(subject, passages))
    left_out = [variant.design for variant in subject.variants if variant.design.id in left_out_ids]
    if left_out and len(subject.variants) > 1:
        text = msg(
            "The documents also compare what you left out in Compare: {variants}.", variants=quoted_labels(left_out)
        )
        items.insert(0, ChecklistItem(text, CheckPlace.COMPARE))
    if outdated and not is_other_variant:
        # One item leads to the list in which they are all confirmed.
        items = [item for item in items if item.place is not CheckPlace.TEXTS]
        text = msg_n(
            "{n} of your texts may have outdated figures or names, because the requirements or the bill of materials "
            "changed.",
            "{n} of your texts may have outdated figures or names, because the requirements or the bill of materials "
            "changed.",
            len(outdated),
        )
        items.insert(0, ChecklistItem(text, CheckPlace.TEXTS))
    return ExportReview(
        subject.design.id,
        is_other_variant,
        open_point_items(subject),
        _each_once(tuple(items), project),
        change_lines(subject),
        issued_as=issued.name if issued else "",
        to_check=len(changed) + len(outdated),
        outdated=outdated,
        facts=design_facts(project, subject.assessment, translator(order.language)).text if outdated else "",
    )


def holds_issued_version(folder: Path) -> bool:
    """Whether an export would move the folder's files into a subfolder instead of replacing them."""
    try:
        return issued_files(folder) is not None
    except OSError:
        return False


def write_export(project: Project, order: HandoverOrder, word_template: str) -> Handover:
    """``word_template`` is the path in the preferences, for a project without Word styles."""
    has_word = any("docx" in formats for formats in order.ticks.values())
    if word_template and has_word and not project.document.template.word_styles:
        order = replace(order, word_template=read_office_template(Path(word_template)))
    with shared_work() as map_jobs:
        return export_handover(project, order, report_progress, map_jobs=map_jobs)


def write_file(project: Project, order: HandoverOrder, path: Path) -> Handover:
    return export_file(project, order, path, report_progress)


def _outdated_passages(project: Project, passages: list[PassageState]) -> Iterator[TypedText]:
    flagged = {(state.name, state.language) for state in passages if state.check_reason is CheckReason.FACTS_CHANGED}
    for text in typed_texts(project):
        if text.passage is not None and (text.name, text.passage.language) in flagged:
            yield text


def _each_once(items: tuple[ChecklistItem, ...], project: Project) -> tuple[ChecklistItem, ...]:
    """Word the items for the window. Of those that say the same, such as of two equal links, the first stays."""
    listed: dict[str, ChecklistItem] = {}
    for item in items:
        listed.setdefault(str(item.text), replace(item, text=with_passage_places(item.text, project)))
    return tuple(listed.values())


def _own_passages(subject: DocumentSubject, order: DocumentOrder) -> list[PassageState]:
    if not subject.project.document.passages:
        return []

    return handed_over_passages(DocumentWriter(subject, translator(order.language), without=order.without))
