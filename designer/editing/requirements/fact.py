"""A fact of the client: a value that is read from a design and applied to one."""

from collections.abc import Callable, Mapping
from typing import Any

from msgspec import Struct

from designer.base.texts import Message, msg, with_aside
from designer.model.design import Design
from designer.model.requirements import FactOrigin

Values = Mapping[str, Any]
"""By site, node or network; the key of a fact with a single value is empty."""


class ClientFact(Struct, frozen=True):
    """``read`` leaves out what does not apply to a design, such as the distance at one site.

    ``write`` takes some of the keys that ``read`` gave. ``subject`` names a key.
    With ``is_optional``, None means that a variant leaves the value open, which is no difference.
    A fact that is not ``is_listed`` is shared, but its difference is reported by another.
    ``derive`` gives the values in force, where those can differ from the stored ones that the variants share.
    ``key_of`` takes an element, or the cluster's settings, and the path of one of its fields. It returns the key of the
    value that an edit of this field changes, or None if the field is no part of the fact.
    """

    id: str
    title: Message
    read: Callable[[Design], Values]
    write: Callable[[Design, Values], Design]
    format: Callable[[Any], Message | str] = str
    is_default: Callable[[Design, str, Any], bool] = lambda _design, _key, value: not value
    subject: Callable[[Design, str], Message | str] = Design.name_of
    is_optional: bool = False
    is_listed: bool = True
    derive: Callable[[Design], Values] | None = None
    key_of: Callable[[Design, Any, str], str | None] = lambda _design, _owner, _path: None

    def in_force(self, design: Design) -> Values:
        """Return the values that the design is sized and judged by, which are the ones to show."""
        return (self.derive or self.read)(design)

    def settled(self, design: Design) -> Values:
        """Return the values that are not left open."""
        values = self.read(design)
        return {key: value for key, value in values.items() if value is not None} if self.is_optional else values

    def text(self, value: object) -> Message | str:
        return msg("not set") if value in {None, ""} else self.format(value)

    def title_of(self, design: Design, key: str) -> Message:
        return with_aside(self.title, self.subject(design, key)) if key else self.title

    def origin(self, design: Design, key: str = "") -> FactOrigin:
        is_default = self.is_default(design, key, self.read(design).get(key))
        return (
            FactOrigin.DEFAULT
            if is_default and self.id not in design.cluster.requirements.confirmed
            else FactOrigin.STATED
        )
