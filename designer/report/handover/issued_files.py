"""Find out whether a folder holds an issued version, and keep that version before one of its files is replaced.

The files themselves are asked, not the project: the version may be of another project, or of one that was not saved
afterwards. The cover of an issued document gives its version and the status Final. The slides, runbook, tables and
diagrams have no such cover, and belong to the documents beside them. A version that is exported
without any document gets a hidden note with its name instead.

So that nothing else passes for part of a version, its export moves away what earlier exports have left. A file that no
export wrote is neither moved then, nor later archived with the version.
"""

import html
import re
import zipfile
import zlib
from pathlib import Path

lazy import pypdfium2

from designer.assets.translations import others_than, translator
from designer.base.errors import ProjectUnwritable
from designer.base.texts import Translator, msg
from designer.model.project_data.register import DocumentStatus
from designer.model.view import View
from designer.persistence.files import why_unwritable
from designer.persistence.folders.archive import FilesToKeep, create_archive, find_archive
from designer.persistence.folders.claim import claimed
from designer.persistence.folders.export_record import ExportRecord
from designer.persistence.folders.file_set import INCOMPLETE_NOTE
from designer.report.pdfium import opened_pdf, page_text
from designer.report.terms import STATUS

VERSION_NOTE = ".geocluster-version"
DOCUMENTS = ("hld.pdf", "lld.pdf", "hld.docx", "lld.docx")
_WITHOUT_COVER = (
    "slides.pptx",
    "tables.xlsx",
    "runbook.md",
    "runbook.ps1",
    *(f"{view}.{suffix}" for view in View for suffix in ("svg", "png", "pdf")),
    "overview.drawio",
    "overview.graphml",
    *(f"{film}.{suffix}" for film in ("failover", "variants") for suffix in ("html", "gif", "mp4")),
)
EXPORTED_NAMES = (*_WITHOUT_COVER, *DOCUMENTS, VERSION_NOTE)
"""Those that name the version come last, so that a move which is cut short leaves a folder that is still recognised."""
REVIEW_PREFIX = "review-"
"""Begins the names of a review's draft, so that the draft of an improvement does not replace it."""
_DRAFT_FOLDER = "draft"
_LABELS = (msg("Document type"), msg("Version"), msg("Status"))
_MOST_WORD_BYTES = 2_000_000


def issued_files(folder: Path) -> FilesToKeep | None:
    """Return the version that the folder holds, with its files. Raises ``OSError``."""
    if (folder / INCOMPLETE_NOTE).exists():
        return None  # that export had kept the earlier version, and never issued its own
    files = exported_names_in(folder)
    for path in files:
        if version := _stated_version(path):
            return FilesToKeep(version, _exported_with(path, files))
    return None


def stale_files(folder: Path, written: ExportRecord) -> FilesToKeep | None:
    """Return the files of earlier exports that this one does not replace. Raises ``OSError``."""
    of_review = (folder / f"{REVIEW_PREFIX}{name}" for name in EXPORTED_NAMES)
    files = (*exported_names_in(folder), *filter(Path.is_file, of_review))
    stale = tuple(path for path in files if written.is_left_over(path))
    return FilesToKeep(_DRAFT_FOLDER, stale, is_draft=True) if stale else None


def exported_names_in(folder: Path) -> tuple[Path, ...]:
    """Return the files that an export can have written, to judge by their names."""
    return tuple(folder / name for name in EXPORTED_NAMES if (folder / name).is_file())


def keep_issued_copy(output: Path) -> tuple[str, Path] | None:
    """Copy an issued version into its subfolder if ``output`` is one of its files; return the version and that folder.

    Nothing is done if its documents are there already. Raises ``ProjectUnwritable``.
    """
    folder = output.parent
    try:
        if output.name.lower() not in EXPORTED_NAMES or not output.is_file():
            return None
        issued = issued_files(folder)
        if issued is None:
            return None
        naming = tuple(path for path in issued.files if _stated_version(path))
        with claimed(folder):
            if find_archive(folder, FilesToKeep(issued.name, naming)):
                return None
            return issued.name, create_archive(folder, issued)
    except OSError as error:
        raise ProjectUnwritable(*why_unwritable(error, output.name)) from error


def _exported_with(naming: Path, files: tuple[Path, ...]) -> tuple[Path, ...]:
    """Return the files of the export that wrote the file ``naming``; all of them if there is no record of it."""
    record = ExportRecord(naming.parent, {})
    if not record.is_as_written(naming):
        return files
    return tuple(path for path in files if record.knows(path))


def _stated_version(path: Path) -> str:
    """Return the version that the file says it is; empty for a draft and for a file that does not say."""
    if path.name == VERSION_NOTE:
        return path.read_text("utf-8", errors="replace").strip()
    if path.name not in DOCUMENTS:
        return ""
    cover = _pdf_cover(path) if path.suffix == ".pdf" else _word_text(path)
    for words in (translator("en"), *others_than("en")):
        found = _cover_facts(cover, words)
        if found and found["status"].strip() == words.render(STATUS[DocumentStatus.FINAL]):
            return found["version"].strip()
    return ""


def _cover_facts(text: str, words: Translator) -> re.Match[str] | None:
    """Find the version and the status. A firm's cover may have such rows too; ours then follow the document's type."""
    kind, version, status = (re.escape(words.render(label)) for label in _LABELS)
    facts = rf"^{version}\s+(?P<version>.+)\s+{status}\s+(?P<status>.+)"
    after_firms_cover = list(re.finditer(rf"^{kind}\n(?:.*\n){{1,3}}{facts}", text, re.MULTILINE))
    return after_firms_cover[-1] if after_firms_cover else re.search(facts, text, re.MULTILINE)


def _pdf_cover(path: Path) -> str:
    try:
        with opened_pdf(path.read_bytes()) as document:
            return page_text(document, 0)
    except pypdfium2.PdfiumError:
        return ""


def _word_text(path: Path) -> str:
    """Return the beginning of the text, a paragraph a line."""
    try:
        with zipfile.ZipFile(path) as package, package.open("word/document.xml") as body:
            markup = body.read(_MOST_WORD_BYTES).decode("utf-8", errors="replace")
    except zipfile.BadZipFile, zlib.error, KeyError, EOFError, RuntimeError:
        return ""
    return html.unescape(re.sub(r"<[^<>]*>", "", markup.replace("</w:p>", "\n")))
