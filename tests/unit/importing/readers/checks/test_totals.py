"""Totals are found by their figures, and VMs that match by chance are kept."""

from itertools import cycle, islice

import pytest

from designer.importing.column_mapping import ColumnChoices, RowChoice
from tests.support.lists import HEADS, estate_of, sums, warnings

FIRST, SECOND = "app01,4,16,120\ndb01,8,64,500\n", "web01,2,8,60\nweb02,2,8,60\n"
FOUR = (4, 16, 96, 740)


@pytest.mark.parametrize(
    "rows",
    [
        *(f"{FIRST}{SECOND}{name},16,96,740" for name in ("All VMs", "Razem", "Dohromady", "合計")),
        f"{FIRST}Production,12,80,620\n{SECOND}Test,4,16,120\nAll servers,16,96,740",
        f"{FIRST}Production total,12,80,620\n{SECOND}Overall,16,96,740\nTotal incl. 20% growth,19,115,888",
        f"Firma,16,96,740\nProvoz,12,80,620\n{FIRST}Web,4,16,120\n{SECOND}",
        f"{FIRST}{SECOND}Yhteensä,,96,",
        f"{FIRST}{SECOND}Gesamtbedarf,16,100,0.7 TB",
    ],
)
def test_totals_are_skipped_whatever_they_are_called(rows):
    estate = estate_of(HEADS + rows)

    assert (sums(estate), warnings(estate)) == (FOUR, [])
    assert {str(entry.reason) for entry in estate.skipped} == {"total row"}


@pytest.mark.parametrize(
    "row", ["Z zapasem,19,115,888", "Reserve 20 %,3,19,148", "Zusammen,16,115,740", "Stand Mai,14,88,680"]
)
def test_an_allowance_or_an_outdated_total_is_a_warning_that_skipping_settles(row):
    text = f"{HEADS}{FIRST}{SECOND}{row}"
    (question,) = estate_of(text).open_questions
    settled = estate_of(text, question.answers[-1].choices)

    assert question.rows == (6,)
    assert (sums(settled), warnings(settled)) == (FOUR, [])


def test_a_total_above_subtotals_below_their_rows_is_found():
    text = f"{HEADS}Firma,16,96,740\n{FIRST}Provoz,12,80,620\n{SECOND}Web,4,16,120"

    assert {question.name for question in estate_of(text).questions} == {"Firma", "Provoz", "Web"}


def test_a_calculation_under_the_total_is_a_warning():
    (warning,) = warnings(estate_of(f"{HEADS}{FIRST}{SECOND}Total,16,96,740\nPer host,6,32,250"))

    assert warning.startswith("Warning: Row 7 (Per host): It looks like a calculation")


def test_a_total_counts_the_quantities():
    text = "Role,Qty,vCPU,RAM (GB),Disk (GB)\nDC,2,2,8,80\nRDS,10,8,32,150\nSQL,1,16,128,2000\nAlles,13,100,464,3660"

    assert sums(estate_of(text)) == (13, 100, 464, 3660)


def test_a_total_is_summed_in_the_units_of_a_column():
    estate = estate_of("Name,RAM (GB),Disk,Disk unit\na1,16,512,GB\nb1,64,2,TB\nc1,8,1,TB\nRazem,88,3.5,TB")

    assert (sums(estate), warnings(estate)) == ((3, 0, 88, 3584), [])


def test_a_total_of_hosts_is_no_host():
    estate = estate_of("Host,Sockets,Cores,RAM (GB)\nhv1,2,32,512\nhv2,2,32,512\nhv3,2,24,384\nKapacita,6,88,1408")

    assert [host.name for host in estate.hosts] == ["hv1", "hv2", "hv3"]


def test_a_total_does_not_decide_the_unit_of_its_column():
    rows = "".join(f"vm{at},8,64,{100 + at}\n" for at in range(40))

    assert sums(estate_of(f"Name,vCPU,RAM,Disk\n{rows}Kopā,320,2560,4780")) == (40, 320, 2560, 4780)


@pytest.mark.parametrize(("count", "row"), [(2, "app01,4,16,120"), (4, "SAP,8,32,240")])
def test_a_vm_that_matches_small_ones_is_kept_with_a_question(count, row):
    text = HEADS + "".join(f"web0{at},2,8,60\n" for at in range(count)) + row
    estate = estate_of(text)
    (question,) = estate.open_questions

    assert len(estate.machines) == count + 1
    assert f"equal the sums of rows 2 to {count + 1}" in str(question.problem)
    assert [len(estate_of(text, answer.choices).machines) for answer in question.answers] == [count + 1, count]


def test_a_total_that_counts_such_a_vm_settles_the_question():
    estate = estate_of(f"{HEADS}{SECOND}{FIRST}All VMs,16,96,740")

    assert (sums(estate), warnings(estate)) == (FOUR, [])


def test_a_skipped_total_can_be_taken():
    choices = ColumnChoices(rows=(("6", RowChoice.TAKE),))

    assert len(estate_of(f"{HEADS}{FIRST}{SECOND}Razem,16,96,740", choices).machines) == 5


@pytest.mark.slow
@pytest.mark.parametrize("factors", [(1,), (1, 1, 2), (1, 1, 2, 4, 8), (4, 2, 1, 1), (2, 1, 1, 1, 4, 2, 2)])
def test_a_long_list_of_standard_sizes_loses_no_vm_and_asks_at_most_once(factors):
    rows = (f"vm{at},{2 * k},{8 * k},{50 * k}\n" for at, k in enumerate(islice(cycle(factors), 300)))
    estate = estate_of(HEADS + "".join(rows))

    assert len(estate.machines) == 300
    assert len(estate.questions) <= 1


@pytest.mark.parametrize("figures", ["16,96,2000", "16,96,75", "16,400,740"])
def test_a_row_with_two_sums_and_a_third_figure_far_off_is_questioned(figures):
    (warning,) = (text for text in warnings(estate_of(f"{HEADS}{FIRST}{SECOND}Wszystko,{figures}")) if "sums" in text)

    assert "Wszystko" in warning
