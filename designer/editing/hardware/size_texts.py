"""The title and the text of a size, such as a server's memory or a link's bandwidth."""

from designer.base.texts import Message, msg
from designer.base.units import gib_text, memory_text
from designer.model.design import Design
from designer.model.drives import drive_size_text
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.set_values import Generated, value_of
from designer.model.value_kind import ValueKind
from designer.planning.network.circuit_speeds import bandwidth_text

SIZE_TITLES = {
    ValueKind.MEMORY: msg("Memory"),
    ValueKind.CPU: msg("Cores"),
    ValueKind.DRIVES: msg("Drives"),
    ValueKind.VOLUME_SIZE: msg("Size"),
    ValueKind.BANDWIDTH: msg("Bandwidth"),
}


def size_text(design: Design, element: Generated, kind: ValueKind) -> Message:
    if isinstance(element, NetworkLink | ReplicationLink):
        return bandwidth_text(design, element)
    numbers = value_of(element, kind)
    match kind:
        case ValueKind.MEMORY:
            return memory_text(numbers[0])
        case ValueKind.CPU:
            return times_text(numbers[0], str(numbers[1]))
        case ValueKind.DRIVES:
            return times_text(numbers[0], drive_size_text(numbers[1]))
        case _:
            return gib_text(min(numbers))


def times_text(count: int, what: Message | str) -> Message:
    return msg("{n} × {facts}", n=count, facts=what)
