"""The result of the search for improvements."""

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.base.texts import Message
from designer.model.design import Design


class Improvement(Struct, frozen=True):
    """A variant that the project does not have yet: the variant ``based_on``, after the ``changes``.

    ``label`` is the name of the new variant. ``text`` says what changes, what that gains, and at what price.
    """

    based_on: str
    label: Message
    changes: tuple[Message, ...]
    text: Message
    assessment: Assessment

    @property
    def design(self) -> Design:
        return self.assessment.design
