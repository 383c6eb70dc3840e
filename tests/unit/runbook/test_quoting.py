"""Names in a script: whatever they hold, PowerShell reads them back and runs nothing of them."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from designer.runbook.quoting import comment, is_plain, quoted
from tests.support.powershell import QUOTES, pieces, value_of

DANGEROUS = [*QUOTES, '"', "`", "$", "(", ")", ";", "#", "\n", "\r", "\x00", "\x85", "\u2028"]
NASTY = st.lists(st.sampled_from(DANGEROUS) | st.characters(), max_size=8).map("".join)


@pytest.mark.every_case
@given(NASTY)
def test_powershell_reads_back_what_was_quoted(name: str) -> None:
    assert value_of(quoted(name)) == name


@pytest.mark.every_case
@given(NASTY)
def test_a_quoted_name_stays_on_its_line(name: str) -> None:
    assert len(quoted(name).splitlines()) <= 1


@pytest.mark.every_case
@given(NASTY)
def test_a_comment_is_nothing_but_one_comment(text: str) -> None:
    line = comment(text)

    assert [(kind, said) for kind, said in pieces(f"{line}\nnext") if said] == [("comment", line), ("code", "\nnext")]


@pytest.mark.parametrize("text", ["Requires -Version 99", "requires -Modules evil", ">", "<"])
def test_a_comment_never_commands_the_reader_of_the_script(text: str) -> None:
    assert comment(text).startswith("# ")


@pytest.mark.parametrize("name", ['a" -o "b', "end\\", "two\nlines"])
def test_names_that_another_program_may_get_in_pieces_are_known(name: str) -> None:
    assert not is_plain(name)


@pytest.mark.parametrize("name", ["LUN 01", "it's", "a\\b", "$(x)"])
def test_names_that_another_program_gets_whole_are_known(name: str) -> None:
    assert is_plain(name)
