"""Labels of variants. A variant is named by its shape, such as 2+1, until the user names it."""

import re

from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.project import Project
from designer.model.site import SiteRole
from designer.planning.labels import label_of
from designer.planning.platforms import platform_of
from designer.planning.storage_choice import is_unstretched

EMPTY_LABEL = "Design"
_POOLED = " (S2D)"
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
    """Rename an edited variant of the project if it was named by a shape that it no longer has."""
    label, old = shape_label(after, words), shape_label(before, words)
    if after.label != before.label or label == old:
        return after
    if is_named_by_shape(before):
        return after.evolve(label=free_label(project, label))
    # "3, one site" and "3+3 stretched" may be in any language, so only their numbers are recognised.
    counts = old.partition(",")[0]
    if not any(map(is_unstretched, project.designs)) or not re.fullmatch(
        rf"{re.escape(counts)}(, \w+)? \w+({re.escape(_POOLED)})?", before.label
    ):
        return after
    if before.architecture is after.architecture:
        wording = before.label.removeprefix(counts).removesuffix(_POOLED)
        label = label.partition(",")[0] + wording + _POOLED * label.endswith(_POOLED)
    return after.evolve(label=free_label(project, label))


def free_label(project: Project, wanted: str) -> str:
    """Return ``wanted``, with a number in parentheses if it is taken; labels such as 2+1 must not be incremented."""
    labels = {design.label for design in project.designs}
    label, number = " ".join(wanted.split()), 1
    while label in labels:
        number += 1
        label = f"{wanted[:100]} ({number})"
    return label
