"""Keep results through an edit of names, prices or the drawing, by putting the new names into their messages.

Failures are evaluated by ids, so a name reaches a result only as a parameter of a message. Suppose that node P1 is
renamed HV01. :func:`new_names` finds that nothing else has changed, and returns ``{"P1": "HV01"}``. :func:`with_names`
then copies a result, and in the copy the message "Node {node} fails" has HV01 for its ``node``.

Other strings stay as they are, because an id may equal a name. A record that keeps names outside a message gives that
field the type :data:`ElementNames`.
"""

from collections.abc import Callable, Iterable, Mapping
from copy import replace
from dataclasses import fields, is_dataclass
from functools import cache, wraps
from typing import Annotated, Any

from msgspec import Struct

from designer.analysis.design_cache import is_equal_but_for, is_same_to_rules
from designer.base.memoize import memoize
from designer.base.texts import Message
from designer.infrastructure.topology.carriers import cable_routes
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import ANNOTATIONS, COLLECTIONS, Design
from designer.resilience.evaluation.summary import Verdict

ElementNames = Annotated[tuple[str, ...], "element names"]
"""The type of a record's field that holds element names outside a message."""
_PRICES = frozenset({"costs"})
_RENAMABLE = {"sites", "nodes", "arrays", "pools", "luns", "vms", "groups", "networks", "switches"}
"""The names of links and arbiters are reworded in texts, and decide which of two equal links a text names."""
_FREE_FIELDS = {
    name: frozenset({"name", "sort_name"} if name in _RENAMABLE else ())
    for name in COLLECTIONS
    if name not in ANNOTATIONS
}
"""The fields that may change in the elements of each collection."""
_NOT_SETTINGS = frozenset(
    {"id", "label", "typed_label", "description", "is_proposal", "layout", "waivers", "cluster", *COLLECTIONS}
)
_WORDED_IN_VERDICT = ("reason", "arbitration", "pool", "branches")
_NOT_NAMES = {"family", "fitting", "model", "product", "resource"}
"""Parameters that never name an element, although an element may be named after their value."""


def new_names(before: Design, after: Design) -> dict[str, str] | None:
    """Return the new name for each changed one, if the failures of one design hold for the other; otherwise None.

    They do not hold if a changed name is ambiguous, such as that of both a VM and a tier.
    """
    if not _has_same_failures(before, after):
        return None
    pairs = set(zip(_names_in(before), _names_in(after), strict=True))
    new_by_old = dict(pairs)
    is_one_to_one = len(set(new_by_old.values())) == len(pairs)
    if not is_one_to_one:
        return None
    return {old: new for old, new in pairs if old != new}


def with_names[Result](result: Result, names: Mapping[str, str]) -> Result:
    """Put the new names into a result made of records, tuples and dictionaries, or into the results of a function."""
    if not names:
        return result
    renamer = _Renamer(names)
    renamed: Result = renamer.in_answers(result) if callable(result) else renamer.in_value(result)
    return renamed


def memoize_across_names[Result](compute: Callable[[Design], Result]) -> Callable[[Design], Result]:
    """Cache a result for the last few designs, and for those to which :func:`new_names` leads from them.

    There are two caches. The first holds a result as it was computed, and the second its copies with other names.
    If P1 is renamed HV01 and then HV02, the result is computed once, with P1, and both copies are made from that.
    """

    @memoize(same=_differ_in_names_at_most)
    def as_computed(design: Design) -> tuple[Design, Result]:
        """Return the result with the design whose names it holds, which may be an earlier one."""
        return design, compute(design)

    @memoize(same=is_same_to_rules)
    def with_own_names(design: Design) -> Result:
        original, result = as_computed(design)
        if original is design:
            return result
        names = new_names(original, design)
        if names is None:  # each of several edits was harmless, but together they make a name ambiguous
            return compute(design)
        return with_names(result, names)

    @wraps(compute)
    def memoized(design: Design) -> Result:
        # A hit in the second cache would not touch the first, which would then forget the result that the next
        # renaming needs. So ask it each time.
        as_computed(design)
        return with_own_names(design)

    return memoized


def _differ_in_names_at_most(known: Design, design: Design) -> bool:
    return known is design or new_names(known, design) is not None


def _has_same_failures(before: Design, after: Design) -> bool:
    """Whether the designs differ only in what no failure reads: names, prices, annotations and the drawing."""
    if not is_equal_but_for((before,), (after,), _NOT_SETTINGS):
        return False
    if not is_equal_but_for((before.cluster,), (after.cluster,), _PRICES):
        return False
    for collection, free_fields in _FREE_FIELDS.items():
        if not is_equal_but_for(getattr(before, collection), getattr(after, collection), free_fields):
            return False
    # A name such as DC01 gives a VM its role.
    edited = ((old, new) for old, new in zip(before.vms, after.vms, strict=True) if old is not new)
    return all(old.is_domain_controller == new.is_domain_controller for old, new in edited)


def _names_in(design: Design) -> list[str]:
    """Return every name that a message could hold, in an order that a renaming does not change."""
    named: list[object] = [design.witness, *design.cluster.requirements.tiers]
    for part in (design, *each_cluster(design)):
        named.append(part.cluster)
        for collection in _FREE_FIELDS:
            named += getattr(part, collection)
    names = [getattr(element, "name", "") for element in named]
    return [*names, *cable_routes(design)]


class _Renamer:
    """Copies results with new names. Whatever is no tuple, dictionary, message, verdict or record stays as it is.

    A record that occurs in several places gets one copy, so a risk's effect still *is* that of its class of failures.
    """

    def __init__(self, new_by_old: Mapping[str, str]) -> None:
        self._new_by_old = new_by_old
        self._copies: dict[int, tuple[object, object]] = {}
        """By the identity of the original, which is kept beside its copy so that no other object takes that over."""

    def in_value(self, value: Any) -> Any:  # noqa: ANN401 - any result
        """Rename within the messages that the value holds, at any depth."""
        kind = type(value)
        if kind is str:
            return value
        if kind is tuple:
            return tuple([self.in_value(member) for member in value])
        if kind is dict:
            return {key: self.in_value(member) for key, member in value.items()}
        if isinstance(value, Message):
            return self._in_message(value)
        if kind is Verdict:  # only a few fields hold texts, and the others are large
            return replace(value, **{name: self.in_value(getattr(value, name)) for name in _WORDED_IN_VERDICT})
        record_fields = _record_fields(value.__class__)
        return self._in_record(value, record_fields) if record_fields else value

    def in_answers(self, function: Callable[[Any], object]) -> Any:  # noqa: ANN401 - a function of the same type
        """Wrap a function of one argument, such as the one from a failure to its verdict."""
        return cache(lambda argument: self.in_value(function(argument)))

    def _in_names(self, value: object) -> object:
        """Rename a value in a place where a string is an element's name."""
        if type(value) is str:
            return self._new_by_old.get(value, value)
        if type(value) is tuple:
            return tuple([self._in_names(member) for member in value])
        return self.in_value(value)

    def _in_message(self, message: Message) -> Message:
        if not message.params:
            return message
        params: list[tuple[str, Any]] = []
        for key, param in message.params:
            renamed = self.in_value(param) if key in _NOT_NAMES else self._in_names(param)
            params.append((key, renamed))
        return replace(message, params=tuple(params))

    def _in_record(self, value: Any, record_fields: Iterable[_RecordField]) -> object:  # noqa: ANN401 - any record
        if id(value) not in self._copies:
            changes = {}
            for field in record_fields:
                member = getattr(value, field.name)
                changes[field.name] = self._in_names(member) if field.holds_names else self.in_value(member)
            self._copies[id(value)] = value, replace(value, **changes)
        _, renamed = self._copies[id(value)]
        return renamed


class _RecordField(Struct, frozen=True):
    name: str
    holds_names: bool


@cache
def _record_fields(kind: type) -> tuple[_RecordField, ...]:
    """Return the fields of a ``Struct`` or of a dataclass with slots, and nothing for any other class."""
    if issubclass(kind, Struct):
        names = kind.__struct_fields__
    elif is_dataclass(kind) and hasattr(kind, "__slots__"):
        names = tuple(field.name for field in fields(kind))
    else:
        return ()
    return tuple(_RecordField(name, kind.__annotations__.get(name) is ElementNames) for name in names)
