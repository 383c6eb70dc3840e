"""Decide which of the summary's passages are printed, where that depends on the wording of others.

The summary has been shortened since projects began to store wording for it. What it no longer tells is still in the
content tree, as *optional* blocks that are printed only in the architect's words. The passages that took their place
give way in turn: what the architect has hidden does not come back under a new name, and nothing is said twice.
"""

from collections.abc import Mapping, Sequence

from designer.report.cards import is_card
from designer.report.content import Block, Paragraph, Table
from designer.report.wording.names import name_in_document, name_of, note_name
from designer.report.wording.states import PassageState

_TABLE_AND_NOTE = ("summary/variants", "summary/variants/note")
_GIVES_WAY_TO = {
    "summary/outcomes": ("summary/main-failures",),
    "summary/caveats": _TABLE_AND_NOTE,
    "summary/terms": _TABLE_AND_NOTE,
}
"""A passage is left out if the architect has reworded or hidden one of those that it shortens."""
_HIDDEN_WITH = {"summary/downtime": "summary/main-failures", "summary/data-loss": "summary/main-failures"}
_PRICE, _SERVERS = "summary/price", "summary/servers"


def is_left_out(block: Block, states: Mapping[str, PassageState], printed_before: Sequence[Block]) -> bool:
    """``printed_before`` are the block's earlier neighbours, in the architect's wording."""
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
    if isinstance(block, Paragraph) and block.is_optional:
        return True
    if name in _HIDDEN_WITH:
        return own_text(_HIDDEN_WITH[name]) == ""
    return any(own_text(longer) is not None for longer in _GIVES_WAY_TO.get(name, ()))
