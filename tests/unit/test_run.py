"""The set-up script, as far as it can be judged without setting anything up."""

import importlib.util
import json
import os
import re
import sys
from pathlib import Path
from types import ModuleType

import pytest

ROOT = Path(__file__).resolve().parents[2]


@pytest.fixture
def run(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> ModuleType:
    """The script, with an environment folder that holds nothing yet."""
    monkeypatch.setenv("GEOCLUSTER_VENV", str(tmp_path / "venv"))
    spec = importlib.util.spec_from_file_location("run_script", ROOT / "run.py")
    script = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(script)
    return script


def make_environment(run: ModuleType, minor: str) -> None:
    if os.name == "nt":
        pytest.skip("making a link needs rights there")
    python = run.venv_python()
    python.parent.mkdir(parents=True)
    python.symlink_to(sys.executable)
    (run.venv_folder() / "pyvenv.cfg").write_text(f"version = {minor}.4\n", encoding="utf-8")


def test_only_the_standard_library_is_imported(run: ModuleType) -> None:
    names = {value.__name__.partition(".")[0] for value in vars(run).values() if isinstance(value, ModuleType)}

    assert names <= sys.stdlib_module_names


def test_a_missing_library_is_named_with_its_package(run: ModuleType, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(run, "can_load", lambda library: library != "libxcb-cursor.so.0")

    assert run.missing_libraries({"base", "window"}) == [("libxcb-cursor.so.0", "libxcb-cursor0")]
    assert run.missing_libraries({"base"}) == []


def test_without_root_the_exact_line_is_printed(run: ModuleType, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(run, "privilege", lambda: None)
    monkeypatch.setattr(run.shutil, "which", lambda name: f"/usr/bin/{name}")

    printed = run.install_debian(["libegl1", "libgl1"])

    assert "sudo apt-get install --no-install-recommends -y libegl1 libgl1" in printed


def test_a_system_that_is_not_debian_gets_the_names(run: ModuleType, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(run.shutil, "which", lambda name: None)

    assert "libegl1" in run.install_debian(["libegl1"])


def test_an_environment_of_a_replaced_python_is_not_used(run: ModuleType) -> None:
    make_environment(run, minor="3.10")

    assert run.venv_interpreter() is None


def test_an_environment_of_this_python_is_used(run: ModuleType) -> None:
    make_environment(run, minor=f"3.{sys.version_info.minor}")

    assert run.venv_interpreter().version == ".".join(map(str, sys.version_info[:3]))


@pytest.mark.parametrize(
    ("files", "cause"),
    [
        (["clients/plan.geocluster"], "is not a Python environment"),
        (["lib/notes.txt"], "is not a Python environment"),
        (["pyvenv.cfg", "clients/plan.geocluster"], "also holds clients"),
        ([""], "is a file"),
    ],
)
def test_a_folder_with_other_files_is_refused_and_kept(run: ModuleType, monkeypatch, capsys, files, cause) -> None:
    monkeypatch.setattr(run, "prepare_system", list)
    paths = [run.venv_folder() / name for name in files]
    for path in paths:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text("mine", encoding="utf-8")

    code = run.main(["--version"])

    assert code == 1
    assert cause in capsys.readouterr().err
    assert [path.read_text(encoding="utf-8") for path in paths] == ["mine"] * len(paths)


@pytest.mark.every_case
@pytest.mark.parametrize("is_empty", [True, False])
def test_an_empty_folder_or_an_outdated_environment_is_made_anew(run: ModuleType, monkeypatch, is_empty) -> None:
    without_pip = run.choose_python()._replace(has_ensurepip=False)  # installing pip takes seconds
    monkeypatch.setattr(run, "choose_python", lambda: without_pip)
    monkeypatch.setattr(run.Interpreter, "can_make_venv", True)
    if is_empty:
        run.venv_folder().mkdir()
    else:
        make_environment(run, minor="3.10")
        run.write_stamp(run.LOCK)

    run.prepare_venv()

    assert run.venv_interpreter().version == ".".join(map(str, sys.version_info[:3]))
    assert not (run.venv_folder() / run.STAMP).exists()


def test_the_stamp_of_the_tests_serves_for_the_main_job(run: ModuleType) -> None:
    make_environment(run, minor=f"3.{sys.version_info.minor}")
    assert not run.is_stamped(run.LOCK)

    run.write_stamp(run.LOCK_WITH_TESTS)

    assert run.is_stamped(run.LOCK)
    assert run.is_stamped(run.LOCK_WITH_TESTS)


def test_a_changed_lock_is_installed_anew(run: ModuleType) -> None:
    make_environment(run, minor=f"3.{sys.version_info.minor}")
    (run.venv_folder() / run.STAMP).write_text(json.dumps({run.LOCK.name: "of another lock"}), encoding="utf-8")

    assert not run.is_stamped(run.LOCK)


def test_the_window_opens_a_copy_of_three_variants(
    run: ModuleType, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    files = set()
    monkeypatch.setattr(run, "OUTPUT", tmp_path / "output")
    monkeypatch.setattr(run, "prepare", lambda _lock: [])
    monkeypatch.setattr(run, "why_no_window", lambda: None)
    monkeypatch.setattr(run, "run_program", lambda words: files.add(Path(words[1])) or 0)

    assert run.do_main_job() == 0

    (opened,) = files
    assert opened.read_bytes() == (ROOT / "samples" / "three-variants.geocluster").read_bytes()


@pytest.fixture
def headless(run: ModuleType, monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> ModuleType:
    """The script on a machine without a display, with this Python in place of an environment."""
    monkeypatch.setattr(run, "OUTPUT", tmp_path / "output")
    monkeypatch.setattr(run, "prepare", lambda _lock: [])
    monkeypatch.setattr(run, "why_no_window", lambda: "there is no display")
    monkeypatch.setattr(run, "venv_python", lambda: Path(sys.executable))
    monkeypatch.setattr(run, "shown", lambda path: Path(path).name)
    monkeypatch.setenv("COLUMNS", "200")
    return run


@pytest.mark.slow
def test_without_a_display_one_screen_is_printed_and_two_files_are_written(
    headless: ModuleType, capfd: pytest.CaptureFixture[str]
) -> None:
    code = headless.main([])

    out, err = capfd.readouterr()
    assert (code, err) == (0, "")
    assert len(out.splitlines()) <= 45
    assert max(map(len, out.splitlines())) <= 100
    assert re.search(r"1\+1 +2\+2 +2\+1\n.*2\+1 ranks first.*sql-01.*article\.pdf", out, re.DOTALL)
    assert "article-two-plus-one.png" in out
    assert (headless.OUTPUT / "article.pdf").read_bytes().startswith(b"%PDF")
    assert (headless.OUTPUT / "article-two-plus-one.png").read_bytes().startswith(b"\x89PNG")


@pytest.mark.release
def test_without_a_display_a_file_that_cannot_be_written_is_reported(
    headless: ModuleType, capfd: pytest.CaptureFixture[str]
) -> None:
    (headless.OUTPUT / "article.pdf").mkdir(parents=True)

    code = headless.main([])

    out, err = capfd.readouterr()
    assert code == 1
    assert "article.pdf" in err
    assert "exit code 2" in out
    assert "Written" not in out


@pytest.mark.parametrize(("length", "are_enabled", "warns"), [(89, False, False), (90, False, True), (90, True, False)])
def test_a_deep_environment_on_windows_is_warned_of(run: ModuleType, length, are_enabled, warns) -> None:
    assert ("GEOCLUSTER_VENV" in run.long_path_warning("C:\\".ljust(length, "x"), are_enabled=are_enabled)) is warns


def fake_python(path: Path, version: str, *, standard=True, ensurepip=True, first_word="-P") -> str:
    """Write a program that answers the probe as this Python would, and fails on any other first argument."""
    if os.name == "nt":
        pytest.skip("the stand-in is a shell script")
    answer = json.dumps([str(path), version, standard, ensurepip])
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"#!/bin/sh\n[ $1 = {first_word} ] && echo '{answer}'\n", encoding="utf-8")
    path.chmod(0o755)
    return str(path)


@pytest.fixture
def on_path(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """An empty folder on PATH, after that of a future Python which has started the script."""
    monkeypatch.setattr(sys, "executable", fake_python(tmp_path / "future/python3", "3.99.0a1"))
    monkeypatch.setenv("PATH", f"{tmp_path / 'future'}{os.pathsep}{tmp_path / 'other'}")
    return tmp_path / "other"


@pytest.mark.parametrize(("name", "first_word"), [("python3.15", "-P"), ("python3", "-P"), ("py", "-3.15")])
def test_another_version_gives_way_to_a_usable_python(run, on_path, name, first_word) -> None:
    fake_python(on_path.with_name("future") / "python3.15", "3.15.0", standard=False)
    fake_python(on_path.with_name("future") / "python", "3.15.0", first_word="broken")
    fake_python(on_path / "python", "3.14.1")
    usable = fake_python(on_path / name, "3.15.1", first_word=first_word)

    assert run.choose_python().path == usable


def test_the_python_that_runs_the_script_is_preferred(run, on_path) -> None:
    fake_python(Path(sys.executable), "3.15.0")
    fake_python(on_path / "python3", "3.15.1")

    assert run.choose_python().version == "3.15.0"


def test_a_free_threaded_python_alone_is_tried_for_the_command_line(run, on_path, capsys) -> None:
    fake_python(Path(sys.executable), "3.15.1", standard=False)

    assert run.choose_python().version == "3.15.1"
    assert "not free-threaded" in capsys.readouterr().err


@pytest.mark.parametrize("words", [[], ["test"], ["doctor"]])
def test_a_future_python_alone_ends_on_which_to_install(run, on_path, capsys, words) -> None:
    code = run.main(words)

    out, err = capsys.readouterr()
    assert (code, out, len(err.splitlines())) == (1, "", 3)
    assert "Install Python 3.15" in err
    assert not run.venv_folder().exists()


@pytest.mark.parametrize(
    ("version", "standard", "is_remade"),
    [("3.99.0", True, True), ("3.11.7", True, True), ("3.15.0", False, True), ("3.15.0", True, False)],
)
def test_only_an_environment_without_wheels_is_remade(run, on_path, monkeypatch, version, standard, is_remade) -> None:
    made = []
    monkeypatch.setattr(run, "make_venv", lambda python: made.append(python.version))
    fake_python(on_path / "python3", "3.15.1")
    fake_python(run.venv_python(), version, standard=standard)
    (run.venv_folder() / "pyvenv.cfg").write_text(f"version = {version}\n", encoding="utf-8")

    run.prepare_venv()

    assert made == (["3.15.1"] if is_remade else [])


def test_the_missing_venv_package_is_that_of_the_chosen_python(run, on_path, capsys) -> None:
    fake_python(on_path / "python3", "3.15.1", ensurepip=False)

    assert run.main([]) == 1
    assert "python3.15-venv" in capsys.readouterr().err


def test_a_failed_download_builds_nothing_and_does_not_blame_python(run, monkeypatch, capsys) -> None:
    commands = []
    make_environment(run, minor=f"3.{sys.version_info.minor}")
    monkeypatch.setattr(run, "prepare_system", list)
    monkeypatch.setattr(run, "call_quietly", lambda command: 0)
    monkeypatch.setattr(run.subprocess, "call", lambda command: commands.append(" ".join(command)) or 1)

    assert run.main([]) == 1

    assert "network" in capsys.readouterr().err.splitlines()[-1]
    assert {"--only-binary :all:" in command for command in commands} == {True}


def test_the_reason_for_no_window_is_the_last_line(run, monkeypatch, tmp_path, capsys) -> None:
    monkeypatch.setattr(run, "OUTPUT", tmp_path / "output")
    monkeypatch.setattr(run, "prepare", lambda lock: [])
    monkeypatch.setattr(run, "why_no_window", lambda: "PySide6 is not installed")
    monkeypatch.setattr(run, "work_headless", lambda: 0)

    run.main([])

    assert "PySide6 is not installed" in capsys.readouterr().out.splitlines()[-1]


@pytest.mark.parametrize("name", ["README.md", "pyproject.toml", ".python-version"])
def test_every_file_names_the_same_python(run, name) -> None:
    text = (ROOT / name).read_text(encoding="utf-8")

    assert set(re.findall(r"(?i)(?:\A|python\D{0,14})(3\.\d+)", text)) == {run.PYTHON}
