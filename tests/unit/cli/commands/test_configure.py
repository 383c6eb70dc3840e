"""``geocluster configure`` and ``new --unconfigured``."""

import json

import pytest

from designer.cli.main import main
from designer.model.policy import EnablerProduct
from designer.persistence.files import load, save
from designer.planning.structure.unconfigured import unconfigured
from tests.support.builders import project_of, two_plus_one
from tests.support.designs import with_settings


@pytest.fixture(autouse=True)
def bare(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    assert main(["new", "bare.geocluster", "--nodes", "2+1", "--vms", "2", "--unconfigured"]) == 0
    capsys.readouterr()


def test_the_result_is_what_new_gives_without_the_flag(tmp_path):
    assert main(["configure", "bare.geocluster", "-o", "ready.geocluster"]) == 0
    main(["new", "usual.geocluster", "--nodes", "2+1", "--vms", "2"])

    before, ready, usual = (load(tmp_path / f"{name}.geocluster") for name in ("bare", "ready", "usual"))
    assert before != ready == usual


def test_json_lists_what_this_run_changed(capsys):
    main(["configure", "bare.geocluster", "-o", "one.geocluster", "--policy", "restrict", "--json"])
    first = json.loads(capsys.readouterr().out)
    main(["configure", "one.geocluster", "-o", "two.geocluster", "--json"])
    second = json.loads(capsys.readouterr().out)

    assert (first["installed"], first["configured"]) == (["p1", "p2", "s1"], ["group-01", "group-02"])
    assert (second["installed"], second["configured"], second["changed"]) == ([], [], False)
    assert {service["policy"] for service in second["services"]} == {"restrict"}


def test_an_obstacle_exits_with_1_and_writes_nothing(tmp_path, capsys):
    design = with_settings(unconfigured(two_plus_one()), "enabler", product=EnablerProduct.SRDF_CE)
    save(project_of(design), tmp_path / "srdf.geocluster")

    assert main(["configure", "srdf.geocluster", "-o", "out.geocluster"]) == 1
    assert "Keep the arrays and switch to MirrorView/CE" in capsys.readouterr().out
    assert main(["configure", "srdf.geocluster", "-o", "out.geocluster", "--json"]) == 1
    answer = json.loads(capsys.readouterr().out)
    assert (answer["file"], [obstacle["code"] for obstacle in answer["obstacles"]]) == (None, ["ST01"])
    assert not list(tmp_path.glob("*out*"))


@pytest.mark.parametrize("storage", ["storage-replica", "activecluster"])
def test_a_design_that_needs_no_cluster_enabler_is_copied_unchanged(storage, tmp_path, capsys):
    assert main(["new", "other.geocluster", "--nodes", "2+2", "--storage", storage]) == 0

    assert main(["configure", "other.geocluster", "-o", "out.geocluster", "--policy", "restrict"]) == 0
    assert "needs no Cluster Enabler" in capsys.readouterr().out
    assert load(tmp_path / "out.geocluster") == load(tmp_path / "other.geocluster")
    assert main(["configure", "other.geocluster", "-o", "again.geocluster", "--json"]) == 0
    answer = json.loads(capsys.readouterr().out)
    assert (answer["needed"], answer["changed"], answer["obstacles"]) == (False, False, [])


def test_the_input_is_not_overwritten(capsys):
    assert main(["configure", "bare.geocluster", "-o", "bare.geocluster"]) == 2
    assert "is the input file" in capsys.readouterr().err
