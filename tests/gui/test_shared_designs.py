"""A worker keeps the designs of a project from job to job, and its results hold the window's own designs."""

import os
from concurrent.futures import BrokenExecutor, ProcessPoolExecutor
from functools import partial
from multiprocessing import get_context
from multiprocessing.reduction import ForkingPickler
from operator import attrgetter
from weakref import ref

import pytest

from designer.app.runtime.shared_designs import sharing_designs
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built


@pytest.fixture
def design():
    return built(Blueprint(1, 1, vms=1)).evolve(label="Own")


def sent(value):
    return ForkingPickler.loads(ForkingPickler.dumps(value))


def copy_in_worker(design, designs):
    """Send the job as an executor does, and return what it finds without sending that back."""
    return sent(sharing_designs(partial(tuple, [design]), designs))().value[0]


def test_the_next_job_finds_the_same_copy(design):
    first = copy_in_worker(design, [design])

    assert first == design
    assert first is not design
    assert copy_in_worker(design, [design.evolve(id="added"), design]) is first


def test_a_design_that_has_left_the_project_is_kept_on_neither_side(design):
    earlier = design.evolve(label="Earlier")
    original, copy = ref(earlier), ref(copy_in_worker(earlier, [earlier]))
    del earlier

    assert copy_in_worker(design, [design]).label == "Own"
    assert (original(), copy()) == (None, None)


def test_a_late_result_holds_its_own_design_and_a_copy_of_any_other(design):
    other = design.evolve(label="Not of the project")
    job = sharing_designs(partial(tuple, [design, other]), [design])
    result = ForkingPickler.dumps(sent(job)())
    sharing_designs(tuple, [])

    own, copy = ForkingPickler.loads(result)

    assert own is design
    assert copy == other


def test_on_a_thread_the_job_gets_the_design_itself(design):
    assert sharing_designs(partial(tuple, [design]), [design])()[0] is design


@pytest.mark.slow
def test_a_new_worker_takes_over_from_one_that_died(design):
    for _ in range(2):
        with ProcessPoolExecutor(1, get_context("spawn")) as worker:
            assert worker.submit(sharing_designs(partial(attrgetter("label"), design), [design])).result() == "Own"
            assert worker.submit(sharing_designs(partial(tuple, [design]), [design])).result()[0] is design
            assert isinstance(worker.submit(os._exit, 1).exception(), BrokenExecutor)
