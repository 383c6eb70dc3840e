"""A random user meets no fault in the real window, also when the theme or language changes during a job."""

import pytest

from tests.support.random_walk import random_walk


@pytest.mark.slow
def test_a_short_walk_meets_no_fault(qapp, tmp_path):
    with random_walk(qapp, tmp_path, seed=1) as walk:
        walk.change_look_during_job("export")
        walk.settle()
        walk.take_steps(20)
        walk.check_the_end()

    assert walk.changes_during_jobs >= 1


@pytest.mark.release
@pytest.mark.timeout(900)
def test_a_long_walk_meets_no_fault(qapp, tmp_path):
    with random_walk(qapp, tmp_path, seed=2) as walk:
        walk.take_steps(300)
        walk.check_the_end()

    assert walk.changes_during_jobs >= 1
