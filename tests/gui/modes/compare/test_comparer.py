"""Compare assesses a variant once, and large variants in a process each."""

import os
from multiprocessing import active_children

import pytest
from PySide6.QtCore import QObject

from designer.app.document.document_controller import Mode
from designer.app.modes.compare import compare_job, comparer
from designer.app.modes.compare.compare_page import ComparePage
from designer.app.runtime import compare_workers
from designer.app.runtime.background import TaskRunner
from designer.assessment.downtime import downtime_of
from designer.comparison.compare import compare
from designer.comparison.summary.key_rows import key_rows
from designer.costs.price_changes import PriceChange
from designer.costs.price_rows import price_rows
from designer.editing.commands.prices import SetPrices
from designer.editing.commands.properties import SetVote
from designer.editing.commands.reliability import SetPartFigures
from designer.model.prices import Price
from designer.model.project import Project
from designer.model.project_data.reliability import PartKind, TypedFigures
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built

pytestmark = pytest.mark.slow


@pytest.fixture
def project():
    return Project(designs=(built(Blueprint(1, 1, vms=2)), built(Blueprint(2, 1, vms=2))))


@pytest.fixture
def assessed(monkeypatch):
    """The ids of the designs whose assessment was begun."""
    ids = []
    monkeypatch.setattr(compare_job, "rows_before_downtime", lambda variants: ids.append(variants[0].design.id))
    return ids


@pytest.fixture
def page(qtbot, controller, context, assessed):
    page = ComparePage(controller, context)
    qtbot.addWidget(page)
    controller.set_mode(Mode.COMPARE)
    assessed.clear()
    return page


@pytest.fixture
def in_processes(qapp, monkeypatch):
    """A comparer to which every design is large, its runner, and the outcomes."""
    monkeypatch.setattr(compare_workers, "_MANY_VMS", 0)
    monkeypatch.setattr(os, "cpu_count", lambda: 2)
    tasks, owner, outcomes = TaskRunner(), QObject(), []
    comparing = comparer.Comparer(tasks, owner)
    comparing.finished.connect(outcomes.append)
    yield comparing, tasks, outcomes
    tasks.shutdown()


def conclusions(comparison):
    return comparison.criteria, comparison.recommendation, key_rows(comparison)


def test_only_the_edited_variant_is_assessed_again(page, controller, assessed):
    controller.run(SetVote("two-plus-one", "p2", 0))
    page.refresh()

    assert assessed == ["two-plus-one"]
    assert conclusions(page.comparison) == conclusions(compare(controller.project))


def test_a_price_ranks_at_once_without_assessing(page, controller, assessed):
    controller.run(SetPrices((PriceChange(price_rows(controller.project)[0].kind, Price(once=1000)),)))

    assert (assessed, page.is_stale) == ([], False)
    assert page.comparison.assessments[0].cost is not None
    assert conclusions(page.comparison) == conclusions(compare(controller.project))


def test_other_reliability_figures_assess_every_variant_again(page, controller, assessed):
    controller.run(SetPartFigures(TypedFigures(kind=PartKind.SERVER, mttf_h=(1e4, 1e5, 1e6), mttr_h=(1.0, 2.0, 3.0))))
    page.refresh()

    assert assessed == ["one-plus-one", "two-plus-one"]


def test_two_processes_reach_the_conclusions_of_one_and_end_with_the_runner(qtbot, in_processes, project):
    comparing, tasks, outcomes = in_processes
    before, early = set(active_children()), []
    comparing.rows_known.connect(early.append)

    compare_workers.start_workers(tasks, project.designs)
    started = set(active_children()) - before
    downtime_of.cache_clear()
    comparing.start(project, project.designs)
    assert set(active_children()) - before == started
    qtbot.waitUntil(lambda: bool(outcomes), timeout=100_000)

    assert (len(started), len(early), downtime_of.cache_info().misses) == (2, 1, 0)
    assert conclusions(outcomes[0].value.comparison) == conclusions(compare(project))
    tasks.shutdown()
    qtbot.waitUntil(lambda: not started & set(active_children()), timeout=100_000)


def test_after_an_edit_one_process_suffices_and_the_other_variant_keeps_its_matrix(qtbot, in_processes, project):
    comparing, tasks, outcomes = in_processes
    edited = SetVote("two-plus-one", "p2", 0).apply(project)
    comparing.start(project, project.designs)
    qtbot.waitUntil(lambda: bool(outcomes) and not tasks.is_busy(comparer.CHANNEL), timeout=100_000)
    running, started = set(active_children()), set()
    comparing.ranked.connect(lambda _: started.update(set(active_children()) - running))

    comparing.start(edited, edited.designs)
    qtbot.waitUntil(lambda: len(outcomes) == 2, timeout=100_000)

    before, after = (outcome.value.comparison for outcome in outcomes)
    assert started == set()
    assert after.columns[0].rows is before.columns[0].rows
    assert all(column.design is design for column, design in zip(after.columns, edited.designs, strict=True))
    assert conclusions(after) == conclusions(compare(edited))


def test_cancelling_ends_the_second_process(qtbot, in_processes, project):
    comparing, tasks, outcomes = in_processes
    before = set(active_children())
    comparing.start(project, project.designs)

    tasks.cancel_shown()

    assert [outcome.is_cancelled for outcome in outcomes] == [True]
    qtbot.waitUntil(lambda: len(set(active_children()) - before) == 1, timeout=100_000)


@pytest.mark.logs_warnings
def test_without_processes_the_variants_are_compared_in_this_one(qtbot, in_processes, project, monkeypatch):
    def refuse(*_arguments, **_options):
        raise OSError("no more processes")

    monkeypatch.setattr("designer.app.runtime.background.ProcessPool", refuse)
    comparing, _, outcomes = in_processes

    comparing.start(project, project.designs)
    qtbot.waitUntil(lambda: bool(outcomes), timeout=100_000)

    assert conclusions(outcomes[0].value.comparison) == conclusions(compare(project))
