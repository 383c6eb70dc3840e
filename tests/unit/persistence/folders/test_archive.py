"""Files that must be kept survive every way in which an export can end, and leftovers are cleared."""

import errno
import os
import shutil
import time
from concurrent.futures import CancelledError
from pathlib import Path

import pytest

from designer.base.errors import ProjectUnwritable
from designer.persistence.folders.archive import FilesToKeep, folder_name
from designer.persistence.folders.file_set import INCOMPLETE_NOTE, write_together

NAMES = ("runbook.md", "tables.xlsx", "hld.pdf")
SENT = dict.fromkeys(NAMES, b"sent")
NEW = dict.fromkeys(NAMES, b"new")
ARCHIVED = {f"1.0/{name}": b"sent" for name in NAMES}


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    (tmp_path / "out").mkdir()
    for name, data in SENT.items():
        (tmp_path / "out" / name).write_bytes(data)
    return tmp_path / "out"


def held(folder: Path) -> dict[str, bytes]:
    return {path.relative_to(folder).as_posix(): path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def export(folder: Path, contents: dict[str, bytes] = NEW, **options: object) -> object:
    def find_kept() -> FilesToKeep | None:
        sent = tuple(folder / name for name in NAMES if held(folder).get(name) == b"sent")
        return FilesToKeep("1.0", sent) if sent else None

    files = {folder / name: data for name, data in contents.items()}
    return write_together(folder, files, find_kept=find_kept, **options)


def test_a_file_that_is_not_written_again_moves_too_and_an_equal_one_is_written(folder):
    modified = (folder / "hld.pdf").stat().st_mtime_ns
    assert export(folder, {"hld.pdf": b"sent"}).moved[1] == folder / "1.0"
    assert held(folder) == ARCHIVED | {"hld.pdf": b"sent"}
    assert (folder / "1.0/hld.pdf").stat().st_mtime_ns == modified


def test_an_existing_folder_or_file_of_that_name_stays_as_it_is(folder):
    (folder / "1.0").mkdir()
    (folder / "1.0/hld.pdf").write_bytes(b"signed")
    (folder / "1.0 (2)").write_bytes(b"a file")
    export(folder)
    archived = {f"1.0 (3)/{name}": b"sent" for name in NAMES}
    assert held(folder) == NEW | archived | {"1.0/hld.pdf": b"signed", "1.0 (2)": b"a file"}


@pytest.mark.parametrize(
    ("version", "name"),
    [
        ("1.0", "1.0"),
        ("Návrh č. 2", "Návrh č. 2"),
        ("../1", "-1"),
        ("..", "_"),
        ("C:\\1", "C--1"),
        ('1/2 "a"?.', "1-2 -a--"),
        ("con", "_con"),
        ("NUL.1", "_NUL.1"),
    ],
)
def test_a_version_names_one_folder_on_every_system(version, name):
    assert folder_name(version) == name


def test_a_cancel_takes_the_move_back(folder):
    def cancel():
        raise CancelledError

    with pytest.raises(CancelledError):
        export(folder, confirm=cancel)
    assert sorted(path.name for path in folder.iterdir()) == sorted(NAMES)
    assert held(folder) == SENT


def test_the_copy_stays_if_the_files_cannot_be_put_back(folder, monkeypatch):
    real = os.replace

    def refused(old, new):
        if Path(new) == folder / "hld.pdf":
            raise OSError(errno.EIO, "refused")
        real(old, new)

    monkeypatch.setattr(os, "replace", refused)
    with pytest.raises(ProjectUnwritable, match="could not be restored"):
        export(folder)
    assert ARCHIVED.items() <= held(folder).items()


@pytest.mark.every_case
def test_a_kill_after_any_step_loses_nothing_and_the_next_export_tidies_up(folder, tmp_path, monkeypatch):
    """A copy of the folder taken after a step is what a kill at that moment leaves."""
    killed = []

    def watched(real):
        def call(*arguments, **options):
            real(*arguments, **options)
            killed.append(shutil.copytree(folder, tmp_path / f"killed-{len(killed)}"))

        return call

    with monkeypatch.context() as patch:
        for name in ("replace", "rename", "unlink"):
            patch.setattr(os, name, watched(getattr(os, name)))
        export(folder)

    assert len(killed) > 3 * len(NAMES)
    for left in killed:
        files = held(left)
        shown = [files[name] for name in NAMES if name in files]
        assert SENT.items() <= files.items() or ARCHIVED.items() <= files.items()
        assert len(set(shown)) <= 1
        if 0 < shown.count(b"new") < len(NAMES):
            assert INCOMPLETE_NOTE in files
        export(left)
        assert held(left) == NEW | ARCHIVED


def test_a_second_export_leaves_a_running_one_alone(folder):
    def second_export():
        before = held(folder)
        with pytest.raises(ProjectUnwritable, match="Another export is writing"):
            export(folder)
        assert held(folder) == before
        assert any(name.endswith(".tmp") for name in before)

    export(folder, confirm=second_export)
    assert held(folder) == NEW | ARCHIVED


def test_the_temporary_file_of_a_save_goes_only_once_it_is_old(folder, monkeypatch):
    ours, foreign = folder / ".geocluster-0123456789ab.tmp", folder / ".geocluster-notes.tmp"
    ours.touch()
    foreign.touch()
    export(folder)
    assert ours.exists()
    tomorrow = time.time() + 86_400
    monkeypatch.setattr(time, "time", lambda: tomorrow)
    export(folder)
    assert (ours.exists(), foreign.exists()) == (False, True)
