"""Write the ticked files from one assessment, all or nothing."""

from collections.abc import Callable, Collection, Mapping
from copy import replace
from functools import partial
from os.path import realpath
from pathlib import Path

from designer.assets.translations import translator
from designer.base.errors import ProjectUnwritable, ReportFailed
from designer.base.job_map import JobMap
from designer.base.texts import LANGUAGES, Message, msg, sentences
from designer.editing.commands.variants import RecommendDesign
from designer.model.project import Project
from designer.persistence.codec import encode
from designer.persistence.file_state import FileState
from designer.persistence.folders.archive import FilesToKeep
from designer.persistence.folders.export_record import ExportRecord
from designer.persistence.folders.file_set import KeptFiles, check_writable, write_together
from designer.report.document import DocumentWriter, Progress, printed_today, scaled_progress
from designer.report.handover.checklist import checklist, open_point_items
from designer.report.handover.contents import planned_files
from designer.report.handover.deliverable_file import copies_texts, write_deliverable
from designer.report.handover.issued_files import (
    DOCUMENTS,
    REVIEW_PREFIX,
    VERSION_NOTE,
    exported_names_in,
    issued_files,
    stale_files,
)
from designer.report.handover.order import Deliverable, Handover, HandoverOrder
from designer.report.subject import DocumentSubject, find_subject
from designer.report.versions.change_lines import change_lines
from designer.report.versions.issued_content import ISSUED_PROFILES
from designer.report.versions.issuing import issue_command
from designer.report.word_only_pages import missing_pages_notice
from designer.report.wording.notices import unchecked_refusal
from designer.report.wording.outdated import missing_bases, outdated_texts, with_bases
from designer.report.wording.states import PassageState

_EFFORTS = {".pdf": 6, ".docx": 4, ".pptx": 12, ".html": 4, ".gif": 30, ".mp4": 30}
"""Rough times for the progress bar; any other file counts as 1."""
_ASSESSED = 0.15
_GENERATED = 0.98
"""Where the progress bar stands after these steps."""
_MANY_VMS = 250
"""With fewer, starting a process for the rehearsals costs too much beside what it saves."""


def export_handover(
    project: Project,
    order: HandoverOrder,
    progress: Progress = lambda _share: None,
    project_file: Path | None = None,
    *,
    based_on: FileState | None = None,
    map_jobs: JobMap = map,
) -> Handover:
    """Write the ordered files for the client, and issue a version if the order names one.

    Raises ``DesignerError``, or whatever ``progress`` raises to cancel; no file has changed then.

    An issued version is saved in ``project_file`` together with the other files; nothing is written if that file has
    left the state ``based_on``, in which the project was read. A version that the folder already holds is
    first moved into a subfolder, and a file that was changed after its export is kept under another name. An
    issued version's export also moves the files of a draft that it does not replace. No version is issued while one
    of the architect's texts is to check. The long rehearsals of a large design's runbook go to ``map_jobs``.
    """
    # 1. Assess the design, and issue the version in memory.
    today = printed_today(reproducible=order.reproducible)
    compares = order.design_id is None and len(project.designs) > 1
    assessing = scaled_progress(progress, 0, _ASSESSED)
    subject = find_subject(
        project, order.design_id or order.described, assessing, with_comparison=compares, today=today
    )
    command = None
    saved = {}
    if order.version is not None:
        _refuse_texts_to_check(subject, order)
        draft_languages = _draft_languages(subject, order)
        subject = replace(subject, project=RecommendDesign(subject.design.id).apply(project))
        changes = change_lines(subject) if order.changes is None else order.changes
        command = issue_command(
            subject,
            order.version,
            max(today, project.document.date),
            changes,
            without=order.without,
            draft_languages=draft_languages,
        )
        subject = replace(subject, project=command.apply(project))
        if project_file:
            saved[project_file] = encode(subject.project)

    # 2. Plan the files, and refuse before the slow part if they cannot be written.
    documents = _writer(subject, order)
    files = planned_files(subject.project, order, documents, translator(order.language))
    prefix = REVIEW_PREFIX if subject.design.is_today and documents.version is None else ""
    planned = {order.folder / f"{prefix}{name}": generate for name, generate in files}
    _refuse_overwriting(project_file, planned)
    check_writable(order.folder, [*planned, *saved], backed_up=project_file)

    # 3. Generate them in memory. Without a document, whose cover names the version, a note does.
    if order.ticks.get(Deliverable.RUNBOOK) and len(subject.design.vms) >= _MANY_VMS:
        documents.evidence.chosen.procedures.rehearse_ahead(map_jobs)
    contents = _generated(planned, progress)
    warnings = _content_warnings(subject, documents, order, planned)
    if command is not None and not project.document.customer.strip():
        warnings += (msg("The version was issued without a customer, so its documents name none."),)
    version = documents.version if planned else None
    has_cover = any(path.name in DOCUMENTS for path in planned)
    if version and not has_cover:
        contents[order.folder / VERSION_NOTE] = version.name.encode()
    open_points = open_point_items(subject)
    to_check = checklist(subject, handed_over_passages(documents))

    # 4. Write all or nothing.
    written = ExportRecord(order.folder, contents)
    kept = write_together(
        order.folder,
        contents | saved,
        backed_up=project_file,
        based_on=based_on,
        confirm=partial(progress, 1.0),
        find_kept=partial(_files_to_move, order.folder, written, is_issued=version is not None),
        written=written,
    )
    if version:
        warnings += _other_files_warnings(order.folder, contents, version.name)
    moved = _kept_text(kept, written, order.folder)
    return Handover(tuple(planned), command, subject.design.id, open_points, to_check, warnings, moved=moved)


def export_file(project: Project, order: HandoverOrder, path: Path, progress: Progress) -> Handover:
    """Write the first of the ordered files under a name of its own. Raises as :func:`export_handover` does."""
    compares = order.design_id is None and len(project.designs) > 1
    assessing = scaled_progress(progress, 0, _ASSESSED)
    today = printed_today(reproducible=order.reproducible)
    subject = find_subject(
        project, order.design_id or order.described, assessing, with_comparison=compares, today=today
    )
    documents = _writer(subject, order)
    planned = next(planned_files(project, order, documents, translator(order.language)), None)
    if planned is None:
        raise ReportFailed("animation-unplayable", _unplayable_text(subject))
    _name, generate = planned
    content = generate(scaled_progress(progress, _ASSESSED, _GENERATED))
    progress(1.0)
    kept = write_deliverable(content, path)
    return Handover((path,), None, subject.design.id, (), (), kept + documents.warnings())


def handed_over_passages(documents: DocumentWriter) -> list[PassageState]:
    """Return the architect's passages in all that a version consists of, whichever files are ticked this time."""
    return documents.own_passages(ISSUED_PROFILES, with_slides=True)


def _refuse_texts_to_check(subject: DocumentSubject, order: HandoverOrder) -> None:
    """Raise if any of the architect's texts is to check in the draft, which is what the architect has read."""
    if subject.is_alone:
        # A new text has no basis yet. It was written for the project's own document, which may be of another variant.
        subject = replace(subject, project=with_bases(subject.project, missing_bases(subject.project)))
    names = _passages_to_check(subject, order)
    names += [text.name for text in outdated_texts(subject.project, subject.design.id)]
    if names:
        raise unchecked_refusal(tuple(dict.fromkeys(names)))


def _passages_to_check(subject: DocumentSubject, order: HandoverOrder) -> list[str]:
    if not subject.project.document.passages:
        return []
    return [state.name for state in handed_over_passages(_writer(subject, order)) if state.is_to_check]


def _draft_languages(subject: DocumentSubject, order: HandoverOrder) -> tuple[str, ...]:
    """Return the other languages in which the architect's wording is missing or to check."""
    worded = {passage.language for passage in subject.project.document.passages}
    if not worded:
        return ()
    drafts = []
    for language in LANGUAGES:
        if language == order.language:
            continue
        if language not in worded or _passages_to_check(subject, replace(order, language=language)):
            drafts.append(language)
    return tuple(drafts)


def _writer(subject: DocumentSubject, order: HandoverOrder) -> DocumentWriter:
    words = translator(order.language)
    return DocumentWriter(
        subject, words, reproducible=order.reproducible, word_template=order.word_template, without=order.without
    )


def _refuse_overwriting(project_file: Path | None, planned: Collection[Path]) -> None:
    if project_file and realpath(project_file) in map(realpath, planned):
        text = msg(
            "{output} is the input file or its backup and would be overwritten. Choose another name.",
            output=project_file.name,
        )
        raise ProjectUnwritable("output-is-input", text)


def _generated(planned: Mapping[Path, Callable[[Progress], bytes]], progress: Progress) -> dict[Path, bytes]:
    """Generate the content of each planned file. Each file gets a part of the progress bar by its effort."""
    efforts = {path: _EFFORTS.get(path.suffix, 1) for path in planned}
    share_per_effort = (_GENERATED - _ASSESSED) / (sum(efforts.values()) or 1)
    contents = {}
    start = _ASSESSED
    for path, generate in planned.items():
        progress(start)
        end = start + share_per_effort * efforts[path]
        contents[path] = generate(scaled_progress(progress, start, end))
        start = end
    return contents


def _content_warnings(
    subject: DocumentSubject, documents: DocumentWriter, order: HandoverOrder, planned: Collection[Path]
) -> tuple[Message, ...]:
    """Say what the generated files lack."""
    # A scenario that is left out is on the checklist.
    warnings = [warning for warning in documents.warnings() if warning not in subject.scenarios.warnings]

    has_animation = any(path.stem == "failover" for path in planned)
    if order.ticks.get(Deliverable.ANIMATIONS) and not has_animation:
        warnings.append(_unplayable_text(subject))

    # The checklist reports the same for the project's own Word template.
    has_pdf = any(path.name in DOCUMENTS and path.suffix == ".pdf" for path in planned)
    if has_pdf and (notice := missing_pages_notice(order.word_template, subject.project.document.template.stationery)):
        warnings.append(notice)
    return tuple(warnings)


def _unplayable_text(subject: DocumentSubject) -> Message:
    return msg("The animation of {label} is left out: it cannot be played.", label=subject.design.label)


def _files_to_move(folder: Path, written: ExportRecord, *, is_issued: bool) -> FilesToKeep | None:
    """Return the files that must leave the folder before the export, or None.

    An earlier version makes way for any export, and the rest of a draft only for an issued one.
    """
    earlier_version = issued_files(folder)
    if earlier_version is None and is_issued:
        return stale_files(folder, written)
    return earlier_version


def _other_files_warnings(folder: Path, own_files: Collection[Path], version: str) -> tuple[Message, ...]:
    """Name the files that look like part of the version, but that no export is known to have written."""
    others = tuple(path.name for path in exported_names_in(folder) if path not in own_files)
    if not others:
        return ()
    warning = msg(
        "The folder also holds files that are not part of version {version}: {files}.", version=version, files=others
    )
    return (warning,)


def _moved_text(moved: FilesToKeep, archive: Path) -> Message:
    if moved.is_draft:
        names = tuple(path.name for path in moved.files)
        return msg("Files of an earlier draft were moved to {folder}: {files}.", folder=str(archive), files=names)
    return msg(
        "The files of the issued version {version} were moved to {folder}.", version=moved.name, folder=str(archive)
    )


def _kept_text(kept: KeptFiles, written: ExportRecord, folder: Path) -> Message | None:
    texts = [] if kept.moved is None else [_moved_text(*kept.moved)]
    texts += copies_texts(kept.copies, written, folder)
    return sentences(*texts) if texts else None
