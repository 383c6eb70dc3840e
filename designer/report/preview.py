"""Typeset one document again and again while the architect rewords it, without analysing anything twice.

A ``Previewer`` keeps the writer of its last document. If only wording has changed since, the next writer takes over
the ranking, the evidence and the generated chapters, so that only the architect's texts are applied and the pages set.
After any other edit the chapters are written again, from the assessments that still hold: Compare's, or else the last
document's. Either way the bytes are those that ``report`` gives, so a preview can be exported.
"""

from collections.abc import Sequence
from copy import replace
from typing import TYPE_CHECKING

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.assets.translations import translator
from designer.base.texts import Language, Message
from designer.costs.total import comparable_prices
from designer.model.project import Project
from designer.report.assemble import READ_OWN_TEXTS, prints_comparison
from designer.report.chapter import Chapter
from designer.report.described_variant import DescribedVariant
from designer.report.document import (
    SHARE_OF_SUBJECT,
    DocumentWriter,
    Progress,
    printed_today,
    scaled_progress,
    subject_warnings,
)
from designer.report.issued import unedited_version
from designer.report.outline import printed_chapters
from designer.report.profile import Profile
from designer.report.sections.story.risks import OfferedRisk, leading_risks, offered_risks
from designer.report.subject import find_subject
from designer.report.typesetting.regions import PassageRegion
from designer.report.wording.differences import differs_only_in_passages, differs_only_in_wording
from designer.report.wording.states import PassageState

if TYPE_CHECKING:
    from designer.importing.collector_file import CollectedCluster


class Preview(Struct, frozen=True):
    """A PDF with what the window needs to reword it. Only the high-level design has slides' passages and risks."""

    data: bytes
    warnings: tuple[Message, ...]
    passages: tuple[PassageState, ...]
    regions: tuple[PassageRegion, ...]
    offered_risks: tuple[OfferedRisk, ...] = ()
    leading_keys: tuple[str, ...] = ()


class _Options(Struct, frozen=True):
    """All that decides the document besides the project's content."""

    profile: Profile
    language: Language
    design_id: str | None
    described: DescribedVariant | None
    without: frozenset[Chapter]
    collected: CollectedCluster | None
    chapters: tuple[str, ...]
    today: str


class _Finished(Struct, frozen=True):
    project: Project
    options: _Options
    writer: DocumentWriter


class Previewer:
    def __init__(self) -> None:
        self._last: _Finished | None = None

    def preview(  # noqa: PLR0913 - the document's options
        self,
        project: Project,
        *,
        profile: Profile = Profile.HLD,
        language: Language = "en",
        design_id: str | None = None,
        described: DescribedVariant | None = None,
        without: frozenset[Chapter] = frozenset(),
        collected: CollectedCluster | None = None,
        progress: Progress | None = None,
        known: Sequence[Assessment] = (),
    ) -> Preview:
        """Lay out the document, and return its preview.

        The options are those of ``report``, and ``known`` is that of ``find_subject``. The PDF is reproducible if the
        project has a date.
        """
        chapters = tuple(printed_chapters(project.document, profile, without, ()))
        today = printed_today(reproducible=bool(project.document.date))
        options = _Options(profile, language, design_id, described, without, collected, chapters, today)
        last = self._last
        if last is not None and last.options == options and _is_only_reworded(last.project, project):
            writer = _reworded_writer(last.writer, project)
        else:
            known = (*known, *self.assessments_for(project))
            writer = _fresh_writer(project, options, known, scaled_progress(progress, 0.0, SHARE_OF_SUBJECT))
        preview = _written(writer, project, profile, scaled_progress(progress, SHARE_OF_SUBJECT, 1.0))
        # A job can be cancelled anywhere above. It then leaves the last finished document in place.
        self._last = _Finished(project, options, writer)
        return preview

    def assessments_for(self, project: Project) -> list[Assessment]:
        """Return the last document's assessments for the project's designs, with the conclusions that still hold."""
        if self._last is None:
            return []
        designs = {design.id: design for design in project.designs}
        variants = [variant for variant in self._last.writer.subject.variants if variant.design.id in designs]
        prices = comparable_prices(project)
        return [variant.carried_over(designs[variant.design.id], prices) for variant in variants]


def _is_only_reworded(before: Project, after: Project) -> bool:
    """Whether the projects differ only in wording, and so share their analysis.

    The first edit also turns an issued version into a draft, which has another date and lists other changes.
    """
    return differs_only_in_wording(before, after) and unedited_version(before) == unedited_version(after)


def _fresh_writer(
    project: Project, options: _Options, known: Sequence[Assessment], progress: Progress
) -> DocumentWriter:
    compares = options.design_id is None and prints_comparison(project, options.profile, options.chapters)
    subject = find_subject(
        project,
        options.design_id or options.described,
        progress,
        with_comparison=compares,
        known=known,
        today=options.today,
    )
    return DocumentWriter(
        subject,
        translator(options.language),
        reproducible=bool(project.document.date),
        without=options.without,
        collected=options.collected,
        only_file=(options.profile, "pdf"),
    )


def _reworded_writer(last: DocumentWriter, project: Project) -> DocumentWriter:
    writer = replace(last, subject=replace(last.subject, project=project))

    # A ruler remembers the characters that it could not print, and the edit may have removed them.
    if last.ruler.warnings():
        return writer

    writer.ruler = last.ruler
    writer.evidence = replace(last.evidence, project=writer.subject.project)
    has_same_texts = differs_only_in_passages(last.subject.project.document, writer.subject.project.document)
    outdated = frozenset[Chapter]() if has_same_texts else READ_OWN_TEXTS
    for document, chapters in last.generated.items():
        writer.generated[document] = {chapter: chapters[chapter] for chapter in chapters.keys() - outdated}
    return writer


def _written(writer: DocumentWriter, project: Project, profile: Profile, progress: Progress) -> Preview:
    subject = writer.subject
    pages = writer.pages(profile, progress)
    has_summary = Chapter.SUMMARY in printed_chapters(project.document, profile, writer.without)
    warnings = (
        *subject_warnings(replace(subject, project=project), has_summary=has_summary),
        *writer.check_warnings(profile, with_slides=False),
        *writer.warnings(),
    )
    passages = writer.passages(profile)
    if profile is not Profile.HLD:
        return Preview(pages.data, warnings, passages, pages.regions)
    # The slides compare the variants, which takes too long if the document itself does not.
    if len(subject.variants) == 1 or subject.comparison is not None:
        passages += writer.slide_passages()
    offered = tuple(offered_risks(project, subject.assessment))
    leading_keys = tuple(risk.key for risk in leading_risks(project, subject.assessment))
    return Preview(pages.data, warnings, passages, pages.regions, offered, leading_keys)
