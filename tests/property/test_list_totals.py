"""Totals under any name never enlarge an estate unnoticed, and a list without totals loses no VM."""

from string import ascii_letters, digits

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from tests.support.lists import HEADS, estate_of, sums

Size = tuple[int, int, int]
STANDARD = st.sampled_from([1, 2, 4, 8]).map(lambda factor: (2 * factor, 8 * factor, 50 * factor))
ANY_SIZE = st.tuples(st.integers(1, 16), st.integers(8, 100), st.integers(100, 2000))
GROUPS = st.sampled_from([STANDARD, ANY_SIZE, st.just((2, 8, 100)), STANDARD | ANY_SIZE]).flatmap(
    lambda sizes: st.lists(st.lists(sizes, min_size=2, max_size=8), min_size=1, max_size=4)
)
NAMES = st.text(ascii_letters + digits + " .-čéßЖя合計", min_size=1, max_size=12).filter(lambda name: name.strip(" -"))
FILLED = st.sampled_from([(1, 1, 1), (1, 1, 1), (1, 1, 0), (0, 1, 0), (0, 1, 1), (1, 0, 0)])


def added(sizes: list[Size]) -> list[int]:
    return list(map(sum, zip(*sizes, strict=True)))


def vm_rows(group: int, sizes: list[Size]) -> list[str]:
    return [f"guest-{group}{at},{vcpus},{memory},{disk}" for at, (vcpus, memory, disk) in enumerate(sizes)]


@pytest.mark.every_case
@settings(max_examples=max(200, settings().max_examples))
@given(GROUPS, st.data())
def test_totals_under_random_names_never_enlarge_the_estate_without_a_warning(groups, data):
    has_subtotals, has_total = data.draw(st.sampled_from([(True, False), (False, True), (True, True)]))
    filled, is_above, growth = data.draw(st.tuples(FILLED, st.booleans(), st.sampled_from([1, 1, 1.2, 1.3])))

    def with_total(rows: list[str], sizes: list[Size], factor: float = 1) -> list[str]:
        cells = (str(round(total * factor)) * shown for total, shown in zip(added(sizes), filled, strict=True))
        total = ",".join((data.draw(NAMES), *cells))
        return [total, *rows] if is_above else [*rows, total]

    every = [size for sizes in groups for size in sizes]
    rows = []
    for group, sizes in enumerate(groups):
        rows += with_total(vm_rows(group, sizes), sizes) if has_subtotals else vm_rows(group, sizes)
    estate = estate_of(HEADS + "\n".join(with_total(rows, every, growth) if has_total else rows))

    assert sum(vm.name.startswith("guest-") for vm in estate.machines) == len(every)
    assert estate.open_questions or sums(estate) == (len(every), *added(every))


def test_a_total_that_is_repeated_is_no_vm():
    estate = estate_of(HEADS + "\n".join(["All,6,24,", "All,6,24,", *vm_rows(0, [(2, 8, 50)] * 3)]))

    assert sums(estate) == (3, 6, 24, 150)


@pytest.mark.every_case
@given(GROUPS)
def test_a_list_without_totals_keeps_every_vm(groups):
    every = [size for sizes in groups for size in sizes]
    rows = (row for group, sizes in enumerate(groups) for row in vm_rows(group, sizes))

    assert sums(estate_of(HEADS + "\n".join(rows))) == (len(every), *added(every))
