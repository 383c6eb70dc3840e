"""Candidates in which values that the architect has set are automatic again.

Say the VMs of a 2+1 were dragged onto its lone standby, so that it loses to a 2+2. With automatic placement it would
rank first.
"""

from collections.abc import Collection

from designer.assessment.assess import Assessment
from designer.base.texts import msg, msg_in
from designer.comparison.improvements.candidate import ChangedDesign
from designer.comparison.unmarked_services import unmarked_at_both_sites
from designer.editing.requirements.out_of_date import brought_up_to_date, can_be_sized
from designer.infrastructure.two_clusters.sizing import replicated_vms
from designer.model.set_values import PLACEMENT, SIZES, automatic_values, with_automatic
from designer.model.value_kind import ValueKind
from designer.planning.carried_layout import carried_layout
from designer.planning.kept_values import changed_values

RELEASED_TOGETHER = (PLACEMENT, SIZES, (*PLACEMENT, *SIZES), (ValueKind.INTERVAL,))
"""The kinds of values to make automatic, in the order in which they are tried."""

_CHANGES = {
    ValueKind.MEMORY: (msg("automatic memory"), msg_in("variant with", "automatic memory")),
    ValueKind.CPU: (msg("automatic cores"), msg_in("variant with", "automatic cores")),
    ValueKind.DRIVES: (msg("automatic drives"), msg_in("variant with", "automatic drives")),
    ValueKind.VOLUME_SIZE: (msg("automatic volume sizes"), msg_in("variant with", "automatic volume sizes")),
    ValueKind.BANDWIDTH: (msg("automatic bandwidth"), msg_in("variant with", "automatic bandwidth")),
    ValueKind.INTERVAL: (
        msg("an automatic replication interval"),
        msg_in("variant with", "an automatic replication interval"),
    ),
    **dict.fromkeys(PLACEMENT, (msg("automatic VM placement"), msg_in("variant with", "automatic VM placement"))),
}
"""Each change by itself and in a variant's label, which are different grammatical cases in Czech."""


def with_automatic_values(base: Assessment, kinds: Collection[ValueKind]) -> ChangedDesign | None:
    """Return None if no set value of these kinds would change. An array's entered capacity is quoted, and stays."""
    design = base.design
    # Automatic placement would replicate a VM whose partner runs at the standby. Compare offers the mark instead.
    if ValueKind.SECOND_COPY in kinds and replicated_vms(design) and unmarked_at_both_sites(design):
        return None
    released = with_automatic(design, kinds).evolve(arrays=design.arrays)
    if released == design or not can_be_sized(design):
        return None
    generated = brought_up_to_date(released)
    changed = changed_values(released, generated).difference(automatic_values(design))
    changed_kinds = {kind for _, kind in changed}
    names = dict(texts for kind, texts in _CHANGES.items() if kind in changed_kinds)
    if not names:
        return None
    changes = tuple(names)
    name = names[changes[0]] if len(changes) == 1 else msg_in("variant with", "automatic values")
    return ChangedDesign(base, generated.evolve(layout=carried_layout(design, generated)), changes, name)
