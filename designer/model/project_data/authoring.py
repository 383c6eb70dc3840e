"""What the architect adds to the document: chapter texts, the order of chapters, and the template."""

from enum import StrEnum
from typing import Annotated, Literal

from pydantic import Field

from designer.base.frozen import Frozen

OWN_PREFIX = "own-"
MAX_MARKDOWN = 100_000
MAX_TITLE = MAX_COMPANY = 120
MAX_FOOTER = 200
MAX_LOGO_BYTES = 512 * 1024

ChapterKey = Annotated[str, Field(pattern=r"^[a-z][a-z0-9-]{0,39}$")]
"""The name of a generated chapter, or ``own-`` and a number for one that the architect added."""
_Colour = Annotated[str, Field(pattern=r"^(#[0-9a-fA-F]{6})?$")]
_PNG_OR_JPEG = r"^((iVBORw0KGg|/9j/)[A-Za-z0-9+/]*={0,2})?$"


class ChapterText(Frozen):
    """The architect's Markdown for a chapter. ``title`` names an own chapter, or renames a generated one."""

    chapter: ChapterKey
    title: str = Field(default="", max_length=MAX_TITLE)
    markdown: str = Field(default="", max_length=MAX_MARKDOWN)

    @property
    def is_own(self) -> bool:
        return self.chapter.startswith(OWN_PREFIX)


class Outline(Frozen):
    """The order of one document type's chapters, and those omitted. Chapters not named keep their default place."""

    profile: Literal["hld", "lld", "as-built"]
    order: tuple[ChapterKey, ...] = ()
    omitted: tuple[ChapterKey, ...] = ()


class Paper(StrEnum):
    """The paper size."""

    A4 = "a4"
    LETTER = "letter"


class Template(Frozen):
    """A company's branding. ``logo`` is a PNG or JPEG file in Base64; colours are ``#rrggbb`` or empty.

    ``heading_colour`` is for the title and headings, ``accent_colour`` for rules, the cover's mark and links.
    ``names_program`` prints the program's name and the project's fingerprint.
    """

    company: str = Field(default="", max_length=MAX_COMPANY)
    footer: str = Field(default="", max_length=MAX_FOOTER)
    logo: str = Field(default="", max_length=(MAX_LOGO_BYTES + 2) // 3 * 4, pattern=_PNG_OR_JPEG)
    heading_colour: _Colour = ""
    accent_colour: _Colour = ""
    paper: Paper = Paper.A4
    names_program: bool = True
