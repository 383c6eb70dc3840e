"""The labels of variants that are named by their shape: 3+3, 3+2 Replica, and 3, one site."""

from collections import Counter
from collections.abc import Sequence

from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.planning.storage_change import node_counts
from designer.planning.storage_choice import storage_choice_of


def label_of(primary: int, secondary: int, *, is_replica: bool, words: DefaultNames = ENGLISH_NAMES) -> str:
    if not secondary:
        return words.one_site.replace("{nodes}", str(primary))
    return f"{primary}+{secondary} Replica" if is_replica else f"{primary}+{secondary}"


def distinguished(designs: Sequence[Design], words: DefaultNames) -> tuple[Design, ...]:
    """Tell new variants apart: by their product where the shape repeats, and as stretched beside others."""
    labels, has_others = Counter(design.label for design in designs), not all(one.is_stretched for one in designs)
    named: dict[str, Design] = {}
    for design in designs:
        choice, label = storage_choice_of(design), design.label
        if design.is_stretched and choice and labels[label] > 1:
            label = f"{label} {choice.product.label}"
        elif design.is_stretched and has_others:
            label = words.stretched.replace("{nodes}", "+".join(map(str, node_counts(design))))
        design_id = f"{design.id}-{choice.product.id}" if choice and design.id in named else design.id
        named[design_id] = design.evolve(id=design_id, label=label)
    return tuple(named.values())


def joined_labels(designs: Sequence[Design]) -> str:
    """List the labels for the name of a new project."""
    labels = [design.label for design in designs]
    return ("; " if any("," in label for label in labels) else ", ").join(labels)[:180]
