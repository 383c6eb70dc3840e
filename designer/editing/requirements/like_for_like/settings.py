"""The choices that an edit offers to apply to all variants, but in which variants may differ without a remark.

They are the witness's type and the cluster's settings, such as a heartbeat threshold. Both are compared within one
Windows version, because the types and the defaults depend on it.
"""

from collections.abc import Iterator
from operator import attrgetter

from designer.base.frozen import Frozen
from designer.base.texts import as_message, msg
from designer.editing.commands.properties import with_setting
from designer.editing.requirements.like_for_like.choices import Chosen, EquipmentChoice, Slot
from designer.editing.support.lookups import with_element
from designer.editing.support.witness_type import following_witness_type
from designer.model.design import Design
from designer.model.labels.field_labels import field_label
from designer.planning.extent import oldest_era

_COMMON_SETTINGS = frozenset({"heartbeat", "resiliency", "migration", "timings", "auto_start", "generic_arrays"})
"""The others are the client's facts, or depend on the variant's nodes and storage."""


class _WitnessType(EquipmentChoice):
    title = msg("Witness type")

    def read(self, design: Design) -> dict[Slot, Chosen]:
        witness = design.witness
        return {} if witness is None else {Slot(oldest_era(design)): Chosen(witness.id, witness.kind, "")}

    def copy(self, source: Design, source_id: str, design: Design, element_id: str) -> Design:  # noqa: ARG002 - interface
        if source.witness is None or design.witness is None:
            return design
        changed = with_element(design, design.witness.evolve(kind=source.witness.kind))
        return following_witness_type(changed, design.witness)


class _ClusterSetting(EquipmentChoice):
    def __init__(self, path: str) -> None:
        self.title = as_message(field_label(path.rpartition(".")[2]))
        self._path = path
        self._value_in = attrgetter(f"cluster.{path}")

    def read(self, design: Design) -> dict[Slot, Chosen]:
        return {Slot(oldest_era(design)): Chosen(design.id, self._value_in(design), "")}

    def copy(self, source: Design, source_id: str, design: Design, element_id: str) -> Design:  # noqa: ARG002 - interface
        return with_setting(design, self._path, self._value_in(source))


WITNESS_TYPE = _WitnessType()


def edited_setting(before: Design, after: Design) -> EquipmentChoice | None:
    """Return the setting of the cluster that an edit changed, if that is all that it changed there."""
    paths = list(_changed_paths(before.cluster, after.cluster))
    if len(paths) != 1 or paths[0].partition(".")[0] not in _COMMON_SETTINGS:
        return None
    value = attrgetter(paths[0])(after.cluster)
    is_plain = value is None or isinstance(value, str | int | float)
    return _ClusterSetting(paths[0]) if is_plain else None


def _changed_paths(old: Frozen, new: Frozen) -> Iterator[str]:
    for name in type(new).model_fields:
        old_value, new_value = getattr(old, name), getattr(new, name)
        if old_value == new_value:
            continue
        if isinstance(old_value, Frozen) and isinstance(new_value, Frozen):
            yield from (f"{name}.{path}" for path in _changed_paths(old_value, new_value))
        else:
            yield name
