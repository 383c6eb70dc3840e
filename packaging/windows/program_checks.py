"""What a user does with the program under Wine: the main job on the command line, and saving from the window."""

import json
import re
import time
import zipfile
from collections.abc import Callable
from functools import partial
from pathlib import Path

from pypdf import PdfReader
from tools import HERE, ROOT, StepError, pip_install, remove
from wine import Wine

PROJECT = "article.geocluster"
_LOG = "AppData/Local/Geocluster Designer/Logs/geocluster.log"
_EXPORT_RECORDS = "AppData/Local/Geocluster Designer/Exports"
_TEST_PACKAGES = (
    *("pytest", "pytest-qt", "pytest-timeout", "hypothesis", "pypdf"),
    *("colorama", "iniconfig", "packaging", "pluggy", "sortedcontainers"),
)


def expect(condition: object, problem: str) -> None:
    """Fail the test with this problem unless the condition holds."""
    if not condition:
        raise StepError(problem)


def wait_for(what: str, condition: Callable[[], object], timeout_s: int = 120) -> None:
    """Poll until the condition holds."""
    deadline = time.monotonic() + timeout_s
    while not condition():
        expect(time.monotonic() < deadline, f"Waited {timeout_s} s for {what}.")
        time.sleep(0.3)


def avoid_copy_file2(runtime: Path) -> None:
    """Make an installed copy of Python copy files without ``CopyFile2``, which Wine 8 lacks."""
    (runtime / "Lib/site-packages/sitecustomize.py").write_text("import _winapi\ndel _winapi.CopyFile2\n", "utf-8")


def import_extensions(wine: Wine, runtime: Path) -> None:
    """Import each of Python's extension modules, because the standard library hides the failure of many."""
    modules = sorted(path.stem for path in (runtime / "DLLs").glob("*.pyd"))
    wine.run(runtime / "python.exe", "-c", f"import {', '.join(modules)}")


def run_main_job(wine: Wine, program: Path, folder: Path, version: str, *, language: str) -> None:
    """Check the sample, simulate a migration and export its documents in a new folder, without UTF-8 mode."""
    start = (program / "runtime/python.exe", HERE / "in_console.py", wine.windows_path(program / "bin/geocluster.exe"))
    geocluster = partial(wine.run, *start, folder=folder)
    design = (PROJECT, "--design", "two-plus-one", "--language", language)
    word, exported = {"en": "storage", "cs": "úložiště"}[language], folder / "Předání 1"
    folder.mkdir(parents=True)
    expect(geocluster("--version").split() == ["geocluster", version], f"The version is not {version}.")
    geocluster("samples", "--copy", "article", ".")
    simulated = geocluster("simulate", *design, "--migrate", "vm-01", "--to", "s1", "--json")
    output = geocluster("export", *design, "-o", exported.name, "--issue", "1.0", timeout_s=600)
    expect(exported.name in output, f"export printed: {output}")
    expect("@font-face" in _text_of(exported / "overview.svg"), "overview.svg has no font.")
    expect(any((wine.profile / _EXPORT_RECORDS).glob("*.json")), "The export left no record in the user's folder.")
    geocluster("report", *design, "-o", "slides.pptx", timeout_s=600)
    expect(zipfile.is_zipfile(folder / "slides.pptx"), "slides.pptx is not a PowerPoint file.")
    texts = {"check": geocluster("check", *design, codes=(0, 1)), "simulate": str(json.loads(simulated))}
    texts |= {name: _text_of(exported / name) for name in ("hld.pdf", "lld.docx", "runbook.md", "runbook.ps1")}
    for name, text in texts.items():
        expect(word in text.lower(), f"{name} lacks “{word}”: {text[:2000]}")


def run_on_screen(wine: Wine, program: Path, folder: Path) -> None:
    """Import two lists, and print a draft and a table, in a console with a legacy code page."""
    start = (program / "runtime/python.exe", HERE / "on_screen.py", wine.windows_path(program / "bin/geocluster.exe"))
    geocluster = partial(wine.run, *start, folder=folder, timeout_s=600)
    # Wine's own code page is Windows-1252, so that one is guessed, and Windows-1250 must be named.
    (folder / "french.csv").write_text("Name;vCPU;RAM (GB)\nGenève;2;8\n", "cp1252")
    screen = geocluster("import", "french.csv", "-o", "french.geocluster", "--language", "cs")
    expect("windows-1252" in screen and "„Genève“" in screen, f"import showed: {screen}")
    (folder / "list.csv").write_text("Název;vCPU;Paměť (GB)\nÚčetnictví;2;8\nTřebíč;2;8\n", "cp1250")
    geocluster("import", "list.csv", "-o", "list.geocluster", "--encoding", "windows-1250")

    screen = geocluster("check", PROJECT, "--design", "two-plus-one", "--language", "cs", codes=(0, 1))
    expect("ST01" in screen and "úložiště" in screen and "\x1b" not in screen, f"check showed: {screen}")

    screen = geocluster("report", "list.geocluster", "-o", "draft.pdf")  # a draft has a watermark
    expect("%" not in screen and "\x1b" not in screen, f"report left its progress on the screen: {screen}")
    expect("Třebíč" in _text_of(folder / "draft.pdf"), "The draft lacks an imported VM.")


def run_large_job(wine: Wine, program: Path, folder: Path) -> None:
    """Propose variants for 400 VMs and export them, which both share their work with helper processes."""
    geocluster = partial(wine.run, program / "bin/geocluster.exe", folder=folder, timeout_s=900)
    rows = (f"vm{number:03},2,8,100\n" for number in range(400))
    (folder / "large.csv").write_text("Name,vCPU,Memory (GiB),Disk (GiB)\n" + "".join(rows), "utf-8")
    geocluster("import", "large.csv", "-o", "large.geocluster", "--nodes", "auto", "--storage", "any")
    geocluster("export", "large.geocluster", "-o", "large")
    expect("vm399" in _text_of(folder / "large/runbook.ps1"), "The runbook lacks the last of 400 VMs.")


def open_window(wine: Wine, project: Path, *command: str | Path) -> None:
    """Run a command that opens the project, and wait for its window."""
    (wine.profile / _LOG).unlink(missing_ok=True)
    wine.run(*command, wine.windows_path(project), folder=project.parent)
    _activate(wine, f"^{project.name}.*Geocluster Designer$")


def save_as(wine: Wine, target: Path) -> None:
    """Save the open project under a new name, by keyboard and through Windows' file dialog."""
    wine.host("xdotool", "key", "ctrl+shift+s")
    _activate(wine, "^Save project as$")
    wine.host("xdotool", "sleep", "2", "key", "Home", "shift+End", "type", "--delay", "40", wine.windows_path(target))
    wine.host("xdotool", "key", "Return")
    wait_for(f"the file {target.name}", target.exists)
    _activate(wine, f"^{target.name}.*Geocluster Designer$")
    expect(json.loads(target.read_text("utf-8")), f"{target.name} is empty.")


def close_window(wine: Wine) -> None:
    """Quit by keyboard, wait for the process to end, and read its log."""
    wine.host("xdotool", "key", "ctrl+q")
    wait_for("the program to end", lambda: "pythonw.exe" not in wine.run("winedbg", "--command", "info proc"))
    log = wine.profile / _LOG
    text = log.read_text("utf-8") if log.exists() else ""
    expect(" ERROR " not in text, f"The window logged an error:\n{text}")


def add_pytest(runtime: Path) -> None:
    """Turn a spare copy of the bundle's Python into one that runs the checkout's tests."""
    pins = [
        line.split()[0] for line in (ROOT / "requirements-test.lock").read_text("utf-8").splitlines() if "==" in line
    ]
    pip_install(runtime / "Lib/site-packages", *(pin for pin in pins if pin.partition("==")[0] in _TEST_PACKAGES))
    remove(runtime, "*._pth")  # tests set PYTHONPATH for the programs that they start


def run_tests(wine: Wine, runtime: Path) -> str:
    """Run the tests of persistence, helper processes and the command line, and return pytest's last line."""
    output = wine.run(
        *(runtime / "python.exe", "-m", "pytest", "-q", "-p", "no:cacheprovider"),
        *("tests/unit/persistence", "tests/unit/base/test_processes.py", "tests/unit/cli", "-k", "not dask"),
        folder=ROOT,
        timeout_s=1800,
    )
    return output.strip().splitlines()[-1]


def _text_of(path: Path) -> str:
    if path.suffix == ".pdf":
        return " ".join(page.extract_text() for page in PdfReader(path).pages)
    return (zipfile.Path(path, "word/document.xml") if path.suffix == ".docx" else path).read_text(encoding="utf-8")


def _activate(wine: Wine, title: str) -> None:
    """Wait for a window and click it if need be: Wine does not hand the keyboard back after a file dialog."""

    def is_active() -> bool:
        if re.search(title, wine.host("xdotool", "getactivewindow", "getwindowname", codes=(0, 1))):
            return True
        title_bar = ("mousemove", "--window", "%1", "--", "200", "-10")
        wine.host("xdotool", "search", "--onlyvisible", "--name", title, *title_bar, "click", "1", codes=(0, 1))
        time.sleep(1)  # a second click must not make a double click
        return False

    wait_for(f"the window {title}", is_active)
