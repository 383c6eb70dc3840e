"""Values that cannot change, take no unknown fields, and keep their children when they evolve."""

import pytest
from pydantic import Field, ValidationError, model_validator

from designer.base.frozen import Frozen
from designer.base.lazy import cached_property


class Wheel(Frozen):
    spokes: int = Field(default=32, ge=1)


class Bicycle(Frozen):
    name: str = "Favorit"
    wheels: tuple[Wheel, ...] = (Wheel(), Wheel())


def test_a_value_cannot_be_changed():
    bicycle = Bicycle()

    with pytest.raises(ValidationError):
        bicycle.name = "Eska"


@pytest.mark.parametrize(
    "fields", [{"gears": 3}, {"name": 7}, {"wheels": [Wheel()]}, {"wheels": ({"spokes": 1},), "x": 1}]
)
def test_unknown_fields_and_other_types_are_refused(fields):
    with pytest.raises(ValidationError):
        Bicycle(**fields)


def test_a_changed_copy_keeps_the_children_it_does_not_replace():
    bicycle = Bicycle()

    other = bicycle.evolve(name="Eska")

    assert other.name == "Eska"
    assert bicycle.name == "Favorit"
    assert [one is other for one, other in zip(other.wheels, bicycle.wheels, strict=True)] == [True, True]


def test_a_change_is_validated_as_a_whole():
    with pytest.raises(ValidationError):
        Wheel().evolve(spokes=0)
    with pytest.raises(TypeError, match="Wheel has no field"):
        Wheel().evolve(colour="red")


def test_values_are_equal_by_content():
    assert Bicycle() == Bicycle()
    assert Bicycle() != Bicycle(name="Eska")
    assert hash(Bicycle()) == hash(Bicycle())


def test_what_a_value_has_worked_out_is_neither_compared_nor_copied():
    class Laced(Wheel):
        @cached_property
        def pairs(self) -> int:
            return self.spokes // 2

    asked = Laced()
    assert asked.pairs == 16

    assert {asked} == {Laced()}
    assert asked != Wheel()
    assert asked.evolve(spokes=36).pairs == 18


def test_a_value_with_fields_of_another_is_like_any_other_and_remembers_nothing():
    class Labelled(Bicycle):
        @cached_property
        def label(self) -> str:
            return self.name.upper()

    first, wanted = Labelled(wheels=(Wheel(spokes=3),)), Labelled(name="Eska", wheels=(Wheel(spokes=3),))
    assert first.label == "FAVORIT"

    mixed = first.with_fields_of(Labelled(name="Eska"), ("name",))

    assert (mixed, mixed.label, mixed.model_dump_json()) == (wanted, "ESKA", wanted.model_dump_json())
    assert first.name == "Favorit"


def test_a_change_without_validation_gives_the_same_value_and_still_refuses_an_unknown_field():
    assert Bicycle().with_valid(name="Eska") == Bicycle().evolve(name="Eska")
    with pytest.raises(TypeError, match="bell"):
        Bicycle().with_valid(bell=True)


def test_fields_of_another_value_are_refused_where_they_break_a_rule_across_fields():
    class Span(Frozen):
        low: int
        high: int

        @model_validator(mode="after")
        def _is_in_order(self) -> Span:
            assert self.low <= self.high
            return self

    with pytest.raises(ValidationError):
        Span(low=1, high=2).with_fields_of(Span(low=5, high=6), ("low",))


def test_an_evolved_value_keeps_no_note_of_its_fields_and_is_saved_whole():
    bicycle = Bicycle().evolve(name="Eska")

    assert not bicycle.model_fields_set
    assert bicycle.model_dump() == {"name": "Eska", "wheels": ({"spokes": 32}, {"spokes": 32})}
