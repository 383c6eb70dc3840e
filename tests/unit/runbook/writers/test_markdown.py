"""The checklist: every name is shown as it was typed, and formats nothing."""

import re
from functools import cache

import pytest

from designer.base.texts import ENGLISH
from designer.runbook.assemble import assemble
from designer.runbook.writers.markdown import markdown, plain
from tests.support.designs import changed
from tests.support.scripts import design


@cache
def written() -> str:
    return markdown(assemble(design(2, 1)), ENGLISH)


@pytest.mark.parametrize(
    ("typed", "shown"),
    [
        ("a|b", r"a\|b"),
        ("<img src=x>", r"\<img src=x\>"),
        ("[x](http://y)", r"\[x\](http://y)"),
        ("two\nlines", "two lines"),
        ("# big", r"\# big"),
        ("1. first", r"1\. first"),
        ("LUN_01", "LUN_01"),
    ],
)
def test_typed_text_formats_nothing(typed: str, shown: str) -> None:
    assert plain(typed) == shown


@pytest.mark.every_case
def test_backticks_in_a_name_never_end_a_block_of_commands() -> None:
    text = markdown(assemble(changed(design(1, 1, vms=1), "nodes", "s1", name="``` S")), ENGLISH)

    fences = re.findall("^(`{3,})(?:powershell)?$", text, re.MULTILINE)
    assert "````" in fences
    assert len(fences) % 2 == 0


@pytest.mark.every_case
def test_every_table_has_as_many_cells_in_each_row() -> None:
    for table in re.findall(r"(?:^\|.*\n)+", written(), re.MULTILINE):
        assert len({len(re.findall(r"(?<!\\)\|", line)) for line in table.splitlines()}) == 1, table


@pytest.mark.every_case
def test_every_publication_named_is_listed_and_none_else() -> None:
    text, _, listed = written().partition("## Sources")

    named = set(re.findall(r"\bS\d+\b", " ".join(re.findall(r"^\*Source: (.*)\*$", text, re.MULTILINE))))
    assert named == set(re.findall(r"^- (S\d+):", listed, re.MULTILINE))


@pytest.mark.every_case
def test_steps_name_who_does_them_and_what_must_be_seen() -> None:
    row = "| S1 is Up. |  | Cluster administrator |  |"

    assert "| Exit criteria | Expected time | Performed by | Completed at |" in written()
    assert row in written().partition("Force quorum on S1")[2]
