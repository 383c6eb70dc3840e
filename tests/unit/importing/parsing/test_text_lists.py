"""Text in columns and JSON objects are read like tables."""

import pytest

from designer.importing.parsing.text_lists import delimited, records


@pytest.mark.parametrize("separator", [",", ";", "\t"])
def test_text_in_columns_is_parted_by_what_its_head_has_most_of(separator):
    text = (
        "#TYPE Selected.Object\r\n"
        + separator.join(['"Name"', '"Memory"'])
        + "\r\n"
        + separator.join(['"a, b; c"', "5"])
    )

    assert delimited(text).rows == [[], ["Name", "Memory"], ["a, b; c", "5"]]


def test_semicolons_go_with_decimal_commas():
    (row,) = delimited("Name;Memory GB\na;3,125\n").table("Name")

    assert row.size_mib("Memory") == 3200


@pytest.mark.parametrize(
    ("text", "gib"),
    [
        ("Name;Memory GB\na;3.125\nb;1.5", 3.125),
        ("Name;Memory GB\na;3.125\nb;0.125", 3.125),
        ("Name\tMemory GB\na\t3,125\nb\t1,5", 3.125),
        ('Name,Memory GB\na,"3,125"\nb,"1,5"', 3.125),
        ('Name,Memory GB\na,"3,125"\nb,1.5', 3125),
        ("Name;Memory GB\na;3.125\nb;64", 3125),
        ("Name;Memory GB;Version\na;3.125;6.3\nb;1,5;10.0", 3125),
    ],
)
def test_other_numbers_of_the_list_show_which_mark_is_decimal(text, gib):
    first, _ = delimited(text).table("Name")

    assert first.size_mib("Memory") == gib * 1024


def test_fields_of_objects_in_objects_are_found_by_both_names():
    found = records([{"Name": "a", "site": {"id": 1, "name": "Praha"}, "type": {"maker": {"name": "Dell"}}}, "no"])
    (row,) = found

    assert (row.text("site"), row.text("site.id"), row.text("type.maker")) == ("Praha", "1", "Dell")
    assert found.has("Site")
    assert not found.has("Role")


def test_one_object_alone_is_a_list_of_one():
    assert [row.text("Name") for row in records({"Name": "a"})] == ["a"]
    assert list(records("text")) == []
