"""The labels of variants that are named by their shape: 3+3, 3+2 Replica, 3+0 single-site."""

from collections.abc import Sequence

from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.products import without_replication
from designer.model.storage.catalogue import OFFERED
from designer.model.storage.product import StorageProduct
from designer.planning.storage_choice import is_unstretched, storage_choice_of
from designer.planning.structure.by_architecture import with_reachable_targets


def label_of(primary: int, secondary: int, product: StorageProduct | None, words: DefaultNames = ENGLISH_NAMES) -> str:
    if not secondary:
        label, product = words.one_site.replace("{nodes}", str(primary)), without_replication(product)
    else:
        label = f"{primary}+{secondary}{product.label_suffix if product else ''}"
    return f"{label} S2D" if product and product.pooled_sites else label


def product_label_of(primary: int, secondary: int, product: StorageProduct, words: DefaultNames) -> str:
    """Name a stretched cluster's product too: 3+3 S2D stretch. The other labels always name their storage."""
    label = label_of(primary, secondary, product, words)
    return f"{label} {product.short_label or product.label}" if secondary and product in OFFERED else label


def label_beside(design: Design, others: Sequence[Design], words: DefaultNames) -> str:
    """Label a stretched variant by its product beside one on another, and as stretched beside other architectures."""
    if not design.is_stretched:
        return design.label
    if product := distinguishing_product(design, others):
        return f"{design.label} {product.short_label or product.label}"
    return words.stretched.replace("{nodes}", design.label) if any(map(is_unstretched, others)) else design.label


def distinguishing_product(design: Design, others: Sequence[Design]) -> StorageProduct | None:
    """Return the product of a stretched variant, if another stretched one has a different product."""
    choice = storage_choice_of(design)
    if choice is None or not design.is_stretched:
        return None
    theirs = (storage_choice_of(other) for other in others if other.is_stretched)
    return choice.product if any(other and other.product != choice.product for other in theirs) else None


def distinguished(designs: Sequence[Design], words: DefaultNames) -> tuple[Design, ...]:
    """Tell new variants apart by their labels. Where a shape repeats, the later id ends in its product."""
    named: dict[str, Design] = {}
    for design in with_reachable_targets(designs):
        choice = storage_choice_of(design)
        design_id = f"{design.id}-{choice.product.id}" if choice and design.id in named else design.id
        named[design_id] = design.evolve(id=design_id, label=label_beside(design, designs, words))
    return tuple(named.values())


def joined_labels(designs: Sequence[Design]) -> str:
    """List the labels for the name of a new project."""
    labels = [design.label for design in designs]
    return ("; " if any("," in label for label in labels) else ", ").join(labels)[:180]
