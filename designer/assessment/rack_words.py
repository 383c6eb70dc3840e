"""The conclusions about a campus cluster say "rack" where those about other clusters say "site"."""

from designer.base.record import record
from designer.base.texts import Message
from designer.model.design import Design
from designer.storage.lookup import kinds_of


@record
class SiteText:
    """A text that names sites, and the same for racks."""

    for_sites: Message
    for_racks: Message


def worded_for(text: Message | SiteText, *designs: Design) -> Message:
    """Choose the wording for racks if all these designs are campus clusters; a plain message fits both."""
    if isinstance(text, Message):
        return text
    in_racks = bool(designs) and all(any(kind.spans_racks for kind in kinds_of(design)) for design in designs)
    return text.for_racks if in_racks else text.for_sites
