"""A message that is worded only when somebody reads it.

Thousands of failures are evaluated for their figures, and few of their explanations are ever shown.
"""

from collections.abc import Callable

from designer.base.texts import Message, Param

_Fields = tuple[str, tuple[tuple[str, Param], ...], str | None, str | None]


def deferred(compose: Callable[[], Message]) -> Message:
    """Return the message that ``compose`` will give. It is called when that is first rendered, compared or pickled."""
    message = object.__new__(_DeferredMessage)
    object.__setattr__(message, "compose", compose)
    return message


class _DeferredMessage(Message):
    """Its fields are empty until one of them is read. Otherwise it behaves as the plain message does."""

    __slots__ = ("compose",)
    compose: Callable[[], Message]

    def __getattr__(self, name: str) -> object:
        """Fill in the fields. Python calls this only for an attribute that is not set."""
        if name not in Message.__dataclass_fields__:
            raise AttributeError(name)
        Message.__init__(self, *_fields_of(self.compose()))
        return getattr(self, name)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Message) and _fields_of(self) == _fields_of(other)

    def __hash__(self) -> int:
        return hash(Message(*_fields_of(self)))

    def __repr__(self) -> str:
        return repr(Message(*_fields_of(self)))

    def __reduce__(self) -> tuple[type[Message], _Fields]:
        return Message, _fields_of(self)


def _fields_of(message: Message) -> _Fields:
    return message.text, message.params, message.plural, message.context
