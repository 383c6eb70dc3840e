"""Records stand for frozen dataclasses with slots: the standard decorator is the measure of everything they do."""

import copy
import pickle  # noqa: TID251 - how records travel between processes
from dataclasses import FrozenInstanceError, dataclass, field, fields, replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from designer.base.record import evolve, record


class _Point:
    """Where something is."""

    x: int
    y: float = 0.5
    names: list[str] = field(default_factory=list, hash=False)
    note: str = field(default="", compare=False)
    secret: int = field(default=0, repr=False)


class _Checked:
    size: int

    def __post_init__(self) -> None:
        if self.size < 0:
            raise ValueError(self.size)

    def __repr__(self) -> str:
        return "checked"


Ours = record(type("Point", (), dict(vars(_Point))))
Standard = dataclass(frozen=True, slots=True)(type("Point", (), dict(vars(_Point))))
Checked = record(_Checked)


@record
class Base:
    """Something with a name."""

    name: str


@record
class Sized(Base):
    size: int = 1


VALUES = st.fixed_dictionaries(
    {"x": st.integers(0, 2)},
    optional={
        "y": st.sampled_from((0.5, 1.5)),
        "names": st.lists(st.sampled_from("ab"), max_size=1),
        "note": st.sampled_from(("", "n")),
        "secret": st.integers(0, 1),
    },
)


@pytest.mark.every_case
@given(one=VALUES, other=VALUES)
def test_a_record_answers_as_a_frozen_dataclass_does(one, other):
    ours, theirs = (Ours(**one), Ours(**other)), (Standard(**one), Standard(**other))

    assert (ours[0] == ours[1]) is (theirs[0] == theirs[1])
    assert (hash(ours[0]) == hash(ours[1])) is (hash(theirs[0]) == hash(theirs[1]))
    assert hash(ours[0]) == hash(theirs[0])
    assert repr(ours[0]) == repr(theirs[0])
    assert replace(ours[0], x=7) == Ours(**one | {"x": 7})
    assert [field.name for field in fields(Ours)] == [field.name for field in fields(Standard)]
    assert Ours.__slots__ == Standard.__slots__
    assert Ours.__match_args__ == Standard.__match_args__


def test_nothing_of_a_record_can_be_set_or_deleted():
    point = Ours(1)

    with pytest.raises(FrozenInstanceError):
        point.x = 2
    with pytest.raises(FrozenInstanceError):
        del point.x
    with pytest.raises(FrozenInstanceError):
        point.unheard_of = 2


def test_defaults_are_made_anew_for_every_record():
    assert Ours(1).names is not Ours(1).names


@pytest.mark.parametrize("words", [(), ("a", 1, [], "", 0, "too many")])
def test_wrong_arguments_are_refused_as_by_any_function(words):
    with pytest.raises(TypeError):
        Ours(*words)


def test_a_record_checks_itself_and_keeps_its_own_methods():
    assert repr(Checked(1)) == "checked"
    with pytest.raises(ValueError, match="-1"):
        Checked(-1)


def test_a_record_can_extend_another():
    sized = Sized("disk", 3)

    assert sized == Sized("disk", size=3) != Base("disk")
    assert repr(sized) == "Sized(name='disk', size=3)"
    assert Sized.__slots__ == ("size",)


def test_records_travel_between_processes_and_are_copied():
    sized = Sized("disk", 3)

    assert pickle.loads(pickle.dumps(sized)) == copy.copy(sized) == copy.deepcopy(sized) == sized


def test_evolve_does_what_replace_does():
    point = Ours(1, 2.5, ["a"], "note")

    assert evolve(point, y=None, secret=3) == replace(point, y=None, secret=3) != point
    assert evolve(Sized("a", 2), name="b") == Sized("b", 2)
    with pytest.raises(TypeError):
        evolve(point, z=1)
    with pytest.raises(ValueError, match="-1"):
        evolve(Checked(1), size=-1)
