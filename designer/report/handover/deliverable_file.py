"""Write one document, runbook, table, diagram or animation, and keep what an export would keep.

Every command with ``-o`` and every Save dialog of the window writes such a file here. If ``offer.docx`` was edited
since we wrote it, it is first copied to ``offer.kept-1.docx``. So is a file of which there is no record, because a
colleague may have written it. An issued version is first copied into its subfolder.
"""

from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from pathlib import Path

from designer.base.errors import ProjectUnwritable
from designer.base.texts import Message, msg, sentences
from designer.persistence.file_state import real_path
from designer.persistence.files import prepare, shown_name, why_unwritable
from designer.persistence.folders.export_record import ExportRecord
from designer.persistence.folders.file_set import keep_copy
from designer.report.handover.issued_files import keep_issued_copy


class PreparedDeliverable:
    """A file that is written under a temporary name, and is ready to replace its target."""

    def __init__(self, data: bytes, path: Path, *, name: str = "") -> None:
        """``name`` is for error messages, and defaults to the file name. Raises ``ProjectUnwritable``."""
        self._data = data
        self._name = name or shown_name(path)
        with self._refusing():
            self._file = prepare(data, path)
            self._path = real_path(path) if path.is_symlink() else path

    def put_in_place(self) -> Message | None:
        """Replace the target, and return a note on what was kept, if anything. Raises ``ProjectUnwritable``."""
        path, folder = self._path, self._path.parent
        with self._refusing(), ExitStack() as undo:
            undo.callback(self.discard)
            written = ExportRecord(folder, {path: self._data}, is_single_file=True)
            issued_text = None
            archived = None
            if issued := keep_issued_copy(path):
                version, archive = issued
                archived = archive / path.name
                issued_text = msg(
                    "The files of the issued version {version} were copied to {folder}.",
                    version=version,
                    folder=str(archive),
                )
            copies = {}
            if written.files_to_keep():
                copies[path] = archived if archived and archived.is_file() else keep_copy(path, undo)
            self._file.put_in_place()
            undo.pop_all()
        written.save()
        texts = [text for text in (issued_text, *copies_texts(copies, written, folder)) if text]
        return sentences(*texts) if texts else None

    def discard(self) -> None:
        """Delete the temporary file, unless it is already in place."""
        self._file.discard()

    @contextmanager
    def _refusing(self) -> Iterator[None]:
        try:
            yield
        except (OSError, ValueError) as error:
            raise ProjectUnwritable(*why_unwritable(error, self._name)) from error


def write_deliverable(data: bytes, path: Path) -> tuple[Message, ...]:
    """Write the file atomically, and return the note on what was kept, if any. Raises ``ProjectUnwritable``."""
    kept = PreparedDeliverable(data, path).put_in_place()
    return () if kept is None else (kept,)


def copies_texts(copies: Mapping[Path, Path], written: ExportRecord, folder: Path) -> list[Message]:
    """Say where the replaced files of the folder are kept. ``copies`` gives the copy of each."""
    changed, unknown = [], []
    for path, copy in copies.items():
        if written.has_checksum(path):
            changed.append(str(copy.relative_to(folder)))
        elif copy.parent == folder:
            unknown.append(copy.name)

    texts = []
    if changed:
        texts.append(msg("What was changed after the last export is kept as {files}.", files=tuple(changed)))
    if unknown:
        texts.append(msg("The earlier files may have been edited, so they are kept: {files}.", files=tuple(unknown)))
    return texts
