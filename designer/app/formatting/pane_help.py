"""The "What's this?" help texts of panels and modes."""

from designer.app.document.document_controller import Mode
from designer.base.texts import Message, msg

OF_PANELS: dict[str, Message] = {
    "model": msg(
        "Every element of the variant, including those without a symbol. Enter opens its properties, Insert adds an "
        "element to it, and dragging moves it to another site or server."
    ),
    "inspector": msg(
        "Findings and properties of the selection, or else an overview. Values accept units, such as 64 GB "
        "or 2 ms. F1 in a field shows its meaning, range and source."
    ),
    "notes": msg("The description of the variant and the notes on its canvas."),
    "problems": msg(
        "Design rule findings for this variant, updated as you work. Select a problem to see its elements; then fix "
        "it, or accept it with a justification that appears in the document."
    ),
    "votes": msg("Quorum votes, and whether the cluster retains quorum after each failure."),
    "capacity": msg("Memory available to VMs on each server, and its usage before and after a failure."),
    "tables": msg(
        "Servers, LUNs, networks, adapters and ports as tables. Edit the cells or paste rows from a spreadsheet; each "
        "paste is one undo step."
    ),
}
"""Keyed by the names in :data:`designer.app.formatting.panel_names.PANELS`."""

OF_MODES: dict[Mode, Message] = {
    Mode.REQUIREMENTS: msg("The client's facts, stated once for all variants, and whether each variant still fits."),
    Mode.DESIGN: msg(
        "The diagram of the variant. Double-click empty space to add an element, use the arrows around an element to "
        "connect it, and type to rename the selected element."
    ),
    Mode.COMPARE: msg("The variants side by side: the impact of each failure, the cost, and the recommendation."),
    Mode.SIMULATE: msg("A live migration or a failure, step by step, with the reason and the source of each step."),
    Mode.DOCUMENT: msg("The design document as it will be printed, with its profile, language and chapters."),
}
