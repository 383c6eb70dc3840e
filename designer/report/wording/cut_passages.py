"""Keep the architect's wording of passages that a later release has cut, rewritten or turned into a table.

A cut passage stays in the content tree as an *optional* block, which is printed only if the architect has reworded it.
The passage that replaced it may be left out in turn, so that hidden content does not come back under a new name. For
example, an architect who hid "summary/main-failures" does not get its successor, "summary/downtime".
"""

from collections.abc import Mapping, Sequence

from designer.report.cards import is_card
from designer.report.content import Block, Figure, Look, Paragraph, Table
from designer.report.wording.names import name_in_document, name_of, note_name
from designer.report.wording.states import PassageState

_TABLE_AND_NOTE = ("summary/variants", "summary/variants/note")
_GIVES_WAY_TO = {
    "summary/caveats": _TABLE_AND_NOTE,
    "summary/terms": _TABLE_AND_NOTE,
    "registers/sizing-fact": ("registers/sizing-basis",),
}
"""For each short passage, the longer ones that it replaced.

A passage is left out if the architect has reworded or hidden one of those that it shortens.
"""
_OUTCOMES = ("summary/main-failures", "summary/outcomes")
_HIDDEN_WITH = {
    "summary/downtime": ("summary/main-failures",),
    "summary/data-loss": ("summary/main-failures",),
    "summary/tiers-title": (*_OUTCOMES, "summary/tiers"),
    "summary/tiers": _OUTCOMES,
    "summary/provisos": _OUTCOMES,
    "summary/risk-server": _OUTCOMES,
    "summary/risk-site": _OUTCOMES,
    "networks/traffic": ("networks/route-rate",),
    "networks/addresses": ("networks/routing",),
}
"""For each new passage, the older ones that had its content.

A passage is left out if the architect has hidden one of those that said it before.
"""
_DOWNTIME = "outages/downtime/"
"""The prefix of a section that is optional as a whole. It is printed if the architect has reworded its heading."""
_PRICE, _SERVERS = "summary/price", "summary/servers"


def cut_passage(name: str, look: Look = Look.BODY) -> Paragraph:
    """Hold the place of a paragraph that is no longer generated, for the architect's wording of it."""
    return Paragraph("", look, name=name, is_optional=True)


def is_left_out(block: Block, states: Mapping[str, PassageState], printed_before: Sequence[Block]) -> bool:
    """Whether the block is not printed: it was cut and has no own wording, or it yields to an older passage.

    ``printed_before`` are the block's earlier neighbours, in the architect's wording.
    """
    full_name = name_of(block)
    name = name_in_document(full_name)
    document = full_name.removesuffix(name)

    def own_text(passage: str) -> str | None:
        state = states.get(document + passage)
        return None if state is None else state.printed_own

    if own_text(name):
        return False
    if name == _SERVERS:  # it stands in for a price that has no card
        return any(is_card(other) and name_of(other) == document + _PRICE for other in printed_before)
    if isinstance(block, Table) and block.is_optional:
        return not own_text(note_name(name))
    if isinstance(block, Paragraph | Figure) and block.is_optional:
        return not (name.startswith(_DOWNTIME) and own_text(f"{_DOWNTIME}heading"))
    if name.startswith("variants/description-"):
        return hides_miniatures(states)  # they stood under the pictures
    if name in _HIDDEN_WITH:
        return any(own_text(earlier) == "" for earlier in _HIDDEN_WITH[name])
    return any(own_text(longer) is not None for longer in _GIVES_WAY_TO.get(name, ()))


def hides_miniatures(states: Mapping[str, PassageState]) -> bool:
    """Whether the architect has hidden the figure of the variants, whose pictures now head the comparison."""
    figure = states.get("variants/diagrams")
    return figure is not None and figure.is_hidden
