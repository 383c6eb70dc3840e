"""Cells that say the same thing in many ways, and columns that move."""

import pytest

from designer.importing.parsing.table import find_table, number, plain_head


@pytest.mark.parametrize(
    ("text", "whole", "value"),
    [
        ("4096", True, 4096),
        ("32,768", True, 32768),
        ("32 768", True, 32768),
        ("32\N{NO-BREAK SPACE}768", True, 32768),
        ("32.768", True, 32768),
        ("32.768", False, 32.768),
        ("32,768", False, 32768),
        ("1,234,567.5", False, 1234567.5),
        ("1.234.567,5", False, 1234567.5),
        ("1'234'567", True, 1234567),
        ("0,512", False, 0.512),
        ("12,5", False, 12.5),
        ("-3", False, -3),
        (17.25, False, 17.25),
        ("", False, None),
        ("n/a", False, None),
        ("1,2,3", False, None),
        ("6.14405E+04", False, 61440.5),
        ("2,048e4", True, 20480),
        (True, False, None),
        (float("nan"), False, None),
        (float("inf"), False, None),
        (None, False, None),
    ],
)
def test_numbers_are_read_with_any_separators(text, whole, value):
    assert number(text, whole=whole) == value


@pytest.mark.parametrize(
    ("head", "name", "unit"),
    [
        ("Provisioned MiB", "provisioned", "mib"),
        ("Provisioned MB", "provisioned", "mb"),
        ("*Memory (In MB)", "memory", "mb"),
        ("Memory (KiB)", "memory", "kib"),
        ("MemoryGB", "memory", "gb"),
        ("# Memory", "#memory", None),
        ("Disk 1 read throughput (MB per second)", "disk1readthroughputmbpersecond", None),
        ("MB", "mb", None),
    ],
)
def test_the_unit_of_a_head_is_apart_from_its_name(head, name, unit):
    assert plain_head(head) == (name, unit)


def test_columns_are_found_wherever_they_stand_and_whatever_their_dialect():
    plain = find_table([["Export of today"], ["Host", "VM", "In Use MB"], ["h1", "a", "2,048"]], "VM")
    prefixed = find_table([["vInfoInUse", "vInfoVMName", "vInfoHost"], [2048, "a", "h1"]], "VM Name", prefix="vInfo")

    for table in (plain, prefixed):
        (row,) = table
        assert row.text("VM", "VM Name") == "a"
        assert row.text("Host") == "h1"
        assert row.size_mib("In Use") == 2048


def test_a_unit_in_the_cell_goes_before_that_of_the_head():
    (row,) = find_table([["Name", "Memory (KiB)"], ["a", "16 GB"]], "Name")

    assert row.size_mib("Memory") == 16 * 1024


def test_sizes_may_be_written_with_an_exponent_as_spreadsheets_write_long_numbers():
    (row,) = find_table([["Name", "Disk GB", "Memory"], ["a", "2.505E+02", "1.6e1 GB"]], "Name")

    assert (row.size_mib("Disk"), row.size_mib("Memory")) == (250.5 * 1024, 16 * 1024)


def test_empty_lines_short_lines_and_a_missing_head_do_no_harm():
    table = find_table([["Name", "Memory"], ["a"], [None, None], ["", ""]], "Name")

    assert [row.size_mib("Memory") for row in table] == [None]
    assert find_table([["a", "b"]], "Name") is None


def test_where_a_comma_is_decimal_only_points_group_thousands():
    assert number("1,234", decimal_comma=True) == 1.234
    assert number("1.234", decimal_comma=True) == 1234


def test_sizes_in_gib_have_fractions_and_those_in_mib_have_none():
    (row,) = find_table([["Name", "Used (GB)", "Memory MB"], ["a", "3.125", "3.125"]], "Name")

    assert row.size_mib("Used") == 3200
    assert row.size_mib("Memory") == 3125


def test_rows_of_units_and_a_total_are_no_rows_of_the_table():
    head, unit = ["VM", "Host", "CPUs", "Memory"], ["", "", "-", "(MiB)"]
    total = ["Celkem:", "", 6, "12,288"]

    def names(*rows):
        return [row.text("VM") for row in find_table([head, *rows], "VM")]

    assert names(unit, ["a", "h1", 2, 4096], ["  ", None, "", ""], ["b", "h1", 4, 8192], total) == ["a", "b"]
    assert names(["a", "h1", 2, 4096], ["Total", "h1", 4, 8192]) == ["a", "Total"]
    assert names(total) == ["Celkem:"]
