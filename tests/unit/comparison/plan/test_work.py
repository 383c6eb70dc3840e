"""The plan knows every field of the model, and the list of differences shows every field that stands for work."""

import pytest

from designer.comparison.diff.difference import difference
from designer.comparison.plan.work import WORK_BY_FIELD
from designer.model.design import ANNOTATIONS, COLLECTION_TYPES, COLLECTIONS, Design
from designer.model.link import SanProtocol
from designer.model.policy import ClusterSettings
from designer.model.switch import NetworkLayout
from designer.model.witness import Witness
from tests.support.today import grown_cluster

ELEMENTS = [model for name, model in COLLECTION_TYPES.items() if name not in ANNOTATIONS]


@pytest.mark.parametrize("model", dict.fromkeys([*ELEMENTS, Witness, ClusterSettings, Design, *WORK_BY_FIELD]))
def test_every_field_has_a_kind_of_work(model):
    """If this fails for a new field, add it to ``designer/comparison/plan/work.py``."""
    fields = set(model.model_fields) - {"id"}
    if model is Design:
        fields -= {*COLLECTIONS, "witness", "cluster"} - set(ANNOTATIONS)

    assert fields == set(WORK_BY_FIELD[model])


@pytest.mark.parametrize(("name", "values"), [("san", SanProtocol), ("network_layout", NetworkLayout)])
def test_a_setting_of_the_whole_design_is_a_difference(name, values):
    design = grown_cluster()
    other = next(value for value in values if value is not getattr(design, name))

    assert (name,) in [change.path for change in difference(design, design.evolve(**{name: other})).altered]
