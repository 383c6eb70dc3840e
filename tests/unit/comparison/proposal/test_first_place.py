"""After a proposal, the project's main design is the one that the documents describe."""

import pytest

from designer.comparison.proposal_preview import preview_proposals
from designer.persistence.files import load
from designer.report.subject import documented_design
from tests.support.commands import in_process
from tests.support.edits import edited

pytestmark = pytest.mark.every_case

MANUAL_RECOVERY = "--distance-km", "120", "--tier", "Production=4h,15min", "--in-tier", "*=Production", "--follow"
"""These targets favour Hyper-V Replica over the stretched cluster that an import lists first."""


def run(*words):
    done = in_process(*words)
    assert done.returncode == 0, done.stderr


@pytest.fixture
def file(tmp_path):
    rows = "".join(f"vm{number},4,16,400\n" for number in range(12))
    (tmp_path / "vms.csv").write_text("Name,vCPU,Memory GiB,Disk GiB\n" + rows, encoding="utf-8")
    run("import", tmp_path / "vms.csv", "-o", tmp_path / "a.geocluster", "--nodes", "auto", "--storage", "any")
    return tmp_path / "a.geocluster"


def test_the_commands_put_the_first_ranked_variant_first(file):
    imported = load(file)

    run("update", file, "-o", file, *MANUAL_RECOVERY, "--propose")

    proposed = load(file)
    assert imported.main_design() == documented_design(imported)
    assert proposed.main_design() == documented_design(proposed)
    assert proposed.main_design().replica is not None
    assert proposed.recommended is None


def test_the_window_does_so_even_if_no_proposal_is_ticked(file):
    run("update", file, "-o", file, *MANUAL_RECOVERY)
    project = load(file)
    assert project.main_design() != documented_design(project)

    proposed = edited(project, preview_proposals(project).command(()))

    assert proposed.main_design() == documented_design(proposed)
