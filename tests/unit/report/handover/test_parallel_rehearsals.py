"""An export whose rehearsals run in another process writes the same runbook."""

from unittest.mock import Mock

import pytest

from designer.model.project import Project
from designer.report.handover import export
from designer.report.handover.export import export_handover
from designer.report.handover.order import Deliverable, HandoverOrder
from designer.runbook.timing import site_rehearsals
from tests.support.elsewhere import MapElsewhere
from tests.support.shipped import sample_project

RUNBOOK = {Deliverable.RUNBOOK: ("md", "ps1")}


def exported(project: Project, folder, ticks=RUNBOOK, **options) -> list[bytes]:
    handover = export_handover(project, HandoverOrder(folder, ticks, reproducible=True), **options)
    return [path.read_bytes() for path in handover.files]


@pytest.mark.slow
@pytest.mark.parametrize("sample", ["article", "active-active"])
def test_the_runbook_is_the_same_and_nothing_is_rehearsed_twice(tmp_path, monkeypatch, sample):
    project, elsewhere = sample_project(sample), MapElsewhere()
    serial = exported(project, tmp_path / "serial")
    monkeypatch.setattr(export, "_MANY_VMS", 0)
    monkeypatch.setattr(site_rehearsals, "simulate_failure_and_failback", None)

    assert exported(project, tmp_path / "shared", map_jobs=elsewhere) == serial
    assert elsewhere.job_count == 4  # each of two sites is emptied, and lost


@pytest.mark.slow
@pytest.mark.parametrize(("many_vms", "ticks"), [(export._MANY_VMS, RUNBOOK), (0, {Deliverable.DIAGRAMS: ("svg",)})])
def test_a_small_design_or_an_export_without_the_runbook_hands_out_nothing(tmp_path, monkeypatch, many_vms, ticks):
    monkeypatch.setattr(export, "_MANY_VMS", many_vms)
    map_jobs = Mock()

    exported(sample_project("article"), tmp_path, ticks, map_jobs=map_jobs)

    map_jobs.assert_not_called()
