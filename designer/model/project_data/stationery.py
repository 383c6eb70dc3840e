"""The firm's stationery: the PDF pages on which its documents are printed."""

import base64
from enum import StrEnum
from typing import Self

from pydantic import Field, model_validator

from designer.base.errors import IntegrityBroken
from designer.base.frozen import Frozen
from designer.base.texts import msg

MAX_STATIONERY_BYTES = 8 * 1024 * 1024
"""The limit for the three files together."""
LEAST_MARGIN_MM, MOST_MARGIN_MM = 5, 60
"""The range of a letterhead's top and bottom margins."""
LEAST_SIDE_MM, MOST_SIDE_MM = 15, 30
"""The range of its side margins. Wider ones would make the labels of diagrams too small to read."""
_PDF = r"^JVBERi0[A-Za-z0-9+/]*={0,2}$"


class StationeryPart(StrEnum):
    """The three files, by their fields in ``Stationery``."""

    COVER = "cover"
    LETTERHEAD = "letterhead"
    CLOSING_PAGES = "closing_pages"


class FirmPdf(Frozen):
    """A PDF file in Base64.

    If it ``is_rendered``, its pages are pictures, and ``text`` has their words, in which a template looks for the
    client's name. Any other PDF is rendered when it is printed.
    """

    pdf: str = Field(pattern=_PDF, repr=False)
    is_rendered: bool = False
    text: str = Field(default="", repr=False)

    @property
    def file(self) -> bytes:
        return base64.b64decode(self.pdf)


class FirmCover(FirmPdf):
    """The firm's cover, a PDF of one page. The title block's middle is ``title_percent`` of its height from the top."""

    title_percent: int = Field(default=50, ge=0, le=100)


class Letterhead(FirmPdf):
    """The firm's letterhead, a PDF of one page. Nothing is printed in its margins, not even a header or footer."""

    top_mm: int = Field(default=30, ge=LEAST_MARGIN_MM, le=MOST_MARGIN_MM)
    bottom_mm: int = Field(default=25, ge=LEAST_MARGIN_MM, le=MOST_MARGIN_MM)
    side_mm: int = Field(default=21, ge=LEAST_SIDE_MM, le=MOST_SIDE_MM)


class Stationery(Frozen):
    """The firm's cover, letterhead and closing pages, each of them optional.

    Raises ``IntegrityBroken`` if the files together exceed ``MAX_STATIONERY_BYTES``.
    """

    cover: FirmCover | None = None
    letterhead: Letterhead | None = None
    closing_pages: FirmPdf | None = None

    @model_validator(mode="after")
    def _check_size(self) -> Self:
        if sum(len(file.pdf) for file in self.files.values()) * 3 // 4 > MAX_STATIONERY_BYTES:
            raise stationery_too_large()
        return self

    @property
    def files(self) -> dict[StationeryPart, FirmPdf]:
        """The parts that the firm has given."""
        return {part: getattr(self, part) for part in StationeryPart if getattr(self, part) is not None}

    @property
    def is_rendered(self) -> bool:
        """Whether all parts are stored as pictures. Reading any other part takes as long as rendering it."""
        return all(file.is_rendered for file in self.files.values())

    def with_files_of(self, other: Stationery) -> Self:
        """Return a copy in which the other's files replace or complete these."""
        return self.evolve(**{part.value: file for part, file in other.files.items()})


def stationery_too_large() -> IntegrityBroken:
    text = msg(
        "The cover, the letterhead and the closing pages may have {most}\u00a0MiB together. "
        "Save them with smaller pictures.",
        most=MAX_STATIONERY_BYTES >> 20,
    )
    return IntegrityBroken("stationery-too-large", text)
