"""Decide whether a passage that adds nothing to this design's document is printed.

An *optional* block is printed only if the architect has reworded it. For example, a design that cannot fail over
has no failback, but what the architect has written about it stays.
"""

from collections.abc import Mapping, Sequence

from designer.report.cards import is_card
from designer.report.content import Block, Paragraph, Table
from designer.report.wording.names import name_in_document, name_of, note_name
from designer.report.wording.states import PassageState

_PRICE, _SERVERS = "summary/price", "summary/servers"
_TABLE_BY_TITLE = {"summary/open-points-title": "summary/open-points", "summary/assumed-title": "summary/assumed"}


def is_left_out(block: Paragraph | Table, states: Mapping[str, PassageState], printed_before: Sequence[Block]) -> bool:
    """Whether the block is not printed: it is optional and has no own wording, or it depends on another.

    ``printed_before`` are the block's earlier neighbours, in the architect's wording.
    """
    name = name_in_document(block.name)
    document = block.name.removesuffix(name)

    def own_text(passage: str) -> str | None:
        state = states.get(document + passage)
        return None if state is None else state.printed_own

    if own_text(name):
        return False
    if name == _SERVERS and document + _PRICE in states:  # it stands in for a price that has no card
        return any(is_card(other) and name_of(other) == document + _PRICE for other in printed_before)
    if name in _TABLE_BY_TITLE:
        return own_text(_TABLE_BY_TITLE[name]) == ""
    if name == "materials/budget-parts":  # it stands in for the budget's table, unless that is reworded or hidden
        return own_text("materials/budget") is not None or bool(own_text(note_name("materials/budget")))
    if not block.is_optional:
        return False
    if isinstance(block, Table):
        return not own_text(note_name(name))
    return True
