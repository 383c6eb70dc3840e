"""Replace several files, all or none."""

import signal
import threading
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

from designer.base.errors import ProjectUnwritable
from designer.base.texts import msg
from designer.persistence.files import Prepared, prepare, shown_name, why_unwritable
from designer.persistence.windows_files import check_name


def write_together(
    folder: Path,
    contents: Mapping[Path, bytes],
    *,
    backed_up: Path | None = None,
    confirm: Callable[[], None] = lambda: None,
    dry_run: bool = False,
) -> None:
    """Create the folder and write the files. Raises ``ProjectUnwritable``.

    ``confirm`` is called when all are in place. Any exception until it returns puts everything back.
    """
    files, path = {}, folder
    with _interrupt_held() as deliver, ExitStack() as undo:
        try:
            check_name(folder)
            for level in reversed((folder, *folder.parents)):
                if not level.is_dir():
                    level.mkdir()
                    undo.callback(_remove_empty, level)
            for path, data in contents.items():
                files[path] = prepare(data, path, keep_backup=path == backed_up)
                undo.callback(files[path].discard)
            deliver()
            if dry_run:
                return
            for path, file in files.items():
                file.swap()
                undo.callback(_restore, file, path)
        except (OSError, ValueError) as error:
            raise _refusal(error, shown_name(path)) from error
        confirm()
        deliver()
        undo.pop_all()
        for file in files.values():
            file.settle()


def _refusal(error: OSError | ValueError, name: str) -> ProjectUnwritable:
    code, message = why_unwritable(error, name)
    if isinstance(error, FileExistsError):
        message = msg("{name} is not a folder. Choose another name.", name=error.filename)
    elif code == "file-forbidden":
        message = msg(
            "{name} is open in another program or write-protected. Close it or check its permissions.", name=name
        )
    return ProjectUnwritable(code, message, hint=msg("No file was changed."))


def _restore(file: Prepared, path: Path) -> None:
    try:
        file.swap_back()
    except OSError as error:
        message = msg("The export failed, and {name} could not be restored. Close it and export again.", name=path.name)
        hint = msg("The previous version is in {backup}.", backup=str(file.former)) if file.former else None
        raise ProjectUnwritable("file-not-restored", message, hint=hint) from error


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
