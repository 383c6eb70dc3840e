"""A mediator is called so everywhere. The vendor's product only explains it, and a typed name stays."""

import pytest

from designer.model.defaults.names import mediator_text, mediator_title


@pytest.mark.parametrize(
    ("name", "title", "in_sentence"),
    [
        ("PowerStore Witness", "Mediator (PowerStore Witness)", "the mediator"),
        ("ONTAP Mediator", "ONTAP Mediator", "the mediator"),
        ("Mediator", "Mediator", "the mediator"),
        ("YRK-MED01", "YRK-MED01", "YRK-MED01"),
    ],
)
def test_a_mediator_is_named_by_its_kind_unless_its_name_was_typed(name, title, in_sentence):
    assert (str(mediator_title(name)), str(mediator_text(name))) == (title, in_sentence)
