"""Generate the design document of a project as PDF, Word or Excel, or its slides: analyse, assemble, write."""

from collections.abc import Callable, Collection
from copy import replace
from dataclasses import dataclass
from typing import TYPE_CHECKING, Literal, get_args

from designer.base.texts import Message, Translator
from designer.model.project import Project
from designer.model.project_data.authoring import Paper
from designer.persistence.clock import local_date
from designer.report.assemble import AssembledDocument, GeneratedChapters, assemble_chapters, prints_comparison
from designer.report.chapter import Chapter
from designer.report.described_variant import DescribedVariant
from designer.report.evidence import evidence_for
from designer.report.fonts.ruler import FallbackRuler
from designer.report.issued import other_release_notice
from designer.report.languages import document_translators
from designer.report.office.worksheets import worksheets
from designer.report.outline import printed_chapters
from designer.report.paper import Sheet
from designer.report.profile import Profile
from designer.report.sections.story.advice import ClientAdvice
from designer.report.slides.frame import OWN_FRAME, SlideFrame
from designer.report.stationery.printed import printed_sheets, size_warnings
from designer.report.subject import DocumentSubject, find_subject, missing_reason_notice
from designer.report.terms import date_text
from designer.report.typesetting.pdf import TypesetDocument, typeset
from designer.report.versions.history import current_version, printed_details
from designer.report.versions.issued_content import ContentOptions, other_content_notice
from designer.report.word_only_pages import missing_pages_notice
from designer.report.wording.names import profile_of
from designer.report.wording.notices import check_text, outdated_text
from designer.report.wording.outdated import outdated_texts
from designer.report.wording.states import PassageState
lazy from designer.report.office.powerpoint.firm_file import firm_master
lazy from designer.report.office.powerpoint.writer import powerpoint
lazy from designer.report.office.word.writer import template_sheet, word
lazy from designer.report.office.workbook import workbook
lazy from designer.report.slides.compose import build_deck, overfull_warnings
lazy from designer.report.slides.deck import Deck
lazy from designer.report.slides.wording import SlideWording
lazy from designer.runbook.steps import Runbook

if TYPE_CHECKING:  # the dataclass would load a lazy import
    from designer.importing.collector_file import CollectedCluster

Progress = Callable[[float], None]
DocumentKind = Literal["pdf", "docx", "xlsx"]
DOCUMENT_KINDS: tuple[DocumentKind, ...] = get_args(DocumentKind)
ReportKind = Literal[DocumentKind, "pptx"]
REPORT_KINDS: tuple[ReportKind, ...] = get_args(ReportKind)
SHARE_OF_SUBJECT = 0.25
_ASSEMBLED = 0.75
_SLIDES_COMPOSED = 0.15


def report(  # noqa: PLR0913 - the document's options
    project: Project,
    *,
    profile: Profile = Profile.HLD,
    translator: Translator,
    design_id: str | None = None,
    without: Collection[Chapter] = (),
    also: Collection[Chapter] = (),
    reproducible: bool = False,
    progress: Progress | None = None,
    kind: ReportKind = "pdf",
    paper: Paper | None = None,
    word_template: bytes | None = None,
    warn: Callable[[Message], None] | None = None,
    collected: "CollectedCluster | None" = None,  # noqa: UP037 - so that help() can read the signature
    slide_master: bytes | None = None,
    described: DescribedVariant | None = None,
) -> bytes:
    """Return the document for all designs, or only for ``design_id``. ``also`` adds chapters, ``without`` omits them.

    ``reproducible`` gives identical bytes for the same project, language and program version; the only date used is
    then the one entered in the project. ``progress`` receives values from 0 to 1. Raises ``ReportFailed`` for a project
    without designs and ``UnknownElement`` for an unknown design.

    ``paper`` overrides the template's page size. ``word_template`` is a .docx or .dotx file whose styles a Word
    document takes. ``warn`` is called for a summary without a reason, outdated texts, passages to check, and
    unprintable characters.
    ``collected`` is the installed cluster, which the as-built document compares with the design.

    While no design has the star, the document for all designs recommends the one that ranks first. With
    ``described``, it describes that design instead, and recommends none.

    The document is Final only if these options leave it with the content of the issued version.

    The ``kind`` "pptx" gives the slides, on which the profile, the chapters and the paper have no effect.
    ``slide_master`` is a .potx or .pptx file on whose master they are set, instead of the template's.
    """
    early = scaled_progress(progress, 0.0, SHARE_OF_SUBJECT) if progress else None
    chapters = printed_chapters(project.document, profile, without, also)
    if kind == "xlsx" or design_id is not None:
        compares = False
    elif kind == "pptx":
        compares = len(project.designs) > 1
    else:
        compares = prints_comparison(project, profile, chapters)
    today = printed_today(reproducible=reproducible)
    subject = find_subject(project, design_id or described, early, with_comparison=compares, today=today)
    if warn is not None:
        has_summary = kind == "pptx" or (kind != "xlsx" and Chapter.SUMMARY in chapters)
        for warning in subject_warnings(subject, has_summary=has_summary):
            warn(warning)
    if paper is not None:
        template = project.document.template.evolve(paper=paper)
        subject = replace(subject, project=project.evolve(document=project.document.evolve(template=template)))
    writer = DocumentWriter(
        subject, translator, reproducible, word_template, paper, without, also, collected, slide_master, (profile, kind)
    )
    data = writer.write(profile, kind, scaled_progress(progress, SHARE_OF_SUBJECT, 1.0))
    if warn is not None:
        is_deck = kind == "pptx"
        worded = Profile.HLD if is_deck else profile
        to_check = [] if kind == "xlsx" else writer.check_warnings(worded, with_slides=is_deck)
        for warning in (*to_check, *writer.warnings()):
            warn(warning)
    if warn is not None and kind == "pdf":
        own = project.document.template
        if notice := missing_pages_notice(own.word_file, own.stationery):
            warn(notice)
    return data


@dataclass
class DocumentWriter:
    """Writes the documents of a subject. All share its analysis, and a profile's formats share the content tree."""

    subject: DocumentSubject
    translator: Translator
    reproducible: bool = False
    word_template: bytes | None = None
    paper: Paper | None = None
    without: Collection[Chapter] = ()
    also: Collection[Chapter] = ()
    collected: CollectedCluster | None = None
    slide_master: bytes | None = None
    only_file: tuple[Profile, ReportKind] | None = None
    """The one file that will be written. Without it, the files are Final only if all of a version's would be."""

    def __post_init__(self) -> None:
        project = self.subject.project
        self.version = current_version(self.subject, self._content_options())
        """The issued version that the documents are; None for a draft."""
        draft_notice = other_content_notice(project) if self.version is None else None
        details = printed_details(project, self.version)
        self.subject = replace(self.subject, project=project.evolve(document=details))
        self.translator = document_translators(details, self.translator)[0]
        self._warnings: list[Message] = [draft_notice] if draft_notice else []
        self.ruler = FallbackRuler()
        today = printed_today(reproducible=self.reproducible)
        self.evidence = evidence_for(self.subject, self.translator, self.ruler, today=today)
        self.generated: dict[tuple[Profile, Sheet | None], GeneratedChapters] = {}
        """The chapters of each document before the architect's wording. Those that it holds are not written again."""
        self._trees: dict[tuple[Profile, Sheet | None], AssembledDocument] = {}

    def write(self, profile: Profile, kind: ReportKind, progress: Progress) -> bytes:
        if kind == "xlsx":
            return self._workbook(progress)
        if kind == "pptx":
            return self.slides(progress)
        if kind == "pdf":
            return self.pages(profile, progress).data

        template = self.subject.project.document.template
        styles = template.word_file if self.word_template is None else self.word_template
        sheet = None if styles is None else template_sheet(styles, self.paper, template.paper)
        tree = self._assembled(profile, sheet, progress).tree
        return word(
            tree,
            self.translator,
            self.ruler,
            template=styles,
            paper=self.paper,
            reproducible=self.reproducible,
            progress=scaled_progress(progress, _ASSEMBLED, 1.0),
            details=self.subject.project.document,
            warn=self._warnings.append,
        )

    def pages(self, profile: Profile, progress: Progress) -> TypesetDocument:
        """Return the PDF, with the places of its passages."""
        tree = self._assembled(profile, self._pdf_sheet, progress).tree
        self._warnings += size_warnings(tree.template)
        later = scaled_progress(progress, _ASSEMBLED, 1.0)
        return typeset(tree, self.translator, self.ruler, reproducible=self.reproducible, progress=later)

    def deck(self, progress: Progress, frame: SlideFrame = OWN_FRAME) -> Deck:
        """Return the slides as values. With several variants, the subject needs its comparison."""
        deck = build_deck(self.evidence, progress, self._passages_for_slides(), frame)
        self._warnings += overfull_warnings(deck)
        self._warnings += self.subject.scenarios.warnings
        return deck

    def passages(self, profile: Profile) -> tuple[PassageState, ...]:
        """Return the passages of a document, in reading order."""
        return self._assembled(profile, self._pdf_sheet, lambda _share: None).passages

    def slide_passages(self) -> tuple[PassageState, ...]:
        """Return the slides' own passages. With several variants, the subject needs its comparison."""
        return SlideWording(ClientAdvice(self.evidence), self._passages_for_slides()).passages

    def own_passages(self, profiles: Collection[Profile], *, with_slides: bool) -> list[PassageState]:
        """Return the passages of these documents that are reworded, hidden or to check.

        A document for which the architect has stored no wording is not assembled.
        """
        worded = {profile_of(passage.name) for passage in self.subject.project.document.passages}
        passages = [state for profile in profiles if profile in worded for state in self.passages(profile)]
        if with_slides and Profile.HLD in worded:
            passages += self.slide_passages()
        return [state for state in passages if state.own is not None or state.is_to_check]

    def check_warnings(self, profile: Profile, *, with_slides: bool) -> list[Message]:
        """Return a warning for each of the architect's texts whose generated text or basis has changed."""
        own = self.own_passages((profile,), with_slides=with_slides)
        return [check_text(state) for state in own if state.is_to_check]

    def slides(self, progress: Progress) -> bytes:
        """Return the deck as a PowerPoint file."""
        own_file = self.subject.project.document.template.slide_master_file
        file = own_file if self.slide_master is None else self.slide_master
        master = None if file is None else firm_master(file)
        deck = self.deck(scaled_progress(progress, 0.0, _SLIDES_COMPOSED), master.frame if master else OWN_FRAME)
        later = scaled_progress(progress, _SLIDES_COMPOSED, 1.0)
        return powerpoint(deck, self.translator, master=master, reproducible=self.reproducible, progress=later)

    def runbook(self, on: str) -> Runbook:
        """Return the runbook that the documents print, with waivers evaluated ``on`` a date."""
        return self.evidence.chosen.runbook(on, self.evidence.project.today)

    def warnings(self) -> tuple[Message, ...]:
        """Return what the files lack: their version, characters, Word fields, room on a slide or a scenario."""
        return *self.ruler.warnings(), *dict.fromkeys(self._warnings)

    def _content_options(self) -> ContentOptions:
        options = ContentOptions(self.translator.language, self.without, self.also)
        if self.only_file is None:
            return options
        profile, kind = self.only_file
        return replace(options, profiles=(profile,) if kind in {"pdf", "docx"} else (), has_tables=kind == "xlsx")

    @property
    def _pdf_sheet(self) -> Sheet | None:
        """The room that a letterhead leaves, for which charts are drawn."""
        template = self.subject.project.document.template
        return None if template.stationery.letterhead is None else printed_sheets(template)[0]

    def _passages_for_slides(self) -> tuple[PassageState, ...]:
        """Return the passages of the high-level design, whose wording the slides share.

        If the architect has reworded none, return nothing, so that the document need not be assembled.
        """
        stored = self.subject.project.document.passages
        has_wording = any(profile_of(passage.name) is Profile.HLD for passage in stored)
        return self.passages(Profile.HLD) if has_wording else ()

    def _assembled(self, profile: Profile, sheet: Sheet | None, progress: Progress) -> AssembledDocument:
        if (profile, sheet) not in self._trees:
            evidence = replace(self.evidence, collected=self.collected, sheet=sheet)
            date, middle = date_text(evidence.date), scaled_progress(progress, 0.0, _ASSEMBLED)
            printed = printed_chapters(evidence.project.document, profile, self.without, self.also)
            generated = self.generated.setdefault((profile, sheet), {})
            self._trees[profile, sheet] = assemble_chapters(
                evidence, profile, date, printed, generated=generated, progress=middle
            )
            if Chapter.SCENARIOS in printed:
                self._warnings += self.subject.scenarios.warnings
        return self._trees[profile, sheet]

    def _workbook(self, progress: Progress) -> bytes:
        project, design = self.subject.project, self.subject.design
        tables = worksheets(project, self.evidence.chosen, self.without)
        return workbook(
            tables, project, self.translator, design=design, reproducible=self.reproducible, progress=progress
        )


def subject_warnings(subject: DocumentSubject, *, has_summary: bool) -> list[Message]:
    """Return the warnings about a version of another release, a summary without a reason, and outdated texts."""
    project = subject.project
    to_check = map(outdated_text, outdated_texts(project, subject.design.id))
    no_reason = missing_reason_notice(subject) if has_summary else None
    return list(filter(None, (other_release_notice(project), no_reason, *to_check)))


def printed_today(*, reproducible: bool) -> str:
    return "" if reproducible else local_date()


def scaled_progress(progress: Progress | None, start: float, end: float) -> Progress:
    return lambda share: progress(min(end, start + (end - start) * share)) if progress else None
