"""The conclusions about a campus cluster say "rack" where those about other clusters say "site"."""

from designer.base.record import record
from designer.base.texts import Message
from designer.model.design import Design
from designer.storage.lookup import spans_racks


@record
class SiteText:
    """A text that names sites, and the same for racks."""

    for_sites: Message
    for_racks: Message


def worded_for(text: Message | SiteText, *designs: Design) -> Message:
    """Choose the wording for racks if all these designs are campus clusters; a plain message fits both."""
    if isinstance(text, Message):
        return text
    in_racks = bool(designs) and all(map(spans_racks, designs))
    return text.for_racks if in_racks else text.for_sites
