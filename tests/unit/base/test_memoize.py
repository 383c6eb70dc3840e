"""The memoizer computes once for each owner and key, and keeps only a few owners alive."""

import weakref
from operator import is_

import pytest

from designer.base.memoize import memoize


class Owner:
    def __init__(self, size=1):
        self.size, self.answers = size, {}


def counted(*key, **options):
    calls = []

    @memoize(*key, **options)
    def scaled(owner, factor):
        calls.append(factor)
        return owner.size * factor

    return scaled, calls


def test_each_owner_has_answers_of_its_own():
    scaled, calls = counted()
    small, large = Owner(2), Owner(5)

    assert [scaled(small, 3), scaled(large, 3), scaled(small, 4), scaled(factor=3, owner=small)] == [6, 15, 8, 6]
    assert calls == [3, 3, 4]


def test_arguments_with_one_key_share_an_answer():
    scaled, calls = counted(lambda _, factor: abs(factor))
    owner = Owner()

    assert [scaled(owner, 2), scaled(owner, -2)] == [2, 2]
    assert calls == [2]


def test_an_owner_that_is_the_same_takes_over_the_answers():
    scaled, calls = counted(same=lambda first, second: first.size == second.size)

    assert [scaled(Owner(2), 3), scaled(Owner(5), 3), scaled(Owner(2), 3)] == [6, 15, 6]
    assert calls == [3, 3]


def test_old_owners_are_released():
    scaled, _ = counted(same=is_)
    first = Owner()
    scaled(first, 1)
    watched = weakref.ref(first)
    del first

    for _ in range(10):
        scaled(Owner(), 1)

    assert watched() is None


def test_old_answers_of_a_recent_owner_are_dropped():
    scaled, calls = counted(same=is_)
    owner = Owner()

    for factor in (*range(100), 99, 0):
        scaled(owner, factor)

    assert calls == [*range(100), 0]


def test_a_keyword_only_argument_is_refused_instead_of_dropped():
    @memoize(same=is_)
    def scaled(owner, *, factor=1):
        return owner.size * factor

    with pytest.raises(TypeError, match="factor"):
        scaled(Owner(2), factor=3)
