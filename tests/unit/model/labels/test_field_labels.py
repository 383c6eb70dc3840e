"""Every field of the model has a name for people, and every misfit a sentence part."""

import pytest
from pydantic import ValidationError

from designer.base.frozen import Frozen
from designer.base.texts import Message
from designer.model.labels.field_labels import field_error_of, field_label
from designer.model.node import Node
from designer.model.project import Project


def _kinds(kind=Project, seen=None):
    """All model types that a project is made of."""
    seen = {} if seen is None else seen
    if kind.__name__ not in seen:
        seen[kind.__name__] = kind
        for sub in Frozen.__subclasses__():
            if sub.__module__.startswith("designer.model") and sub.__name__ not in seen:
                _kinds(sub, seen)
    return seen.values()


def test_every_field_has_a_name_for_people():
    for name in sorted({name for kind in _kinds() for name in kind.model_fields}):
        assert isinstance(field_label(name), Message), name


@pytest.mark.parametrize(
    ("fields", "label", "problem"),
    [
        ({"name": ""}, "Name", "must not be empty"),
        ({"name": "x" * 121}, "Name", "must have at most 120 characters"),
        ({"votes": 2}, "Votes", "must be at most 1"),
        ({"memory_mib": 5}, "Memory", "must be at least 512\u00a0MiB"),
        ({"memory_mib": 1 << 43}, "Memory", "must be at most 4\u00a0EiB"),
        ({"hba_rate_mbit": 1_000_001}, "HBA speed", "must be at most 1,000\u00a0Gbit/s"),
        ({"memory_mib": 1.5}, "Memory", "must be a whole number"),
        ({"virtual_switch": 7}, "Virtual switch", "must be text"),
        ({"processor_compatibility": 1}, "Processor compatibility", "must be true or false"),
        ({"nics": 7}, "Network adapters", "must be a list"),
        ({"nics": (7,)}, "Network adapters (entry 1)", "must be a group of fields"),
        ({"id": "P 1"}, "ID", "has an invalid format"),
        ({"colour": 7}, "the field “colour”", "is not known"),
    ],
)
def test_a_misfit_says_which_field_and_why(fields, label, problem):
    with pytest.raises(ValidationError) as invalid:
        Node(**({"id": "p1", "name": "P1", "site": "site-p"} | fields))

    misfit = field_error_of(invalid.value)
    assert (str(misfit.label), str(misfit.problem)) == (label, problem)


def test_a_missing_field_is_reported():
    with pytest.raises(ValidationError) as invalid:
        Node(id="p1", name="P1")

    assert str(field_error_of(invalid.value).problem) == "is missing"


def test_other_errors_are_no_misfits():
    assert field_error_of(ValueError("other")) is None
