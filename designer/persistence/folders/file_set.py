"""Replace several files, all or none.

An error or a cancel puts everything back. A killed process cannot do that, so the steps come in an order that is safe
wherever it ends:

1. The files that must be kept are copied into a subfolder, and only then taken out of the folder.
2. The new files are written under temporary names.
3. A file that was changed after its export is copied under another name.
4. The new files are renamed one by one. Meanwhile a visible note says that the folder is incomplete.
5. The project, which records the export, is replaced last, and only then does the note go.
"""

import shutil
import signal
import threading
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from functools import partial
from pathlib import Path

from msgspec import Struct

from designer.base.errors import ProjectUnwritable
from designer.base.texts import msg
from designer.persistence.file_state import FileState
from designer.persistence.files import Prepared, prepare, shown_name, temporary_path, why_unwritable
from designer.persistence.folders.archive import FilesToKeep, copy_file, create_archive, find_archive, unused_copy_path
from designer.persistence.folders.claim import EXPORT_TAG, claimed
from designer.persistence.folders.export_record import ExportRecord
from designer.persistence.windows_files import check_name, long_form, with_retries

INCOMPLETE_NOTE = "EXPORT-INCOMPLETE.txt"
_INCOMPLETE_TEXT = b"An export to this folder did not finish. Do not send its files. Export again.\n"
_NOT_RESTORED = "file-not-restored"


class KeptFiles(Struct, frozen=True):
    """``moved`` is the files that were moved, and their subfolder. ``copies`` says where changed files are."""

    moved: tuple[FilesToKeep, Path] | None
    copies: Mapping[Path, Path]


def write_together(  # noqa: PLR0913 - the options are keywords
    folder: Path,
    contents: Mapping[Path, bytes],
    *,
    backed_up: Path | None = None,
    based_on: FileState | None = None,
    confirm: Callable[[], None] = lambda: None,
    find_kept: Callable[[], FilesToKeep | None] = lambda: None,
    written: ExportRecord | None = None,
) -> KeptFiles:
    """Create the folder and write the files, ``backed_up`` last. Raises ``ProjectUnwritable``.

    The files that ``find_kept`` names are first moved into a subfolder, and those that ``written`` names are copied.
    ``confirm`` is called when all are in place. Any exception until it returns puts everything back, and so does a
    project that has left the state ``based_on``.
    """
    with _interrupt_held() as deliver, ExitStack() as folders:
        with _refusing(folder):
            _create_folder(folder, folders)
        with claimed(folder), ExitStack() as undo:
            moved, taken_out = None, []
            copies: dict[Path, Path] = {}
            with _refusing(folder):
                changed = written.files_to_keep() if written else []
                if kept := find_kept():
                    archive = _archive(folder, kept, contents.keys(), undo)
                    moved = kept, archive
                    copies = {path: archive / path.name for path in changed if path in kept.files}
                    taken_out = [_take_out(path, undo) for path in kept.files]
            files: dict[Path, Prepared] = {}
            for path, data in contents.items():
                files[path] = _prepare(data, path, undo, is_backed_up=path == backed_up, based_on=based_on)
            deliver()
            copies |= {path: keep_copy(path, undo) for path in changed if path not in copies}
            with _marked_incomplete(folder, undo):
                for path, file in files.items():
                    if path != backed_up:
                        _swap(file, path, undo)
                if backed_up is not None and backed_up in files:
                    _swap(files[backed_up], backed_up, undo)
            confirm()
            deliver()
            undo.pop_all()
            folders.pop_all()
            for file in files.values():
                file.settle()
            for path in taken_out:
                _remove(path)
            if written:
                written.save()
    return KeptFiles(moved, copies)


def check_writable(folder: Path, paths: Collection[Path], *, backed_up: Path | None = None) -> None:
    """Raise ``ProjectUnwritable`` if ``write_together`` could not write these files. Nothing is changed."""
    with _interrupt_held() as deliver, ExitStack() as folders:
        with _refusing(folder):
            _create_folder(folder, folders)
        with claimed(folder), ExitStack() as undo:
            for path in paths:
                _prepare(b"", path, undo, is_backed_up=path == backed_up)
            deliver()


def keep_copy(path: Path, undo: ExitStack) -> Path:
    """Copy the file to an unused name beside it, and return that. ``undo`` removes the copy again."""
    copy = unused_copy_path(path)
    _once_restored(undo, partial(_remove, copy))
    with _refusing(copy):
        copy_file(path, copy)
    return copy


def _create_folder(folder: Path, undo: ExitStack) -> None:
    check_name(folder)
    for level in reversed((folder, *folder.parents)):
        if not level.is_dir():
            level.mkdir()
            undo.callback(_remove_empty, level)


def _archive(folder: Path, kept: FilesToKeep, reserved: Collection[Path], undo: ExitStack) -> Path:
    if archive := find_archive(folder, kept):
        return archive
    archive = create_archive(folder, kept, reserved)
    _once_restored(undo, partial(shutil.rmtree, archive, ignore_errors=True))
    return archive


def _take_out(path: Path, undo: ExitStack) -> Path:
    """Give the file a temporary name, and return that."""
    hidden = temporary_path(path, EXPORT_TAG)
    with _refusing(path):
        with_retries(partial(path.replace, hidden))
    undo.callback(_restore, partial(with_retries, partial(hidden.replace, path)), path, hidden)
    return hidden


def _prepare(
    data: bytes, path: Path, undo: ExitStack, *, is_backed_up: bool, based_on: FileState | None = None
) -> Prepared:
    # The project may lie in another folder, which the lock of this one does not cover.
    tag = "" if is_backed_up else EXPORT_TAG
    with _refusing(path):
        file = prepare(data, path, keep_backup=is_backed_up, tag=tag, based_on=based_on)
    undo.callback(file.discard)
    return file


def _swap(file: Prepared, path: Path, undo: ExitStack) -> None:
    with _refusing(path):
        file.swap()
    undo.callback(_restore, file.swap_back, path, file.former)


@contextmanager
def _marked_incomplete(folder: Path, undo: ExitStack) -> Iterator[None]:
    """Keep the note in the folder while its files are renamed, and again while they are put back."""
    note = long_form(folder / INCOMPLETE_NOTE)
    with _refusing(note):
        if not note.exists():
            _once_restored(undo, partial(_remove, note))
            note.write_bytes(_INCOMPLETE_TEXT)
    yield
    with _refusing(note):
        with_retries(note.unlink)
    undo.callback(_write_note_again, note)


def _write_note_again(note: Path) -> None:
    with suppress(OSError):
        note.write_bytes(_INCOMPLETE_TEXT)


def _once_restored(undo: ExitStack, clean_up: Callable[[], object]) -> None:
    """Add a step to the undo that is left out if a file could not be put back."""

    def step(_kind: object, error: BaseException | None, _traceback: object) -> None:
        if not (isinstance(error, ProjectUnwritable) and error.code == _NOT_RESTORED):
            clean_up()

    undo.push(step)


@contextmanager
def _refusing(path: Path) -> Iterator[None]:
    try:
        yield
    except (OSError, ValueError) as error:
        raise _refusal(error, shown_name(path)) from error


def _refusal(error: OSError | ValueError, name: str) -> ProjectUnwritable:
    code, message = why_unwritable(error, name)
    if isinstance(error, FileExistsError):
        message = msg("{name} is not a folder. Choose another name.", name=error.filename)
    elif code == "file-forbidden":
        message = msg(
            "{name} is open in another program or write-protected. Close it or check its permissions.", name=name
        )
    return ProjectUnwritable(code, message, hint=msg("No file was changed."))


def _restore(put_back: Callable[[], None], path: Path, former: Path | None) -> None:
    try:
        put_back()
    except OSError as error:
        message = msg("The export failed, and {name} could not be restored. Close it and export again.", name=path.name)
        hint = msg("The previous version is in {backup}.", backup=str(former)) if former else None
        raise ProjectUnwritable(_NOT_RESTORED, message, hint=hint) from error


def _remove(path: Path) -> None:
    with suppress(OSError):
        with_retries(path.unlink)


def _remove_empty(folder: Path) -> None:
    with suppress(OSError):
        folder.rmdir()


@contextmanager
def _interrupt_held() -> Iterator[Callable[[], object]]:
    """Let SIGINT, which also cancels a worker's job, act only in the yielded function. A later one is dropped."""
    handler, held = signal.getsignal(signal.SIGINT), []
    if threading.current_thread() is not threading.main_thread() or not callable(handler):
        yield lambda: None
        return
    signal.signal(signal.SIGINT, lambda *arguments: held.append(arguments))
    try:
        yield lambda: held and handler(*held.pop())
    finally:
        signal.signal(signal.SIGINT, handler)
