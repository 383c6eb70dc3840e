"""Members of enumerations as people read them: equal values of different enumerations keep names of their own."""

import pytest

from designer.model.array import DiskType
from designer.model.labels.choice_labels import name_of_choice, phrase_of_choice
from designer.model.link import NetworkRole, PortUse
from designer.model.workload import MemoryKind, RestartAction, StartPriority


@pytest.mark.parametrize(
    ("member", "name"),
    [
        (MemoryKind.DYNAMIC, "Dynamic Memory"),
        (DiskType.DYNAMIC, "Dynamic"),
        (PortUse.DYNAMIC, "RPC, TCP 49152–65535"),
        (NetworkRole.HEARTBEAT, "Heartbeat"),
        (RestartAction.NONE, "Do not restart"),
        (StartPriority.NONE, "No auto start"),
    ],
)
def test_every_member_has_its_own_name(member, name: str) -> None:
    assert str(name_of_choice(member)) == name


@pytest.mark.parametrize(
    ("member", "title", "phrase"),
    [(NetworkRole.CLIENT, "Clients", "clients"), (NetworkRole.LIVE_MIGRATION, "Live Migration", "Live Migration")],
)
def test_a_sentence_takes_the_title_unless_there_is_a_phrase(member, title: str, phrase: str) -> None:
    assert (str(name_of_choice(member)), str(phrase_of_choice(member))) == (title, phrase)
