"""An interruption that has not ended with the run is no figure: nobody knows how long it becomes."""

import json

import pytest

from designer.base.texts import ENGLISH
from designer.cli.main import main
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.serialize import run_json
from designer.model.project import Project
from designer.persistence.files import save
from tests.support.scripts import design, fails, moves, ran

DESIGN = design()


def test_vms_that_never_come_back_have_no_length_of_interruption() -> None:
    timeline = ran(DESIGN, None, fails("array:array-p+array:array-s"))

    assert timeline.outcome is RunOutcome.STOPPED
    assert timeline.still_down == ("vm-01", "vm-02")
    assert run_json(timeline, ENGLISH)["blackout_s"] is None
    assert [vm["outage_s"] for vm in run_json(timeline, ENGLISH)["vms"].values()] == [None, None]


def test_an_interruption_that_ended_keeps_its_length() -> None:
    timeline = ran(DESIGN, None, fails("node:p1"))

    assert timeline.still_down == ()
    assert not timeline.is_lasting
    assert run_json(timeline, ENGLISH)["blackout_s"] > 0


def test_what_fails_after_a_completed_movement_is_lasting_too() -> None:
    timeline = ran(DESIGN, moves(), fails("array:array-p+array:array-s", 600))

    assert timeline.outcome is RunOutcome.COMPLETED
    assert timeline.is_lasting


def test_the_command_says_what_came_after_a_completed_movement(tmp_path, capsys: pytest.CaptureFixture[str]) -> None:
    path = tmp_path / "plan.geocluster"
    save(Project(designs=(DESIGN,)), path)
    words = ["simulate", str(path), "--migrate", "vm-01", "--to", "s1"]
    words += ["--fail", "array:array-p+array:array-s@600"]

    assert main(words) == 0
    printed = " ".join(capsys.readouterr().out.split())
    assert ": All VMs are down." in printed
    assert "completed" not in printed

    assert main([*words, "--json"]) == 0
    answer = json.loads(capsys.readouterr().out)
    assert (answer["outcome"], answer["blackout_s"]) == ("completed", None)
