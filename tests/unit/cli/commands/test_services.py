"""``update --service``, and what the documents and the procedures then say."""

import re

import pytest
from pypdf import PdfReader

from designer.model.project import Project
from designer.persistence.codec import encode
from designer.persistence.files import load
from tests.support.commands import in_process
from tests.support.services import paired

pytestmark = pytest.mark.slow
UPDATE = ("update", "p.geocluster", "-o", "p.geocluster")


@pytest.fixture
def run(tmp_path):
    (tmp_path / "p.geocluster").write_bytes(encode(Project(title="Pairs", designs=(paired(),))))

    def command(*words, code=0):
        result = in_process(*words, cwd=tmp_path)
        assert result.returncode == code, result.stderr
        return " ".join((result.stdout + result.stderr).decode().split())

    return command


def kinds(folder):
    return {vm.name: vm.service_kind for vm in load(str(folder / "p.geocluster")).designs[0].vms if vm.service_kind}


def test_no_output_restores_a_member_whose_partner_lives(run, tmp_path):
    assert "Mark a service with update --service." in run("compare", "p.geocluster")
    assert "Meets all targets" in run(*UPDATE, "--service", "s=async-group")
    run("export", "p.geocluster", "-o", "out")

    runbook = (tmp_path / "out" / "runbook.md").read_text(encoding="utf-8")
    pages = [page for name in ("hld.pdf", "lld.pdf") for page in PdfReader(tmp_path / "out" / name).pages]
    text = " ".join(" ".join(page.extract_text() for page in pages).split())
    assert not re.search(r"restored? (?:it |them )?from a backup(?:\.|: VM-01)|on backup alone", text)
    assert "lets VM-02 take over" in text
    steps = ("Hand the services over", "Let the services take over", "Bring the services' members back")
    assert [runbook.replace("\\", "").count(step) > 0 for step in steps] == [True] * 3


def test_the_mark_is_made_by_pattern_survives_an_inventory_and_is_removed(run, tmp_path):
    rows = "".join(f"VM-0{number},4,8,100\n" for number in range(1, 10))
    (tmp_path / "vms.csv").write_text(f"Name,vCPU,Memory (GB),Disk (GB)\n{rows}", encoding="utf-8")

    run(*UPDATE, "--service", "VM-03,VM-04=controllers")
    run(*UPDATE, "--inventory", "vms.csv", "--follow")
    assert kinds(tmp_path) == {"VM-03": "controllers", "VM-04": "controllers"}
    assert "No service is marked." in run(*UPDATE, "--service", "VM-03=none")


@pytest.mark.parametrize(
    ("value", "cause"),
    [
        ("Mail=controllers", "No VM has"),
        ("S=mirror", "must be one of"),
        ("VM-05=sync-group", "two VMs"),
        ("S", "NAME="),
    ],
)
def test_refusals(run, value, cause):
    assert cause in run(*UPDATE, "--service", value, code=2)


@pytest.mark.parametrize("words", [("--do", "fail site:site-p", "--do", "failover"), ("--fail", "site:site-p")])
def test_a_simulation_names_the_takeover(run, words):
    run(*UPDATE, "--service", "S=sync-group")
    assert "VM-02 takes over S, which is not shown." in run("simulate", "p.geocluster", *words, code=1)
