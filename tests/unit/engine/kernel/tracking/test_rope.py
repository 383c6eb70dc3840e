"""A rope behaves as the tuple of its parts, and two ropes are compared only where they share no chunk."""

from copy import deepcopy
from random import Random

import pytest

from designer.engine.kernel.tracking.differences import GroupIndex, changed_places
from designer.engine.kernel.tracking.rope import CHUNK_LENGTH, Rope, spliced


def rope_of(length: int) -> Rope[str]:
    return spliced(tuple(map(str, range(length))), 0, 1, "first")


def test_edits_give_what_they_give_on_a_list_while_it_grows_and_shrinks():
    random, parts, listed = Random(1), (), []
    for share_of_insertions in (0.7,) * 500 + (0.1,) * 900:
        is_insertion = not listed or random.random() < share_of_insertions
        place, removed = random.randrange(len(listed) + is_insertion), int(not is_insertion)
        new = (object(),) * (is_insertion or random.random() < 0.3)
        parts = spliced(parts, place, removed, *new)
        listed[place : place + removed] = new

        assert (parts, len(parts)) == (tuple(listed), len(listed))
        assert all(parts[at] is listed[at] for at in (0, len(listed) // 2, -1) if listed)


def test_adding_gives_a_tuple():
    rope, end = rope_of(200), ("end",)

    assert (rope + end, end + rope) == ((*rope, "end"), ("end", *rope))


def test_a_rope_is_a_value_like_its_tuple():
    rope = rope_of(200)
    same, other = tuple(rope), spliced(rope, 150, 1, "other")

    assert (hash(rope), repr(rope), rope[60:70]) == (hash(same), repr(same), same[60:70])
    assert same == rope == deepcopy(rope)
    assert other != rope != list(same)
    with pytest.raises(IndexError):
        rope[200]


def test_an_edit_copies_one_chunk():
    before = rope_of(4000)
    after = spliced(before, 2500, 1, "new")

    assert changed_places(before, after) == changed_places(tuple(before), after) == [2500]
    assert changed_places(before.chunks, after.chunks) == [2500 // CHUNK_LENGTH]


def test_a_grouping_asks_only_for_the_keys_of_changed_parts():
    asked = []
    by_length, before = GroupIndex(lambda part: asked.append(part) or len(part)), rope_of(200)
    assert by_length.select(before, 5) == ["first"]
    asked.clear()

    assert by_length.select(spliced(before, 3, 1, "four"), 4, 5) == ["first", "four"]
    assert asked == ["four"]
