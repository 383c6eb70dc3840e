"""The usual names of a witness, and when it loses the name that it has in the client's cluster.

An import names a witness by its share's path, its cloud account or its cluster disk. A witness of another type or in
another place is no longer that share, account or disk.
"""

from designer.editing.support.imported_description import is_as_imported
from designer.model.design import Design
from designer.model.witness import Witness, WitnessKind

WITNESS_NAMES = {
    WitnessKind.FILE_SHARE: "File share witness",
    WitnessKind.DISK: "Witness disk",
    WitnessKind.CLOUD: "Cloud witness",
}


def with_following_witness_name(before: Design, design: Design, today: Design | None) -> Design:
    """Give the witness its usual name if an edit has taken it away from what its name stands for."""
    old, witness = before.witness, design.witness
    if old is None or witness is None or witness.name != old.name or not names_location(before, old):
        return design
    if witness.kind is old.kind and not _is_relocated(before, old, witness, today):
        return design
    return design.evolve(witness=witness.evolve(name=WITNESS_NAMES[witness.kind]))


def names_location(design: Design, witness: Witness) -> bool:
    """Whether the witness's name is a share's path, a cloud account, or a disk of a cluster that exists."""
    if witness.kind is WitnessKind.DISK:
        return design.is_in_service or is_as_imported(design)
    if witness.kind is WitnessKind.CLOUD:
        return witness.name.endswith(")") and (design.is_in_service or is_as_imported(design))
    return witness.name.startswith("\\\\")


def _is_relocated(before: Design, old: Witness, new: Witness, today: Design | None) -> bool:
    """Saying where the existing witness is does not move it, and a name typed for the new witness stays."""
    if (old.hosted_by or (old.site, old.array)) == (new.hosted_by or (new.site, new.array)):
        return False
    if before.changes_today:
        return today is None or today.witness is None or today.witness.name == old.name
    if old.is_location_unknown:
        return False
    return old.hosted_by is not None or (is_as_imported(before) and not before.is_today)
