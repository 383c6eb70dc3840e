"""Several files are replaced together, or not at all."""

import errno
import os
import signal
from collections.abc import Callable, Iterator
from concurrent.futures import CancelledError, ThreadPoolExecutor
from itertools import count
from pathlib import Path

import pytest

from designer.base.errors import ProjectUnwritable
from designer.persistence.folders.file_set import INCOMPLETE_NOTE, write_together

BEFORE = {"a.pdf": b"old a", "c.docx": b"old c", "same.md": b"new", "notes.txt": b"mine"}
NAMES = ("a.pdf", "b.pdf", "same.md", "c.docx")


@pytest.fixture
def folder(tmp_path: Path) -> Iterator[Path]:
    (tmp_path / "out").mkdir()
    for name, data in BEFORE.items():
        (tmp_path / "out" / name).write_bytes(data)
    handler = signal.signal(signal.SIGINT, signal.default_int_handler)
    yield tmp_path / "out"
    assert signal.signal(signal.SIGINT, handler) is signal.default_int_handler


def held(folder: Path) -> dict[str, bytes]:
    return {path.name: path.read_bytes() for path in folder.iterdir()}


def write(folder: Path, confirm: Callable[[], None] = lambda: None) -> None:
    write_together(folder, {folder / name: b"new" for name in NAMES}, backed_up=folder / "a.pdf", confirm=confirm)


def failing(real: Callable[..., object], number: int, *calls: int) -> Callable[..., object]:
    counter = count()

    def call(*arguments: object) -> object:
        if next(counter) in calls:
            raise OSError(number, "refused")
        return real(*arguments)

    return call


def test_any_thread_writes_all_files_and_the_one_backup(folder: Path) -> None:
    with ThreadPoolExecutor(1) as pool:
        pool.submit(write, folder).result()
    assert held(folder) == dict.fromkeys(NAMES, b"new") | {"notes.txt": b"mine", "a.pdf.bak": b"old a"}


@pytest.mark.parametrize("call", range(3))
def test_a_full_disk_changes_nothing(folder: Path, monkeypatch: pytest.MonkeyPatch, call: int) -> None:
    monkeypatch.setattr(os, "fsync", failing(os.fsync, errno.ENOSPC, call))
    with pytest.raises(ProjectUnwritable, match="not enough disk space"):
        write(folder)
    assert held(folder) == BEFORE


@pytest.mark.parametrize("has_links", [True, False])
@pytest.mark.parametrize("name", ["a.pdf", "b.pdf", "c.docx"])
def test_a_lock_midway_undoes_the_renames(
    folder: Path, monkeypatch: pytest.MonkeyPatch, name: str, *, has_links: bool
) -> None:
    real, modified = os.replace, (folder / "a.pdf").stat().st_mtime_ns
    monkeypatch.setattr(
        os, "replace", lambda old, new: (failing(real, errno.EACCES, 0) if Path(new).name == name else real)(old, new)
    )
    if not has_links:
        monkeypatch.setattr(os, "link", failing(os.link, errno.EPERM, 0, 1))
    with pytest.raises(ProjectUnwritable, match=f"{name} is open in another program"):
        write(folder)
    assert held(folder) == BEFORE
    assert (folder / "a.pdf").stat().st_mtime_ns == modified


def test_ctrl_c_after_every_rename_changes_nothing(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    real = os.replace

    def interrupted(old: Path, new: Path) -> None:
        real(old, new)
        signal.raise_signal(signal.SIGINT)

    monkeypatch.setattr(os, "replace", interrupted)
    with pytest.raises(KeyboardInterrupt):
        write(folder)
    assert held(folder) == BEFORE


def test_a_late_cancel_removes_the_new_folders(folder: Path) -> None:
    def cancel() -> None:
        raise CancelledError

    with pytest.raises(CancelledError):
        write(folder / "client" / "1.1", cancel)
    assert held(folder) == BEFORE


def test_a_file_that_cannot_be_restored_is_kept_and_named(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(os, "replace", failing(os.replace, errno.EIO, 2, 3))
    with pytest.raises(ProjectUnwritable, match=r"c\.docx could not be restored") as raised:
        write(folder)
    (kept,) = (name for name, data in held(folder).items() if data == b"old c")
    assert kept in str(raised.value.hint)
    assert INCOMPLETE_NOTE in held(folder)


def test_a_file_in_place_of_the_folder_is_named(folder: Path) -> None:
    with pytest.raises(ProjectUnwritable, match=r"notes\.txt is not a folder"):
        write(folder / "notes.txt" / "1.1")
