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
