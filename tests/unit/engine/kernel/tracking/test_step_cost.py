"""A step costs what it changes: its lines of Python and the parts that it copies do not grow with the estate."""

import sys

import pytest

from designer.engine.kernel.tracking import rope
from designer.engine.run import iterate
from designer.model.era import Era
from designer.model.storage.catalogue import HYPER_V_REPLICA, SRDF_CE
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.storage_choice import StorageChoice
from tests.support.scripts import fails, ran, script

SITE_FAILURE = fails("site:site-p")


@pytest.fixture(autouse=True)
def short_chunks(monkeypatch):
    monkeypatch.setattr(rope, "CHUNK_LENGTH", 8)


def estate(product, vms):
    return build(Blueprint(2, 2, vms=vms, era=Era.W2022, witness=WitnessPlace.THIRD, storage=StorageChoice(product)))


def lines_a_step(design) -> float:
    lines, other_tracer = 0, sys.gettrace()

    def count(*_):
        nonlocal lines
        lines += 1
        return count

    steps = iterate(design, script(None, SITE_FAILURE))
    sys.settrace(count)
    try:
        step_count = sum(1 for _ in steps)
    finally:
        sys.settrace(other_tracer)
    return lines / step_count


@pytest.mark.slow
@pytest.mark.parametrize("product", [SRDF_CE, HYPER_V_REPLICA], ids=lambda product: product.id)
def test_a_step_runs_no_more_lines_in_an_estate_five_times_as_large(product):
    ran(estate(product, 2), None, SITE_FAILURE)  # what is compiled on first use does not count

    assert lines_a_step(estate(product, 100)) <= 1.02 * lines_a_step(estate(product, 20))


@pytest.mark.every_case
def test_the_states_of_a_run_hold_no_more_chunks_of_groups_than_it_has_steps():
    steps = ran(estate(SRDF_CE, 40), None, SITE_FAILURE).steps
    ropes = [step.state.groups for step in steps if step.time_us]

    assert len({id(chunk) for groups in ropes for chunk in groups.chunks}) <= len(steps)
