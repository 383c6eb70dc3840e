"""Whether the value in a field is automatic, set or owned, and the way back to automatic (docs/sizing.md).

The answer is stored in each element, so no number is compared. A field can stand for several elements: those that are
selected, and the routes that the diagram draws as one line with them.
"""

from collections.abc import Sequence
from enum import Enum, auto

from msgspec import Struct

from designer.base.texts import Message, msg, msg_in
from designer.editing.commands.automatic import MakeAutomatic
from designer.editing.commands.bulk import SetProperties
from designer.editing.commands.equal_routes import equal_routes
from designer.editing.undo.command import Command
from designer.infrastructure.storage.capacity.logs import log_volumes
from designer.model.array import Array, LunPair
from designer.model.design import Design, Element
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.set_values import (
    REPLICA_INTERVAL,
    REPLICA_INTERVAL_PATH,
    SETTINGS,
    SIZES,
    Generated,
    ValueKey,
    is_fixed,
    is_owned,
    kind_at,
)
from designer.model.tiers import tier_groups
from designer.model.value_kind import ValueKind
from designer.planning.extent import inter_site_links

_ARRAY_CAPACITY = "usable_gib"


class ValueState(Enum):
    AUTOMATIC = auto()
    SET = auto()
    OWNED = auto()


_ORIGINS = {
    ValueState.AUTOMATIC: msg_in("origin of a value", "automatic"),
    ValueState.SET: msg_in("origin of a value", "set"),
    ValueState.OWNED: msg_in("origin of a value", "owned by the client"),
}


class FieldState(Struct, frozen=True):
    """The ``states`` of the field at ``path``, by the ids of the elements that it stands for."""

    design: Design
    path: str
    states: dict[str, ValueState]

    @property
    def common(self) -> ValueState | None:
        """None if the elements differ."""
        distinct = set(self.states.values())
        return distinct.pop() if len(distinct) == 1 else None

    @property
    def origin(self) -> Message:
        return msg_in("origin of a value", "mixed") if self.common is None else _ORIGINS[self.common]

    @property
    def set_ids(self) -> tuple[str, ...]:
        return tuple(element_id for element_id, state in self.states.items() if state is ValueState.SET)

    @property
    def explanation(self) -> Message:
        if self.common is ValueState.SET:
            return msg("Set: this value stays as it is. Click to make it automatic.")
        if self.set_ids:
            set_count, total = len(self.set_ids), len(self.states)
            return msg("Set for {n} of {total}. Click to make it automatic.", n=set_count, total=total)
        if self.common is ValueState.OWNED:
            return msg("Owned by the client: this value stays as it is.")
        return msg("Automatic: this value follows your edits. Enter a value to set it.")

    def automatic_command(self) -> Command:
        """Return the one undo step that makes the field automatic wherever it is set."""
        design = self.design
        if self.path == REPLICA_INTERVAL_PATH:
            return MakeAutomatic(design.id, (REPLICA_INTERVAL,))
        if self.path == _ARRAY_CAPACITY:
            cleared = [(array_id, self.path, None) for array_id in self.set_ids]
            released = [(array_id, "set_values", ()) for array_id in self.set_ids]
            return SetProperties(design.id, (*cleared, *released))

        values: list[ValueKey] = []
        for element_id in self.set_ids:
            element = design.by_id[element_id]
            kind = kind_at(element, self.path)
            assert kind is not None
            assert isinstance(element, Generated)
            values.append((element_id, kind))
            # An automatic latency follows its link's distance.
            if kind is ValueKind.DISTANCE and not is_fixed(element, ValueKind.LATENCY):
                values.append((element_id, ValueKind.LATENCY))
        return MakeAutomatic(design.id, tuple(values))


def field_state(design: Design, elements: Sequence[Element], path: str) -> FieldState | None:
    """Return None for a field whose value the program does not generate, such as a name."""
    if path == REPLICA_INTERVAL_PATH:
        return _interval_state(design)
    if not elements or not all(_is_generated(design, element, path) for element in elements):
        return None

    states = {}
    for selected in elements:
        element = design.by_id[selected.id]
        routes = equal_routes(design, element, path) if isinstance(element, NetworkLink) else ()
        for shown in (element, *routes):
            states[shown.id] = _state_of(shown, path)
    return FieldState(design, path, states)


def _interval_state(design: Design) -> FieldState | None:
    if not design.generated_settings:
        return None
    (settings,) = design.generated_settings
    state = ValueState.SET if is_fixed(settings, ValueKind.INTERVAL) else ValueState.AUTOMATIC
    return FieldState(design, REPLICA_INTERVAL_PATH, {settings.id: state})


def _is_generated(design: Design, element: Element, path: str) -> bool:
    if isinstance(element, Array):
        return path == _ARRAY_CAPACITY
    kind = kind_at(element, path)
    if kind is None:
        return False
    if kind is ValueKind.SECOND_COPY:
        return bool(tier_groups(design))
    if kind in SETTINGS:
        return isinstance(element, Generated) and kind in element.set_values
    if isinstance(element, NetworkLink | ReplicationLink):
        return element in inter_site_links(design)
    return not (isinstance(element, LunPair) and element.id in log_volumes(design))


def _state_of(element: Element, path: str) -> ValueState:
    if isinstance(element, Array):
        if element.owned:
            return ValueState.OWNED
        is_set = element.usable_gib is not None or bool(element.set_values)
        return ValueState.SET if is_set else ValueState.AUTOMATIC

    assert isinstance(element, Generated)
    kind = kind_at(element, path)
    if kind in SIZES and is_owned(element):
        return ValueState.OWNED
    return ValueState.SET if kind in element.set_values else ValueState.AUTOMATIC
