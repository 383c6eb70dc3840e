"""The counterparts of VM texts for the other roles."""

from pathlib import Path
from string import Formatter

from babel.messages.pofile import read_po

from designer.base.texts import msg
from designer.help.role_wording import ROLE_WORDING, worded_for
from tests.support.builders import two_plus_one
from tests.support.roles import with_role


def names(text: str) -> set[str]:
    return {name for _, name, _, _ in Formatter().parse(text) if name}


def test_a_summary_says_roles_only_where_some_are_not_vms():
    summary = msg("All VMs recovered after {time}", time="5 s")
    assert str(worded_for(two_plus_one(), summary)) == "All VMs recovered after 5 s"
    assert str(worded_for(with_role(), summary)) == "All roles recovered after 5 s"


def test_every_counterpart_replaces_a_text_that_the_program_has_and_takes_its_parameters():
    with next((Path(__file__).parents[3] / "resources" / "locale").rglob("*.po")).open("rb") as file:
        known = {entry.id if isinstance(entry.id, str) else entry.id[0] for entry in read_po(file)}

    counterparts = ROLE_WORDING
    assert set(counterparts) - known == set()
    assert [text for text, wording in counterparts.items() if not names(wording.text) <= names(text)] == []
