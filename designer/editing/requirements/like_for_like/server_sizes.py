"""The servers' set sizes. Three servers need other sizes than four, so only automatic sizes are like for like."""

from collections.abc import Sequence
from operator import is_

from designer.base.memoize import memoize
from designer.base.texts import Message, msg, with_aside
from designer.editing.hardware.size_texts import SIZE_TITLES, size_text
from designer.model.design import Design
from designer.model.node import Node
from designer.model.set_values import ValueKey, value_of, with_automatic
from designer.model.value_kind import ValueKind
from designer.planning.generate import generate_values
from designer.resilience.evaluation.name_lists import named

SERVER_SIZES = (ValueKind.MEMORY, ValueKind.CPU, ValueKind.DRIVES)


def nodes_with_set(design: Design, kind: ValueKind) -> list[Node]:
    """Return the bought servers in which this size is set."""
    return [node for node in design.nodes if kind in node.set_values and not node.owned]


def set_sizes(design: Design, kind: ValueKind) -> list[tuple[object, ...]]:
    return [value_of(node, kind) for node in nodes_with_set(design, kind)]


def unusual_nodes(design: Design, kind: ValueKind) -> list[Node]:
    """Return those of :func:`nodes_with_set` that would get another size if it were automatic."""
    unusual = []
    for node in nodes_with_set(design, kind):
        automatic = _with_automatic_servers(design).node(node.id)
        if value_of(automatic, kind) != value_of(node, kind):
            unusual.append(node)
    return unusual


def set_size_text(design: Design, kind: ValueKind, nodes: Sequence[Node]) -> Message:
    """Word a set size: ``Memory (P1) in “2+1”: 1 TiB, where the sizing gives 256 GiB``."""
    automatic = _with_automatic_servers(design)
    sizes = dict.fromkeys(size_text(design, node, kind) for node in nodes)
    needed = dict.fromkeys(size_text(design, automatic.node(node.id), kind) for node in nodes)
    title = with_aside(SIZE_TITLES[kind], named(design, [node.id for node in nodes]))
    what = msg("{value} in {variants}", value=title, variants=msg("“{title}”", title=design.label))
    return msg("{what}: {size}, where the sizing gives {needed}.", what=what, size=(*sizes,), needed=(*needed,))


@memoize(same=is_)
def _with_automatic_servers(design: Design) -> Design:
    values: list[ValueKey] = [(node.id, kind) for node in design.nodes for kind in SERVER_SIZES]
    return generate_values(with_automatic(design, SERVER_SIZES), values)
