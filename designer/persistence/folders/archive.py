"""Copies of files, in a subfolder or beside the original. Each appears whole or not at all, and replaces nothing."""

import filecmp
import itertools
import os
import re
import shutil
from collections.abc import Collection, Iterator
from contextlib import suppress
from functools import partial
from pathlib import Path

from msgspec import Struct

from designer.persistence.files import flush_folder, temporary_path, write_atomically
from designer.persistence.folders.claim import EXPORT_TAG
from designer.persistence.windows_files import copy_access_list, is_device_name, with_retries

_NOT_IN_A_NAME = re.compile(r'[<>:"|?*/\\\x00-\x1f]')


class FilesToKeep(Struct, frozen=True):
    """The files of an issued version or a draft, and the ``name`` after which their subfolder is called."""

    name: str
    files: tuple[Path, ...]
    is_draft: bool = False


def folder_name(name: str) -> str:
    """Return the nearest name that is one visible folder on every system: ``1/2: final.`` becomes ``1-2- final``."""
    plain = _NOT_IN_A_NAME.sub("-", name).strip(". ")
    if not plain or is_device_name(plain):
        return f"_{plain}"
    return plain


def find_archive(folder: Path, kept: FilesToKeep) -> Path | None:
    """Return the subfolder that already holds an identical copy of each file, if any."""
    names = [path.name for path in kept.files]
    for archive in itertools.takewhile(os.path.lexists, _candidates(folder, kept.name)):
        identical, _different, _missing = filecmp.cmpfiles(folder, archive, names, shallow=False)
        if len(identical) == len(names) and not archive.samefile(folder):
            return archive
    return None


def create_archive(folder: Path, kept: FilesToKeep, reserved: Collection[Path] = ()) -> Path:
    """Copy the files into a new subfolder, which is none of ``reserved``, and return it. Raises ``OSError``."""
    unused = itertools.filterfalse(os.path.lexists, _candidates(folder, kept.name))
    archive = next(path for path in unused if path not in reserved)
    unfinished = temporary_path(archive, EXPORT_TAG)
    unfinished.mkdir()
    try:
        for path in kept.files:
            copy_file(path, unfinished / path.name)
        with_retries(partial(unfinished.rename, archive))
    except BaseException:
        shutil.rmtree(unfinished, ignore_errors=True)
        raise
    flush_folder(folder)
    return archive


def unused_copy_path(path: Path) -> Path:
    """Return the first of ``hld.kept-1.docx``, ``hld.kept-2.docx`` and so on that does not exist."""
    copies = (path.with_stem(f"{path.stem}.kept-{number}") for number in itertools.count(1))
    return next(itertools.filterfalse(os.path.lexists, copies))


def copy_file(original: Path, copy: Path) -> None:
    """Copy the content, the date and the permissions. Raises ``OSError``."""
    write_atomically(original.read_bytes(), copy)
    with suppress(OSError):  # some network drives refuse it
        shutil.copystat(original, copy)
    copy_access_list(original, copy)


def _candidates(folder: Path, name: str) -> Iterator[Path]:
    """Yield ``1.0``, ``1.0 (2)``, ``1.0 (3)`` and so on."""
    plain = folder_name(name)
    yield folder / plain
    for number in itertools.count(2):
        yield folder / f"{plain} ({number})"
