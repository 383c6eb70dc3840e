"""What forms and options learn about a field from its model."""

from typing import Annotated

import pytest
from pydantic import Field

from designer.base import quantities as q
from designer.base.field_types import field_type
from designer.base.frozen import INDIVIDUAL, Frozen


class Disk(Frozen):
    size_gib: int | None = Field(default=None, ge=1, le=64)


class Server(Frozen):
    name: Annotated[str, INDIVIDUAL] = Field(default="", max_length=15)
    disk: Disk | None = None
    sockets: int = 2
    ratio: float = 1.5
    timeout_s: int = 30
    repair_mib_s: int = 100
    write_mib_s: float = 0.5
    restore_mb_s: float = 500
    change_percent: float = 2.5


def test_a_nested_number_has_its_type_and_limits():
    field = field_type(Server, "disk.size_gib")
    assert (field.kind, field.is_optional, field.least, field.most) == (int, True, 1, 64)


def test_a_text_has_its_greatest_length():
    field = field_type(Server, "name")
    assert (field.kind, field.is_optional, field.max_length, field.most) == (str, False, 15, None)


@pytest.mark.parametrize(
    ("path", "quantity"),
    [
        ("disk.size_gib", q.SPACE),
        ("sockets", q.COUNT),
        ("ratio", q.RATIO),
        ("timeout_s", q.SECONDS),
        ("repair_mib_s", q.WHOLE_COPY_RATE),
        ("write_mib_s", q.COPY_RATE),
        ("restore_mb_s", q.BACKUP_RATE),
        ("change_percent", q.FINE_PERCENT),
    ],
)
def test_the_name_and_the_type_give_the_units(path, quantity):
    assert field_type(Server, path).quantity is quantity
