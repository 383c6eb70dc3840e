"""Nothing saves over a project that changed after it was read."""

import os
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from threading import Barrier

import pytest

from designer.base.errors import DesignerError
from designer.cli.commands import export, update
from designer.cli.console import Console
from designer.model.project import Project
from designer.persistence import files
from designer.persistence.codec import encode
from designer.persistence.file_state import ProjectChanged
from designer.persistence.files import load, prepare, read_project, save, write_project
from designer.persistence.folders.file_set import INCOMPLETE_NOTE, write_together
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.builders import project_of
from tests.support.commands import in_process
from tests.support.refusals import refused_with

THEIRS = encode(Project(title="Theirs"))


@pytest.fixture
def plan(tmp_path: Path) -> Path:
    save(project_of(built(Blueprint(1, 1, vms=1))), tmp_path / "plan.geocluster")
    return tmp_path / "plan.geocluster"


def test_a_script_cannot_save_over_a_change_until_it_has_loaded_it(plan):
    mine = load(plan).evolve(title="Mine")
    plan.write_bytes(THEIRS)

    with refused_with("project-changed", DesignerError):
        save(mine, plan)
    assert (plan.read_bytes(), list(plan.parent.iterdir())) == (THEIRS, [plan])
    load(plan)
    save(mine, plan)
    assert load(plan).title == "Mine"


def test_a_script_saves_again_and_again_and_elsewhere_and_in_place_of_a_deleted_file(plan):
    project = load(plan)
    other = plan.with_name("other.geocluster")
    other.write_bytes(THEIRS)

    for title, path in (("First", plan), ("Second", plan), ("Third", other)):
        save(project.evolve(title=title), path)
    plan.unlink()
    save(project.evolve(title="Fourth"), plan)

    assert (load(other).title, load(plan).title) == ("Third", "Fourth")


def test_another_spelling_of_the_path_is_the_same_file(plan, monkeypatch):
    monkeypatch.chdir(plan.parent)
    project, state = read_project(plan.name)
    plan.write_bytes(THEIRS)

    with pytest.raises(ProjectChanged):
        write_project(project, plan, based_on=state)


@pytest.mark.slow
def test_of_two_saves_at_the_same_moment_one_is_refused(plan, monkeypatch):
    """Each waits for the other between its check and its rename, so that both would pass without the lock."""
    both_checked, replace = Barrier(2), files._replace
    _project, state = read_project(plan)
    saves = [prepare(content, plan, based_on=state) for content in (b"first", b"second")]

    def late_replace(source: Path, target: Path) -> None:
        with pytest.raises(RuntimeError):  # the barrier breaks, because the other never comes
            both_checked.wait(timeout=0.3)
        replace(source, target)

    monkeypatch.setattr(files, "_replace", late_replace)
    with ThreadPoolExecutor(2) as pool:
        futures = [pool.submit(prepared.put_in_place) for prepared in saves]

    assert {type(future.exception()) for future in futures} == {type(None), ProjectChanged}


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("command", "words"),
    [
        (export, ("-o", "out", "--issue", "1.0")),
        (update, ("-o", "plan.geocluster", "--growth", "50")),
    ],
    ids=["export", "update"],
)
def test_a_command_refuses_to_undo_a_save_that_was_made_while_it_ran(plan, monkeypatch, command, words):
    def read_and_be_overtaken(*arguments, **options):
        reading = read_project(*arguments, **options)
        plan.write_bytes(THEIRS)
        return reading

    monkeypatch.setattr(command, "read_project", read_and_be_overtaken)

    done = in_process(command.__name__.rpartition(".")[2], plan.name, *words, cwd=plan.parent)

    assert (done.returncode, done.stdout) == (2, b"")
    assert b"plan.geocluster" in done.stderr
    assert (plan.read_bytes(), list(plan.parent.iterdir())) == (THEIRS, [plan])


@pytest.mark.slow
def test_a_save_while_the_result_is_printed_is_not_undone_either(plan, monkeypatch):
    finish = Console.finish
    monkeypatch.setattr(Console, "finish", lambda console: (plan.write_bytes(THEIRS), finish(console)))

    done = in_process("update", plan, "-o", plan, "--growth", "50")

    assert (done.returncode, plan.read_bytes(), list(plan.parent.iterdir())) == (2, THEIRS, [plan])


def test_a_change_at_the_last_moment_takes_back_the_exported_files(plan, tmp_path, monkeypatch):
    _project, state = read_project(plan)
    folder, replace = tmp_path / "out", os.replace
    folder.mkdir()
    (folder / "hld.pdf").write_bytes(b"draft")
    monkeypatch.setattr(os, "replace", lambda old, new: (replace(old, new), plan.write_bytes(THEIRS)))

    with pytest.raises(ProjectChanged):
        write_together(folder, {folder / "hld.pdf": b"final", plan: b"issued"}, backed_up=plan, based_on=state)

    assert {path.name: path.read_bytes() for path in folder.iterdir()} == {"hld.pdf": b"draft"}
    assert plan.read_bytes() == THEIRS


def test_a_killed_export_leaves_no_final_file_that_is_neither_recorded_nor_marked(plan, tmp_path, monkeypatch):
    """What the files hold after a step is what a kill at that moment leaves."""
    folder, states = tmp_path / "out", set()

    def watched(real):
        def call(*arguments, **options):
            real(*arguments, **options)
            if (folder / "hld.pdf").exists():
                states.add((plan.read_bytes() == b"issued", (folder / INCOMPLETE_NOTE).exists()))

        return call

    for name in ("replace", "unlink"):
        monkeypatch.setattr(os, name, watched(getattr(os, name)))
    write_together(folder, {folder / "hld.pdf": b"final", plan: b"issued"}, backed_up=plan)

    assert states == {(False, True), (True, True), (True, False)}
