"""Imports written against an earlier release keep working, and say where the name is now."""

import importlib
import subprocess
import sys
from pathlib import Path

import pytest

from designer.compat.old_names import MOVED_MODULES, MOVED_NAMES
from designer.engine.kernel.compile import compile_design
from designer.engine.kernel.event_context import EventContext
from designer.resilience.cluster.fault_syntax import Loss, LossKind
from tests.support.scripts import design

ROOT = Path(__file__).resolve().parents[2]


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_every_old_module_is_the_very_module_that_replaced_it():
    for old, new in MOVED_MODULES.items():
        module = importlib.import_module(f"designer.{old}")

        assert module is importlib.import_module(f"designer.{new}")
        assert module.__spec__.name == f"designer.{new}"


def test_no_forwarding_file_is_left_behind():
    places = [ROOT.joinpath("designer", *old.split(".")) for old in MOVED_MODULES]

    assert [place for place in places if place.with_suffix(".py").exists() or (place / "__init__.py").exists()] == []


@pytest.mark.every_case
def test_every_old_name_warns_and_gives_the_new_object():
    for owner, names in MOVED_NAMES.items():
        for old, place in names.items():
            module, new = place.split(":") if ":" in place else (owner, place)
            with pytest.warns(DeprecationWarning, match=f"use designer.{module}.{new}$"):
                found = getattr(importlib.import_module(f"designer.{owner}"), old)

            assert found is getattr(importlib.import_module(f"designer.{module}"), new)


@pytest.mark.slow
def test_a_script_is_warned_at_its_own_line_and_the_documented_address_is_silent(tmp_path):
    script = tmp_path / "old.py"
    script.write_text(
        "from designer.engine.migration import precopy\n"
        "from designer.engine.sayings import pair\n"
        "import designer.base.sameness\n"
        "print(pair.__name__, designer.base.sameness.__name__)\n",
        "utf-8",
    )
    start = f"import runpy; runpy.run_path({str(script)!r}, run_name='__main__')"

    done = subprocess.run([sys.executable, "-c", start], cwd=ROOT, capture_output=True, encoding="utf-8", check=True)

    assert done.stdout.split() == ["designer.engine.narration.pair", "designer.base.memoize"]
    assert (
        "old.py:3: DeprecationWarning: designer.base.sameness is deprecated; use designer.base.memoize" in done.stderr
    )
    assert "old.py:1:" not in done.stderr


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_a_star_import_brings_the_old_names_too():
    names = {}

    exec("from designer.engine.turn import *; from designer.engine.migration import *", names)

    assert names["Turn"] is names["EventContext"]
    assert {"precopy", "CopyPlan"} <= names.keys()


def test_unknown_names_still_fail():
    with pytest.raises(ModuleNotFoundError):
        importlib.import_module("designer.engine.nothing")
    assert not hasattr(importlib.import_module("designer.engine.migration"), "nothing")


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_the_engine_still_takes_its_context_as_turn():

    context = EventContext(*compile_design(design()), now_us=0, next_n=1, cause=None)

    importlib.import_module("designer.engine.faults").fail(turn=context, losses=(Loss(LossKind.NODE, "p1"),))

    assert context.down.nodes == {"p1"}
