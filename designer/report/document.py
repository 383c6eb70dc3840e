"""Generate the design document of a project as PDF, Word or Excel: analyse, assemble, write."""

from collections.abc import Callable, Collection
from dataclasses import replace
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Literal, get_args

from designer.base.texts import Message, Translator
from designer.model.project import Project
from designer.model.project_data.authoring import Paper
from designer.report.assemble import assemble, prints_comparison
from designer.report.chapter import Chapter
from designer.report.evidence import analysed, evidence_for
from designer.report.fonts.ruler import FallbackRuler
from designer.report.office.worksheets import worksheets
from designer.report.outline import printed_chapters
from designer.report.profile import Profile
from designer.report.stated_facts import text_warnings
from designer.report.subject import find_subject
from designer.report.terms import date_text
from designer.report.typesetting.pdf import pdf
from designer.report.user_texts import default_name_translations

if TYPE_CHECKING:
    from designer.inventory.as_built.collected import CollectedCluster

Progress = Callable[[float], None]
DocumentKind = Literal["pdf", "docx", "xlsx"]
DOCUMENT_KINDS: tuple[DocumentKind, ...] = get_args(DocumentKind)
_SHARE_OF_EVIDENCE, _SHARE_OF_TYPESETTING = 0.5, 0.2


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
    kind: DocumentKind = "pdf",
    paper: Paper | None = None,
    word_template: bytes | None = None,
    warn: Callable[[Message], None] | None = None,
    collected: "CollectedCluster | None" = None,
) -> bytes:
    """Return the document for all designs, or only for ``design_id``. ``also`` adds chapters, ``without`` omits them.

    ``reproducible`` gives identical bytes for the same project, language and program version; the only date used is
    then the one entered in the project. ``progress`` receives values from 0 to 1. Raises ``ReportFailed`` for a project
    without designs and ``UnknownElement`` for an unknown design.

    ``paper`` overrides the template's page size. ``word_template`` is a .docx or .dotx file whose styles a Word
    document takes. ``warn`` is told of a choice without a reason, outdated texts, and unprintable characters.
    ``collected`` is the installed cluster, which the as-built document compares with the design.
    """
    if paper is not None:
        template = project.document.template.evolve(paper=paper)
        project = project.evolve(document=project.document.evolve(template=template))
    if word_template is None:
        word_template = project.document.template.word_file
    sheet = None
    if kind == "docx" and word_template is not None:
        from designer.report.office.word.writer import template_sheet  # noqa: PLC0415 - only Word files need it

        sheet = template_sheet(word_template, paper, project.document.template.paper)
    ruler = FallbackRuler()
    words = default_name_translations(translator) | project.document.own_words(translator.language)
    translator = translator.knowing(words)
    today = "" if reproducible else datetime.now(tz=UTC).astimezone().date().isoformat()
    early = _scaled_progress(progress, 0.0, _SHARE_OF_EVIDENCE)
    compares = (
        kind != "xlsx"
        and design_id is None
        and prints_comparison(project, profile, printed_chapters(project.document, profile, without, also))
    )
    subject = find_subject(project, design_id, early, with_comparison=compares)
    if warn is not None:
        for warning in filter(None, (subject.warning, *text_warnings(project, subject.design))):
            warn(warning)
    if kind == "xlsx":
        from designer.report.office.workbook import workbook  # noqa: PLC0415 - only Excel files need it

        chosen = next(variant for variant in subject.variants if variant.design.id == subject.design.id)
        tables = worksheets(project, analysed(chosen, translator, ruler, on=project.document.date or today), without)
        writing = _scaled_progress(progress, _SHARE_OF_EVIDENCE, 1.0)
        return workbook(tables, project, translator, design=subject.design, reproducible=reproducible, progress=writing)
    evidence = evidence_for(subject, translator, ruler, today=today, progress=early)
    evidence = replace(evidence, collected=collected, sheet=sheet)
    middle = _scaled_progress(progress, _SHARE_OF_EVIDENCE, 1 - _SHARE_OF_TYPESETTING)
    tree = assemble(evidence, profile, date_text(evidence.date), without, also=also, progress=middle)
    later = _scaled_progress(progress, 1 - _SHARE_OF_TYPESETTING, 1.0)
    if kind == "docx":
        from designer.report.office.word.writer import word  # noqa: PLC0415 - only Word files need it

        data = word(
            tree, translator, ruler, template=word_template, paper=paper, reproducible=reproducible, progress=later
        )
    else:
        data = pdf(tree, translator, ruler, reproducible=reproducible, progress=later)
    if warn is not None:
        for warning in ruler.warnings():
            warn(warning)
    return data


def _scaled_progress(progress: Progress | None, start: float, end: float) -> Progress | None:
    if progress is None:
        return None
    return lambda share: progress(start + (end - start) * share)
