"""A document computes and loads only what its chapters print."""

import subprocess
import sys

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.project import Project
from designer.planning.blueprint import Blueprint
from designer.report import evidence
from designer.report.profile import Profile
from designer.report.subject import find_subject
from tests.support.blueprints import built
from tests.support.documents import assemble
from tests.support.processes import ROOT


@pytest.mark.every_case
def test_only_the_described_variant_gets_a_diagram_a_migration_and_risks(monkeypatch):
    project = Project(designs=(built(Blueprint(1, 1, vms=2)), built(Blueprint(2, 1, vms=2))))
    calls = {"compose": [], "simulate_migration": []}
    for name, ids in calls.items():

        def counted(design, *arguments, ids=ids, real=getattr(evidence, name), **options):  # noqa: B008 - binds each
            ids.append(design.id)
            return real(design, *arguments, **options)

        monkeypatch.setattr(evidence, name, counted)
    subject = find_subject(project, with_comparison=True)

    assemble(evidence.evidence_for(subject, ENGLISH, BundledRuler()), Profile.HLD, "")

    described = subject.design.id
    assert (set(calls["compose"]), calls["simulate_migration"]) == ({described}, [described])
    assert [variant.design.id for variant in subject.variants if "risks" in vars(variant)] == [described]


@pytest.mark.slow
def test_a_document_needs_no_inventory_reader():
    script = "import sys, designer.report.document; sys.exit('designer.importing.readers' in sys.modules)"

    assert subprocess.run([sys.executable, "-c", script], check=False).returncode == 0


_WRITE_AND_LIST_RUNBOOK = """
import sys
from designer.__main__ import main

project, *outputs = sys.argv[1:]
for output in outputs:
    assert not main(["report", project, "-o", output])
sys.exit(", ".join(name for name in sys.modules if name.startswith("designer.runbook")) or None)
"""


@pytest.mark.slow
@pytest.mark.parametrize("sample", ["three-variants", pytest.param("stretch-or-replicate", marks=pytest.mark.release)])
def test_the_high_level_design_and_the_slides_load_no_runbook(sample, tmp_path):
    outputs = [tmp_path / f"design.{suffix}" for suffix in ("pdf", "docx", "pptx")]
    command = [sys.executable, "-c", _WRITE_AND_LIST_RUNBOOK, ROOT / "samples" / f"{sample}.geocluster", *outputs]

    result = subprocess.run(command, check=False, capture_output=True, encoding="utf-8")

    assert result.returncode == 0, result.stderr
