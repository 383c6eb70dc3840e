"""What the architect adds to the document: own wording, chapter texts, images, the order of chapters, a template."""

import base64
from enum import StrEnum
from typing import Annotated, Literal, Self

from pydantic import Field

from designer.base.errors import IntegrityBroken
from designer.base.frozen import Frozen
from designer.base.texts import msg
from designer.model.project_data.stationery import Stationery

OWN_PREFIX = "own-"
MAX_MARKDOWN = 100_000
MAX_TITLE = MAX_COMPANY = 120
MAX_FOOTER = 200
MAX_LOGO_BYTES = 512 * 1024
MAX_WORD_BYTES = 8 * 1024 * 1024
MAX_SLIDE_MASTER_BYTES = 16 * 1024 * 1024
MAX_IMAGES_BYTES = 10 * 1024 * 1024
"""The limit for all images of a project together."""

ChapterKey = Annotated[str, Field(pattern=r"^[a-z][a-z0-9-]{0,39}$")]
"""The name of a generated chapter, or ``own-`` and a number for one that the architect added."""
_Colour = Annotated[str, Field(pattern=r"^(#[0-9a-fA-F]{6})?$")]
_PNG_OR_JPEG = r"^((iVBORw0KGg|/9j/)[A-Za-z0-9+/]*={0,2})?$"
_ZIP = r"^(UEsD([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?)?$"


class ChapterText(Frozen):
    """The architect's Markdown for a chapter. ``title`` names an own chapter, or renames a generated one."""

    chapter: ChapterKey
    title: str = Field(default="", max_length=MAX_TITLE)
    markdown: str = Field(default="", max_length=MAX_MARKDOWN)

    @property
    def is_own(self) -> bool:
        return self.chapter.startswith(OWN_PREFIX)


class OwnPassage(Frozen):
    """The architect's Markdown for the generated passage of this ``name``, in one ``language``.

    An empty ``text`` hides the passage, and None says that the generated text was checked and is to be printed.
    ``generated`` is what the program wrote at that time, about the variant ``design``; it ``is_general`` if it held no
    value of the project. A slide's passage also keeps the architect's ``long_text`` that it was checked against.

    With None for ``generated``, the choice holds whatever the program writes. With None for ``design``, the text is
    printed for every variant, also while it is to check.
    """

    name: str = Field(min_length=1, max_length=400)
    language: str = Field(min_length=1, max_length=20)
    text: str | None = Field(default=None, max_length=MAX_MARKDOWN)
    generated: str | None = ""
    design: str | None = Field(default="", max_length=80)
    long_text: str = Field(default="", max_length=MAX_MARKDOWN)
    is_general: bool = False


class StoredImage(Frozen):
    """A PNG or JPEG file in Base64, which a chapter's text shows with ``![caption](name)``."""

    name: str = Field(pattern=r"^[A-Za-z0-9][A-Za-z0-9._-]{0,79}$")
    data: str = Field(pattern=_PNG_OR_JPEG, repr=False)

    @classmethod
    def of(cls, name: str, file: bytes) -> Self:
        return cls(name=name, data=base64.b64encode(file).decode())


def check_images_fit(images: tuple[StoredImage, ...]) -> None:
    """Raise ``IntegrityBroken`` if the images exceed ``MAX_IMAGES_BYTES``."""
    if sum(len(image.data) for image in images) * 3 // 4 > MAX_IMAGES_BYTES:
        raise IntegrityBroken(
            "images-too-large",
            msg(
                "A project holds at most {most}\u00a0MiB of images. Remove an image or choose a smaller one.",
                most=MAX_IMAGES_BYTES // 1024**2,
            ),
        )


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
    ``names_program`` prints the program's name and the project's fingerprint. ``word_styles`` is a .docx file in
    Base64, whose styles, headers, footers and own pages a Word document takes. ``slide_master`` is a .pptx file
    without slides, also in Base64. The ``stationery`` is for the PDF.
    """

    company: str = Field(default="", max_length=MAX_COMPANY)
    footer: str = Field(default="", max_length=MAX_FOOTER)
    logo: str = Field(default="", max_length=(MAX_LOGO_BYTES + 2) // 3 * 4, pattern=_PNG_OR_JPEG)
    heading_colour: _Colour = ""
    accent_colour: _Colour = ""
    paper: Paper = Paper.A4
    names_program: bool = True
    word_styles: str = Field(default="", max_length=(MAX_WORD_BYTES + 2) // 3 * 4, pattern=_ZIP, repr=False)
    slide_master: str = Field(default="", max_length=(MAX_SLIDE_MASTER_BYTES + 2) // 3 * 4, pattern=_ZIP, repr=False)
    stationery: Stationery = Stationery()

    @property
    def word_file(self) -> bytes | None:
        return base64.b64decode(self.word_styles) or None

    @property
    def slide_master_file(self) -> bytes | None:
        return base64.b64decode(self.slide_master) or None
