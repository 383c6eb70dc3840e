"""What an export is asked to write, and what it returns."""

import shutil
from collections.abc import Collection, Mapping
from enum import StrEnum
from pathlib import Path
from typing import TYPE_CHECKING

from msgspec import Struct

from designer.base.texts import Language, Message, msg
from designer.editing.undo.command import Command
from designer.model.view import View
from designer.report.chapter import Chapter
from designer.report.described_variant import DescribedVariant
lazy from designer.runbook.dialect import Dialect

if TYPE_CHECKING:
    from designer.report.handover.checklist import ChecklistItem


class Deliverable(StrEnum):
    HLD = "hld"
    LLD = "lld"
    SLIDES = "slides"
    TABLES = "tables"
    RUNBOOK = "runbook"
    DIAGRAMS = "diagrams"
    ANIMATIONS = "animations"

    @property
    def label(self) -> Message:
        return _OFFERS[self][0]

    @property
    def suffixes(self) -> tuple[str, ...]:
        return _OFFERS[self][1]


_OFFERS = {
    Deliverable.HLD: (msg("High-level design"), ("pdf", "docx")),
    Deliverable.LLD: (msg("Low-level design"), ("pdf", "docx")),
    Deliverable.SLIDES: (msg("Slides"), ("pptx",)),
    Deliverable.TABLES: (msg("Tables"), ("xlsx",)),
    Deliverable.RUNBOOK: (msg("Runbook"), ("md", "ps1")),
    Deliverable.DIAGRAMS: (msg("Diagram"), ("svg", "png", "pdf", "drawio", "graphml")),
    Deliverable.ANIMATIONS: (msg("Animation"), ("html", "gif", "mp4")),
}
FORMAT_NAMES = {
    "pdf": "PDF",
    "docx": "Word",
    "pptx": "PowerPoint",
    "xlsx": "Excel",
    "md": "Markdown",
    "ps1": "PowerShell",
    "svg": "SVG",
    "png": "PNG",
    "drawio": "draw.io",
    "graphml": "GraphML",
    "html": "HTML",
    "gif": "GIF",
    "mp4": "MP4",
}


def offered_formats(deliverable: Deliverable) -> tuple[str, ...]:
    """Return the suffixes of the formats that this computer can write."""
    return tuple(suffix for suffix in deliverable.suffixes if suffix != "mp4" or shutil.which("ffmpeg"))


class HandoverOrder(Struct, frozen=True):
    """``ticks`` holds suffixes. A ``version`` is issued, with ``changes`` in place of the generated lines.

    The runbook is by default in the ``language`` of the other files, and in the ``dialect`` of the oldest node.
    ``with_design`` puts the design's data into the drawings that can be edited.
    While no variant has the star, the files describe the ``described`` one and recommend none.
    """

    folder: Path
    ticks: Mapping[Deliverable, Collection[str]]
    language: Language = "en"
    design_id: str | None = None
    version: str | None = None
    changes: tuple[Message | str, ...] | None = None
    reproducible: bool = False
    word_template: bytes | None = None
    views: tuple[View, ...] = tuple(View)
    without: frozenset[Chapter] = frozenset()
    dialect: Dialect | None = None
    runbook_language: Language | None = None
    with_design: bool = False
    described: DescribedVariant | None = None


class Handover(Struct, frozen=True):
    """The files that were written, and the ``command`` that records their version in the project.

    ``moved`` says where the issued version, the stale and the edited files that the folder held have gone.
    """

    files: tuple[Path, ...]
    command: Command | None
    design_id: str
    open_points: tuple[ChecklistItem, ...]
    checklist: tuple[ChecklistItem, ...]
    warnings: tuple[Message, ...]
    moved: Message | None = None
