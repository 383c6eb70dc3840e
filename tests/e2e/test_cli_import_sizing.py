"""``geocluster import --nodes`` as a process."""

import json
from pathlib import Path

import pytest

from designer.persistence.files import load
from tests.support.processes import command
from tests.support.workbooks import rvtools

pytestmark = pytest.mark.slow


def imported(folder: Path, *words: str):
    (folder / "export.xlsx").write_bytes(rvtools())
    return command("import", "export.xlsx", "-o", "plan.geocluster", *words, cwd=folder)


def test_each_pair_of_node_counts_becomes_a_variant(tmp_path: Path) -> None:
    made = imported(
        tmp_path, "--nodes", "2+2,3+1", "--era", "2022", "--storage", "srdf-metro", "--growth", "0", "--json"
    )

    assert (made.returncode, made.stderr) == (0, b"")
    answer, project = json.loads(made.stdout), load(tmp_path / "plan.geocluster")
    assert [(one["label"], one["fits"]) for one in answer["variants"]] == [("2+2", True), ("3+1", True)]
    assert [(len(design.vms), design.nodes[0].os) for design in project.designs] == [(3, "2022")] * 2
    assert {entry.text for entry in project.registers} < set(answer["assumptions"])
    assert not any("growth" in entry.text for entry in project.registers)
    assert any("for 0\u00a0% growth" in text for text in answer["assumptions"])
    assert (project.estate.file, project.estate.running) == ("export.xlsx", 3)


@pytest.mark.parametrize(
    ("words", "said"), [(("--growth", "10"), b"--growth needs --nodes"), (("--nodes", "2+2,3"), b"two numbers")]
)
def test_misplaced_options_are_refused(tmp_path: Path, words: tuple[str, ...], said: bytes) -> None:
    refused = imported(tmp_path, *words)

    assert (refused.returncode, said in refused.stderr) == (2, True)
    assert not (tmp_path / "plan.geocluster").exists()
