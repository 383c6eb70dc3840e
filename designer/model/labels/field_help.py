"""The record for a field's help text, its sources and the reliability of its default."""

from msgspec import Struct

from designer.base.texts import Message
from designer.model.reference.limits import Standing


class Meaning(Struct, frozen=True):
    """A field's help text.

    ``references`` are the sources of the text and of the default. ``standing`` says whether the default is published or
    assumed; None if it makes no claim, as for an empty price or a name.
    """

    text: Message
    references: tuple[str, ...] = ()
    standing: Standing | None = None
