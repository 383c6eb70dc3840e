"""The record for a field's help text, its sources and the reliability of its default."""

from designer.base.record import record
from designer.base.texts import Message
from designer.model.reference.limits import Standing


@record
class Meaning:
    """A field's help text.

    ``references`` are the sources of the text and of the default. ``standing`` says whether the default is published or
    assumed; None if it makes no claim, as for an empty price or a name.
    """

    text: Message
    references: tuple[str, ...] = ()
    standing: Standing | None = None
