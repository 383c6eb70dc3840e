"""Which of the architect's texts can become outdated, and the keys under which a project keeps their bases.

A long text counts paragraph by paragraph, so that adding one does not confirm the price in another.
"""

import hashlib
import re

from designer.model.products import typed_product_names
from designer.model.project import Project
from designer.model.project_data.authoring import ChapterText, OwnPassage
from designer.model.project_data.register import DocumentDetails
from designer.model.storage.catalogue import CHOICES, PRODUCTS

REASON_PLACE = "reason"
"""Where the architect says why they recommend a variant."""

_CONCLUSIONS = ("summary/", "slides/", REASON_PLACE)
"""A sentence here, such as "Nobody has to step in", can stop being true without a figure or a name."""
_KEY_LENGTH = 16
_DIGIT = re.compile(r"\d")
_BLANK_LINE = re.compile(r"(\n[ \t\r]*\n)")
_STORAGE_NAMES = frozenset(name for product in (*CHOICES, *PRODUCTS) for name in (product.label, product.short_label))


def has_digit(text: str) -> bool:
    return _DIGIT.search(text) is not None


def can_become_outdated(place: str, text: str, project: Project) -> bool:
    """Whether the text stands among the conclusions, or holds a digit or the name of a variant, a tier or a product.

    ``place`` is the name of a passage, or of another place in which the architect types.
    """
    if (text and place.startswith(_CONCLUSIONS)) or has_digit(text):
        return True
    names = {design.label for design in project.designs} | _STORAGE_NAMES
    names.update(name for design in project.designs for name in typed_product_names(design))
    names.update(tier.name for design in project.designs for tier in design.cluster.requirements.tiers)
    if project.prices.product_list is not None:
        names.update(product.name for product in project.prices.product_list.products)
    # Services have ordinary names, such as "Training", so only the chosen ones count.
    own_costs = (cost for design in project.designs for cost in design.cluster.costs.named_costs)
    names.update(cost.list_row.name for cost in (*project.prices.named_costs, *own_costs) if cost.list_row)
    return any(name and name in text for name in names)


def paragraphs_of(text: str) -> list[str]:
    stripped = (paragraph.strip() for paragraph in _BLANK_LINE.split(text))
    return [paragraph for paragraph in stripped if paragraph]


def with_paragraph_replaced(text: str, old: str, new: str) -> str:
    """Return the text with the paragraph ``old`` replaced by ``new``. The rest stays exactly as it was typed.

    ``old`` may also be the whole text.
    """
    if text.strip() == old.strip():
        return new
    parts = _BLANK_LINE.split(text)
    for index, part in enumerate(parts):
        if part.strip() == old:
            parts[index] = part.replace(old, new)
    return "".join(parts).strip()


def text_key(place: str, text: str) -> str:
    """Return the key of a paragraph in a place, such as a chapter or an entry of a register."""
    return hashlib.sha256(f"{place}\n{text}".encode(errors="replace")).hexdigest()[:_KEY_LENGTH]


def chapter_place(chapter: ChapterText) -> str:
    return f"text:{chapter.chapter}"


def passage_place(passage: OwnPassage) -> str:
    return f"{passage.name} ({passage.language})"


def passage_text_key(passage: OwnPassage) -> str:
    """Return the key of a reworded passage. It has only one, because it is reworded and confirmed as a whole."""
    return text_key(passage_place(passage), passage.text or "")


def keys_with_figures(details: DocumentDetails) -> set[str]:
    """Return the keys of the chapters' texts and the passages that hold a digit."""
    keys = {passage_text_key(passage) for passage in details.passages if has_digit(passage.text or "")}
    for chapter in details.chapters:
        for paragraph in (*paragraphs_of(chapter.title), *paragraphs_of(chapter.markdown)):
            if has_digit(paragraph):
                keys.add(text_key(chapter_place(chapter), paragraph))
    return keys
