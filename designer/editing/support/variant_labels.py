"""Labels of variants. A variant is named by its shape, such as 2+1, until the user names it."""

import re
from collections.abc import Sequence
from copy import replace

from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.products import products_of
from designer.model.project import Project
from designer.model.site import SiteRole
from designer.planning.labels import distinguishing_product, label_beside, label_of
from designer.planning.platforms import platform_of
from designer.planning.storage_choice import is_unstretched

EMPTY_LABEL = "Design"
_CZECH_LABELS = replace(ENGLISH_NAMES, one_site="{nodes}+0 lokální", stretched="{nodes} roztažený")
"""A project may have been made in either language, and this layer cannot read the catalogue."""
_ONE_SITE_SPELLINGS = {", one site": "+0 single-site", ", jedna lokalita": "+0 lokální"}
"""Other spellings of a single site's automatic label, each with the usual one."""
_NUMBER = re.compile(r" \(\d+\)$")


def shape_label(design: Design, words: DefaultNames = ENGLISH_NAMES) -> str:
    """Return the node counts of the primary and the secondary site, or the label of a variant without nodes."""
    primary, secondary = design.node_count(SiteRole.PRIMARY), design.node_count(SiteRole.SECONDARY)
    if primary and is_unstretched(design) and (secondary or design.is_single_site):
        return label_of(primary, secondary, platform_of(design).product, words)
    return f"{primary}+{secondary}" if primary or secondary else EMPTY_LABEL


def is_named_by_shape(design: Design) -> bool:
    return _NUMBER.sub("", design.label) == shape_label(design)


def with_following_label(
    project: Project, before: Design, after: Design, words: DefaultNames = ENGLISH_NAMES
) -> Design:
    """Rename an edited variant of the project if its automatic label names a shape or product that it has lost."""
    if after.label != before.label or _shape(before) == _shape(after):
        return after
    language = _language_of_label(before, words)
    if language is None:
        return after
    others = [design for design in project.designs if design.id != before.id]
    label = shape_label(after, language)
    if not is_named_by_shape(before):
        label = label_beside(after.evolve(label=label), others, language)
    if label == _NUMBER.sub("", before.label):
        return after
    return after.evolve(label=free_label(project, label))


def with_distinct_labels(before: Project, project: Project) -> Project:
    """Where an edit has brought stretched variants on different products together, let automatic labels name them.

    Only a variant that is new or has another product is renamed. One that is recommended or was issued keeps the name
    that the client knows.
    """
    old, new = _products(before), _products(project)
    if old == new:
        return project
    for design in project.designs:
        if old.get(design.id) == new[design.id] or design.id in project.presented_ids:
            continue
        if label := _product_label_among(design, project.designs):
            project = project.with_design(design.evolve(label=free_label(project, label)))
    return project


def free_label(project: Project, wanted: str) -> str:
    """Return ``wanted``, with a number in parentheses if it is taken; labels such as 2+1 must not be incremented."""
    labels = {design.label for design in project.designs}
    label, number = " ".join(wanted.split()), 1
    while label in labels:
        number += 1
        label = f"{wanted[:100]} ({number})"
    return label


def _product_label_among(design: Design, designs: Sequence[Design]) -> str | None:
    """Return the label with its product that replaces the design's automatic one; None if that can stay."""
    if not distinguishing_product(design, designs) or not _language_of_label(design, ENGLISH_NAMES):
        return None
    label = label_beside(design.evolve(label=shape_label(design)), designs, ENGLISH_NAMES)
    return None if label == _NUMBER.sub("", design.label) else label


def _shape(design: Design) -> tuple[str, str]:
    return shape_label(design), platform_of(design).product.id


def _products(project: Project) -> dict[str, list[str]]:
    return {design.id: [product.id for product in products_of(design)] for design in project.designs}


def _language_of_label(design: Design, preferred: DefaultNames) -> DefaultNames | None:
    """Return the words in which the program would have given this label; None if it was typed."""
    if design.label == design.typed_label:
        return None
    # An older file does not record what was typed, so the label must also read like an automatic one.
    label = _NUMBER.sub("", design.label).replace(" (S2D)", " S2D")
    for spelling, usual in _ONE_SITE_SPELLINGS.items():
        label = label.replace(spelling, usual)
    product = platform_of(design).product
    for words in (preferred, ENGLISH_NAMES, _CZECH_LABELS):
        shape = shape_label(design, words)
        with_product = (f"{shape} {name}" for name in (product.label, product.short_label))
        if label in {shape, words.stretched.replace("{nodes}", shape), *with_product}:
            return words
    return None
