"""Background jobs that generate the document as bytes or as a file."""

from collections.abc import Sequence
from functools import cache, partial
from pathlib import Path

from msgspec import Struct

from designer.app.runtime.worker import report_progress, run_uninterrupted
from designer.assets.translations import translator
from designer.base.texts import Language, Message, sentences
from designer.model.project import Project
from designer.persistence.clock import local_date
from designer.report.chapter import Chapter
from designer.report.described_variant import DescribedVariant
from designer.report.office.template_files import read_office_template
from designer.report.profile import Profile
lazy from designer.assessment.assess import Assessment
lazy from designer.comparison.recommend import architects_choice
lazy from designer.importing.collector_file import CollectedCluster
lazy from designer.report.document import DocumentKind, report
lazy from designer.report.handover.deliverable_file import write_deliverable
lazy from designer.report.preview import Previewer
lazy from designer.report.sections.story.risks import OfferedRisk
lazy from designer.report.subject import find_subject
lazy from designer.report.typesetting.regions import PassageRegion
lazy from designer.report.wording.states import PassageState


class DocumentOrder(Struct, frozen=True):
    """The document to generate; ``design_id=None`` means all variants, and ``without`` lists excluded chapters.

    ``collected`` is the collector's output that an as-built document is compared with.
    While no variant has the star, the document describes the ``described`` one and recommends none.
    """

    profile: Profile = Profile.HLD
    language: Language = "en"
    design_id: str | None = None
    without: frozenset[Chapter] = frozenset()
    collected: CollectedCluster | None = None
    described: DescribedVariant | None = None


class ReadyDocument(Struct, frozen=True):
    """The current document settings, with the PDF's bytes if they are up to date."""

    order: DocumentOrder
    data: bytes = b""


class Generated(Struct, frozen=True):
    """A document's bytes, and its warnings: a summary without a reason, and characters that could not be printed.

    Only a preview has the rest. ``passages`` are the document's in reading order, and then the slides'.
    ``leading_keys`` are those of the ``offered_risks`` that the summary shows.
    """

    data: bytes
    warnings: tuple[Message, ...] = ()
    passages: tuple[PassageState, ...] = ()
    regions: tuple[PassageRegion, ...] = ()
    offered_risks: tuple[OfferedRisk, ...] = ()
    leading_keys: tuple[str, ...] = ()


class Written(Struct, frozen=True):
    """An exported file, with the note on what was kept of its predecessor and the document's warnings."""

    path: Path
    warnings: tuple[Message, ...] = ()


def generate(
    project: Project, order: DocumentOrder, kind: DocumentKind = "pdf", word_template: Path | None = None
) -> Generated:
    """Generate the document and report progress."""
    styles = None
    if word_template is not None and not project.document.template.word_styles:
        styles = read_office_template(word_template)
    warnings: list[Message] = []
    data = report(
        project,
        profile=order.profile,
        translator=translator(order.language),
        design_id=order.design_id,
        described=order.described,
        without=order.without,
        reproducible=bool(project.document.date),
        progress=report_progress,
        kind=kind,
        word_template=styles,
        warn=warnings.append,
        collected=order.collected,
    )
    return Generated(data, tuple(warnings))


def generate_preview(project: Project, order: DocumentOrder, known: Sequence[Assessment] = ()) -> Generated:
    """Generate the PDF with its passages, reusing Compare's ``known`` assessments and the process's last analysis."""
    preview = _previewer().preview(
        project,
        profile=order.profile,
        language=order.language,
        design_id=order.design_id,
        described=order.described,
        without=order.without,
        collected=order.collected,
        progress=report_progress,
        known=known,
    )
    return Generated(
        preview.data, preview.warnings, preview.passages, preview.regions, preview.offered_risks, preview.leading_keys
    )


def previewed_assessments(project: Project) -> list[Assessment]:
    """Return the assessments of this process's last preview, with the conclusions that hold for the project."""
    return _previewer().assessments_for(project)


def generate_pdf(project: Project, order: DocumentOrder) -> bytes:
    return generate(project, order).data


def write_document(document: Generated, path: Path) -> Written:
    """Write the document to the file. Raises ``ProjectUnwritable``."""
    kept = run_uninterrupted(partial(write_deliverable, document.data, path))
    return Written(path, kept + document.warnings)


def generate_file(
    project: Project,
    order: DocumentOrder,
    path: Path,
    kind: DocumentKind = "pdf",
    *,
    word_template: Path | None = None,
) -> Written:
    """Generate the document and write it to the file."""
    return write_document(generate(project, order, kind, word_template), path)


def suggest_reason(project: Project) -> Message | None:
    """Return what Compare says in favour of the starred variant; None if the variants cannot be ranked."""
    ranking = find_subject(project, with_comparison=True, today=local_date()).comparison
    if ranking is None or ranking.recommendation is None:
        return None
    choice = architects_choice(project, ranking)
    if choice is None:
        return ranking.recommendation.deciding
    return sentences(*choice.better) if choice.better else choice.paragraph


@cache
def _previewer() -> Previewer:
    return Previewer()
