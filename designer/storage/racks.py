"""The two sites of a campus cluster are racks: what texts call them, and where they differ from sites."""

from designer.base.record import record
from designer.base.texts import Message
from designer.model.design import Design


@record
class SiteText:
    """A text that names sites, and the same for racks. Both are whole, because Czech declines the nouns."""

    for_sites: Message
    for_racks: Message

    def in_document(self, design: Design) -> Message:
        """Choose the wording for a chapter that describes the equipment, where arrays make the racks sites."""
        return self.for_racks if has_racks(design) else self.for_sites


def worded_for(text: Message | SiteText, *designs: Design) -> Message:
    """Choose the wording for racks if all these designs are campus clusters; a plain message fits both."""
    if isinstance(text, Message):
        return text
    return text.for_racks if designs and all(map(spans_racks, designs)) else text.for_sites


def spans_racks(design: Design) -> bool:
    """Whether the design's two sites are racks that share a pool, even an empty one."""
    return design.pool is not None


def has_racks(design: Design) -> bool:
    """Whether the design is a campus cluster without arrays, so that texts speak of racks instead of sites."""
    return spans_racks(design) and not design.arrays
