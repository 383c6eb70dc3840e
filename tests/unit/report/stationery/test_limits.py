"""A file that needs too much time or memory is refused, wherever it comes from, and leaves no process behind."""

import base64
import os
import time
from functools import partial
from multiprocessing import active_children

import pytest

from designer.base.errors import ReportFailed
from designer.model.project_data.authoring import Template
from designer.model.project_data.stationery import FirmPdf, Stationery, StationeryPart
from designer.report.stationery import limits
from designer.report.stationery.choosing import choose_pdf
from designer.report.stationery.limits import render_within_limits
from designer.report.stationery.printed import firm_pages
from tests.support.dying_job import die_once
from tests.support.pdf_files import nested_forms

pytestmark = pytest.mark.every_case
LEVELS = 6
"""Enough to exceed the lowered limit, and too few to harm the machine if the limit should not work."""


@pytest.fixture(autouse=True)
def little_memory(monkeypatch):
    monkeypatch.setattr(limits, "MOST_MEMORY_MIB", 200)
    before = set(active_children())
    yield
    assert set(active_children()) <= before


def refusal_of(action, *arguments) -> ReportFailed:
    with pytest.raises(ReportFailed) as caught:
        action(*arguments)
    return caught.value


def test_a_chosen_file_that_needs_too_much_memory_is_refused(tmp_path):
    (tmp_path / "firm.pdf").write_bytes(nested_forms(LEVELS))

    refusal = refusal_of(choose_pdf, StationeryPart.LETTERHEAD, tmp_path / "firm.pdf")

    assert refusal.code == "stationery-too-complex"
    assert "firm.pdf" in str(refusal)
    assert "200\u00a0MiB" in str(refusal)


@pytest.mark.parametrize(("is_rendered", "code"), [(False, "stationery-too-complex"), (True, "stationery-damaged")])
def test_such_a_file_in_a_project_is_refused_too(is_rendered, code):
    stored = FirmPdf(pdf=base64.b64encode(nested_forms(LEVELS)).decode(), is_rendered=is_rendered)
    template = Template(stationery=Stationery(closing_pages=stored))

    assert refusal_of(firm_pages, template, StationeryPart.CLOSING_PAGES).code == code


def test_rendering_is_ended_when_its_time_is_up(monkeypatch):
    monkeypatch.setattr(limits, "MOST_SECONDS", 1)

    assert "1\u00a0s" in str(refusal_of(render_within_limits, partial(time.sleep, 600), "firm.pdf"))


def test_a_killed_worker_is_replaced(tmp_path):
    assert render_within_limits(partial(die_once, tmp_path / "died", 7), "firm.pdf") == 7


def test_a_file_that_ends_every_worker_is_refused():
    assert refusal_of(render_within_limits, partial(os._exit, 1), "firm.pdf").code == "stationery-worker-stopped"
