"""Explain abbreviations where the body of a document first uses them. Which chapter that is depends on the design."""

import re
from collections.abc import Mapping
from copy import replace

from designer.base.texts import Translator, msg
from designer.report.chapter import Chapter
from designer.report.content import Block, Paragraph, Prose, Section, texts_in

_EXPLANATIONS = {
    r"\bR[TP]O\b": Paragraph(
        msg(
            "The recovery time objective (RTO) is the longest acceptable outage. The recovery point objective (RPO) "
            "is the largest acceptable loss of data, measured in time."
        ),
        name="abbreviations/rto-and-rpo",
    ),
    r"\bS2D\b": Paragraph(
        msg("S2D stands for Storage Spaces Direct, which builds shared storage from the servers' own drives."),
        name="abbreviations/s2d",
    ),
}
"""These have their full names, since their chapter varies."""


def with_abbreviations_explained(
    chapters: Mapping[str, tuple[Block, ...]], translator: Translator
) -> dict[str, tuple[Block, ...]]:
    """Add each explanation to the first chapter that needs it. The summary has no room for them."""
    explained = dict(chapters)
    for pattern in _EXPLANATIONS:
        for key, blocks in explained.items():
            if key != Chapter.SUMMARY and (longer := _explained(blocks, pattern, translator)):
                explained[key] = longer
                break
    return explained


def explains_abbreviation(paragraph: Paragraph) -> bool:
    return any(paragraph.name == explanation.name for explanation in _EXPLANATIONS.values())


def _explained(blocks: tuple[Block, ...], pattern: str, translator: Translator) -> tuple[Block, ...] | None:
    """Insert the explanation; None if no block uses the term.

    It follows a paragraph, and precedes a table or a list, but never opens a chapter.
    """
    for place, block in enumerate(blocks):
        if isinstance(block, Section):
            if inner := _explained(block.blocks, pattern, translator):
                return (*blocks[:place], replace(block, blocks=inner), *blocks[place + 1 :])
        elif any(re.search(pattern, translator.render(text)) for text in texts_in((block,))):
            end = place + 1 if place == 0 or isinstance(block, Paragraph | Prose) else place
            while end < len(blocks) and _has_label(block) and _has_label(blocks[end]):  # these form a list
                end += 1
            return (*blocks[:end], _EXPLANATIONS[pattern], *blocks[end:])
    return None


def _has_label(block: Block) -> bool:
    return isinstance(block, Paragraph) and bool(block.label)
