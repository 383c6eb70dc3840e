"""Retention of discarded unsaved work, so that a wrong click does not destroy the only copy.

The autosave journal (:mod:`designer.persistence.journal`) is moved to a subfolder. Its name is prefixed with the time
it was discarded, because its modification time records when the work was written.
"""

from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from msgspec import Struct

from designer.persistence.journal import JOURNAL_SUFFIX, Recoverable, read_journal

DAYS_KEPT = 30
MOST_KEPT_MIB = 500
"""Above this total the oldest journals are deleted early; the newest is always kept."""

_FOLDER = "discarded"
_DAY_S = 86_400
_MIB = 1 << 20


class Discarded(Struct, frozen=True):
    """Discarded work that can be restored; ``at_s`` is when it was discarded, in Unix time."""

    work: Recoverable
    at_s: int


def set_aside(journal: Path, now_s: float) -> Path:
    """Move the journal to the discarded folder and return its new path. Raises ``OSError``, leaving it in place."""
    target = journal.parent / _FOLDER / f"{int(now_s)}-{journal.name}"
    target.parent.mkdir(parents=True, exist_ok=True)
    return journal.replace(target)


def restore_discarded(kept: Path) -> Path:
    """Move a discarded journal back and return its path. Raises ``OSError``, also if it has been purged."""
    return kept.replace(kept.parent.parent / kept.name.partition("-")[2])


def has_discarded(folder: Path) -> bool:
    """Return whether any discarded work exists under the journal folder."""
    return next(_discarded_paths(folder), None) is not None


def find_discarded(folder: Path) -> tuple[Discarded, ...]:
    """List the readable discarded work, most recently discarded first."""
    journals = ((_discard_time(path), read_journal(path)) for path in _discarded_paths(folder))
    readable = [Discarded(work, at_s) for at_s, work in journals if work is not None]
    return tuple(sorted(readable, key=lambda entry: (-entry.at_s, entry.work.journal.name)))


def purge_discarded(folder: Path, now_s: float) -> None:
    """Delete expired journals, and the oldest ones above the size limit."""
    taken = 0
    for place, path in enumerate(sorted(_discarded_paths(folder), key=_discard_time, reverse=True)):
        with suppress(OSError):  # another process may be purging too
            taken += path.stat().st_size
            is_old = now_s - _discard_time(path) > DAYS_KEPT * _DAY_S
            if is_old or (place and taken > MOST_KEPT_MIB * _MIB):
                path.unlink()


def _discarded_paths(folder: Path) -> Iterator[Path]:
    return (path for path in (folder / _FOLDER).glob(f"*-*{JOURNAL_SUFFIX}") if _discard_time(path))


def _discard_time(path: Path) -> int:
    """Parse the discard time from the file name; 0 for an unrelated file."""
    text = path.name.partition("-")[0]
    return int(text) if text.isdecimal() else 0
