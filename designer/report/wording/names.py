"""Complete the names that a chapter gives its blocks. Projects store the results, so their form is fixed.

A full name is the chapter's key, the names of the sections around the block, and the block's own name:
``scenarios/praha-lost/result``. A heading is ``…/heading``, and a table's note is ``…/note``. The low-level design and
the as-built document cover the same subjects in other words, so their names begin with ``lld/`` and ``as-built/``.
Paragraphs that follow each other under one name are one passage.
"""

from collections import Counter
from copy import replace

from msgspec import structs

from designer.report.content import Block, Commands, Landscape, PageBreak, Paragraph, Section, TableOfContents, walk
from designer.report.profile import Profile

SLIDES = "slides"
REPEATED = "~"
"""Marks a name that a chapter gave twice by mistake, as in ``nodes/facts~2``. The tests allow none."""
_CHAPTER_TEXT = "text:"
_FULL = "/"


def chapter_scope(profile: Profile, chapter: str) -> str:
    return chapter if profile is Profile.HLD else f"{profile.value}/{chapter}"


def profile_of(name: str) -> Profile:
    """Return the document that a passage belongs to. The slides go with the high-level design."""
    first_word = name.partition("/")[0]
    return Profile(first_word) if first_word in tuple(Profile) else Profile.HLD


def name_in_document(name: str) -> str:
    """Return the name without its document: ``summary/need`` for ``lld/summary/need``."""
    return name.removeprefix(f"{profile_of(name).value}/")


def chapter_of(name: str) -> str:
    """Return the key of the chapter that a passage or a chapter's text belongs to, or ``SLIDES``."""
    return chapter_of_text(name) or name_in_document(name).partition("/")[0]


def full_name(name: str) -> str:
    """Mark a name as complete, for a passage that keeps it although it has moved to another chapter."""
    return f"{_FULL}{name}"


def note_name(table_name: str) -> str:
    return f"{table_name}/note"


def chapter_text_name(chapter: str) -> str:
    """Return what marks the blocks of the architect's text for a chapter. They replace no generated passage."""
    return f"{_CHAPTER_TEXT}{chapter}"


def chapter_of_text(name: str) -> str | None:
    """Invert :func:`chapter_text_name`; None for the name of a passage."""
    return name.removeprefix(_CHAPTER_TEXT) if name.startswith(_CHAPTER_TEXT) else None


def with_full_names(blocks: tuple[Block, ...], scope: str) -> tuple[Block, ...]:
    """Name the blocks of one chapter. Its first section is the chapter itself, and needs no name of its own."""
    first_section = next((block for block in walk(blocks) if isinstance(block, Section)), None)
    return _Namer(first_section).all_named(blocks, scope)


def continues_passage(previous: Block | None, block: Block) -> bool:
    are_paragraphs = isinstance(previous, Paragraph) and isinstance(block, Paragraph)
    return are_paragraphs and bool(name_of(block)) and name_of(previous) == name_of(block)


def name_of(block: Block | None) -> str:
    """Return nothing for a block that can have no name, such as a page break."""
    return getattr(block, "name", "")


def marked(blocks: tuple[Block, ...], name: str) -> tuple[Block, ...]:
    """Give all the blocks of one of the architect's texts this name, so that a click on any of them finds the text."""
    result: list[Block] = []
    for block in blocks:
        if isinstance(block, Section):
            result.append(replace(block, blocks=marked(block.blocks, name), name=name))
        elif isinstance(block, Commands | PageBreak | TableOfContents | Landscape):
            result.append(block)
        else:
            result.append(structs.replace(block, name=name))
    return tuple(result)


class _Namer:
    def __init__(self, first_section: Section | None) -> None:
        self._first_section = first_section
        self._uses = Counter[str]()

    def all_named(self, siblings: tuple[Block, ...], scope: str) -> tuple[Block, ...]:
        result: list[Block] = []
        previous = None
        for block in siblings:
            if isinstance(block, Paragraph) and continues_passage(previous, block):
                result.append(replace(block, name=name_of(result[-1])))
            else:
                result.append(self._named(block, scope))
            previous = block
        return tuple(result)

    def _named(self, block: Block, scope: str) -> Block:
        if isinstance(block, Commands | PageBreak | TableOfContents):
            return block
        if isinstance(block, Landscape):
            return Landscape(self.all_named(block.blocks, scope))
        if block.name.startswith(_FULL):
            return structs.replace(block, name=block.name.removeprefix(_FULL))
        if not isinstance(block, Section):
            return structs.replace(block, name=self._unique(f"{scope}/{block.name}")) if block.name else block
        heading_name = ""
        if block is self._first_section:
            heading_name = f"{scope}/heading"
        elif block.name:
            scope = self._unique(f"{scope}/{block.name}")
            heading_name = f"{scope}/heading"
        return replace(block, blocks=self.all_named(block.blocks, scope), name=heading_name)

    def _unique(self, name: str) -> str:
        self._uses[name] += 1
        return name if self._uses[name] == 1 else f"{name}{REPEATED}{self._uses[name]}"
