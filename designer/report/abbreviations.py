"""Explain RTO and RPO where the body of a document first uses them. Which chapter that is depends on the design."""

import re
from collections.abc import Mapping
from dataclasses import replace

from designer.base.texts import Translator, msg
from designer.report.chapter import Chapter
from designer.report.content import Block, Paragraph, Prose, Section, texts_in

_ABBREVIATION = re.compile(r"\bR[TP]O\b")
_EXPLANATION = Paragraph(
    msg(
        "The recovery time objective (RTO) is the longest acceptable outage. The recovery point objective (RPO) is "
        "the longest period whose data may be lost."
    )
)


def with_rto_and_rpo_explained(
    chapters: Mapping[str, tuple[Block, ...]], translator: Translator
) -> dict[str, tuple[Block, ...]]:
    """Add the explanation to the first chapter that needs it. The summary has no room for it."""
    for key, blocks in chapters.items():
        for place, section in enumerate(blocks):
            if key != Chapter.SUMMARY and isinstance(section, Section) and _uses_them(section.blocks, translator):
                explained = (*blocks[:place], _explained(section, translator), *blocks[place + 1 :])
                return {**chapters, key: explained}
    return dict(chapters)


def _explained(section: Section, translator: Translator) -> Section:
    """The explanation follows a paragraph that uses the terms, and precedes a table or a list."""
    blocks = section.blocks
    place = next(place for place, block in enumerate(blocks) if _uses_them((block,), translator))
    if isinstance(blocks[place], Paragraph | Prose):
        place += 1
    return replace(section, blocks=(*blocks[:place], _EXPLANATION, *blocks[place:]))


def _uses_them(blocks: tuple[Block, ...], translator: Translator) -> bool:
    return any(_ABBREVIATION.search(translator.render(text)) for text in texts_in(blocks))
