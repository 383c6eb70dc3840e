"""Cache the results of a function with the immutable value that they describe.

The function's first argument is the *owner*, and the other arguments make the *key*. Since an owner never changes, a
result never has to be invalidated. There are two places to keep the results::

    @memoize()  # in self.answers, for as long as this object lives
    def arrays_at_paths(self, node_id): ...

    @memoize(same=is_)  # beside the function, for the last few designs only
    def reach_in(design, down): ...

The second form is for designs. The undo history keeps old designs alive, and would keep all their results with them.

A ``key`` function lets calls with different arguments share a result. With ``lambda _, lun: lun.class_key``, for
example, the function runs once for all LUNs that are configured alike.
"""

from collections.abc import Callable, Hashable, Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from functools import wraps
from inspect import signature
from operator import attrgetter, is_
from typing import Any

_Answers = dict[Hashable, Any]
_UNKNOWN: Any = object()
_RECENT_OWNERS = 5
"""Compare uses four variants and a suggestion in turn. With less room, each would push out the next."""
_RECENT_ANSWERS = 8
_Recent = dict[object, tuple[tuple[object, _Answers], ...]]
_recent_by_function = ContextVar[_Recent]("recent_by_function")


def memoize[**Arguments, Result](
    key: Callable[..., Hashable] = lambda _, *arguments: arguments, *, same: Callable[[Any, Any], bool] | None = None
) -> Callable[[Callable[Arguments, Result]], Callable[Arguments, Result]]:
    """Cache a function's results for its first argument, the owner, by the ``key`` of all arguments. Thread-safe.

    The results live in the owner's ``answers`` dictionary, and as long as the owner. A design is replaced by every edit
    and then kept for undo, so it has none. For such an owner pass ``same``: a few results of the last few owners are
    kept, and serve every owner that is the ``same`` as one of them.
    """

    def decorate(compute: Callable[..., Result]) -> Callable[..., Result]:
        answers_of = _recent_answers(same) if same else attrgetter("answers")

        @wraps(compute)
        def memoized(*arguments: object, **named: object) -> Result:
            if named:
                bound = signature(compute).bind(*arguments, **named)
                if bound.kwargs:
                    raise TypeError(f"{compute.__name__} is memoized, so {sorted(bound.kwargs)} must have a position")
                arguments = bound.args
            answers, question = answers_of(arguments[0]), (memoized, key(*arguments))
            answer: Result = answers.get(question, _UNKNOWN)
            if answer is _UNKNOWN:
                if same and len(answers) >= _RECENT_ANSWERS:
                    answers.clear()
                answer = answers[question] = compute(*arguments)
            return answer

        return memoized

    return decorate


def sharing(*fields: str) -> Callable[[object, object], bool]:
    """Return a ``same`` for owners whose named tuples hold the very same objects. Validation copies a tuple itself."""

    def is_shared(ours: Sequence[object], theirs: Sequence[object]) -> bool:
        return len(ours) == len(theirs) and all(map(is_, ours, theirs, strict=True))

    return lambda owner, other: all(is_shared(getattr(owner, name), getattr(other, name)) for name in fields)


@contextmanager
def passing_owners() -> Iterator[None]:
    """Give this thread its own last few owners for a while, so that a search does not push out the designs in use."""
    token = _recent_by_function.set({})
    try:
        yield
    finally:
        _recent_by_function.reset(token)


def _recent_answers(same: Callable[[Any, Any], bool]) -> Callable[[object], _Answers]:
    lasting: _Recent = {}

    def answers_of(owner: object) -> _Answers:
        recent = _recent_by_function.get(lasting)
        known = recent.get(answers_of, ())
        if known and known[0][0] is owner:
            return known[0][1]
        answers = next((answers for other, answers in known if same(other, owner)), {})
        others = (entry for entry in known if entry[1] is not answers)
        recent[answers_of] = ((owner, answers), *others)[:_RECENT_OWNERS]
        return answers

    return answers_of
