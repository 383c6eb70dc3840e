#!/usr/bin/env python3
"""Sets up everything the program needs and starts it. Standard library only.

    python3 run.py                 the window with a sample; without a display, a summary and a PDF of one
    python3 run.py test [WORD...]  the quick tests, or with --all every test; further words go to pytest
    python3 run.py WORD...         the command `geocluster WORD...`

On Windows say `py run.py`. The environment is `.venv` beside this file; the variable GEOCLUSTER_VENV names
another folder, which must be new, empty or an environment. The second start finds everything in place.

The lock files name each wheel by its hash, so they serve one version of Python. Started by another, this script makes
the environment with that version if it is installed. It therefore uses no syntax that older versions lack.
"""

from __future__ import annotations

import ctypes
import functools
import hashlib
import json
import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

PYTHON = "3.15"
"""The Python for which the lock files have wheels."""
PYTHON_NEEDED = (
    f"Geocluster Designer needs Python {PYTHON}; this is Python 3.{sys.version_info[1]}.\n"
    f"Install Python {PYTHON} beside it, from https://www.python.org/downloads/ or your system's packages."
)

ROOT = Path(__file__).resolve().parent
OUTPUT = ROOT / "output"
SAMPLE = ROOT / "samples" / "three-variants.geocluster"
ARTICLE = ROOT / "samples" / "article.geocluster"
LOCK = ROOT / "requirements.lock"
LOCK_WITHOUT_WINDOW = ROOT / "requirements-core.lock"
LOCK_WITH_TESTS = ROOT / "requirements-test.lock"
LIBRARIES = ROOT / "resources" / "platform" / "debian-packages.txt"
LONGEST_VENV_PATH = 259 - len("/Lib/site-packages/") - 151
"""Windows allows 259 characters, and the longest path in PySide6 has 151."""
STAMP = "geocluster-stamp.json"
ENVIRONMENT_ENTRIES = frozenset(
    {"bin", "scripts", "include", "lib", "lib64", "etc", "man", "share"}
    | {"pyvenv.cfg", ".gitignore", ".lock", "cachedir.tag", ".ds_store", STAMP}
)
"""What venv, pip, uv and this script put at the top of an environment, in lower case."""
ENOUGH_INSTEAD = {LOCK_WITHOUT_WINDOW: (LOCK, LOCK_WITH_TESTS), LOCK: (LOCK_WITH_TESTS,), LOCK_WITH_TESTS: ()}
"""The locks that can replace each lock: the test lock has every pin of the GUI lock, which has every core pin."""
PYTHON_PROBE = """
import importlib.util, json, platform, sys, sysconfig
is_free_threaded = sysconfig.get_config_var("Py_GIL_DISABLED")
is_standard_build = sys.implementation.name == "cpython" and sys.maxsize > 2**32 and not is_free_threaded
has_ensurepip = importlib.util.find_spec("ensurepip") is not None
print(json.dumps([sys.executable, platform.python_version(), is_standard_build, has_ensurepip]))
"""
"""Prints the fields of ``Interpreter``."""


class Interpreter(NamedTuple):
    """An installed Python. A standard build is 64-bit CPython, not free-threaded: PySide6 exists for no other."""

    path: str
    version: str
    is_standard_build: bool
    has_ensurepip: bool

    @property
    def is_supported_version(self) -> bool:
        return self.version.startswith(f"{PYTHON}.")

    @property
    def has_all_wheels(self) -> bool:
        return self.is_supported_version and self.is_standard_build

    @property
    def can_make_venv(self) -> bool:
        """Whether its new environment would have an installer: Debian ships ensurepip apart."""
        return self.has_ensurepip or shutil.which("uv") is not None


class SetupFailed(Exception):
    """Set-up needs something that this script cannot install; the message gives the command to run."""


def main(words: list[str]) -> int:
    """Set up, run the requested command and return its exit code."""
    try:
        if words[:1] == ["test"]:
            return run_tests(words[1:])
        if words:
            prepare(LOCK)
            os.environ.setdefault("PYTHONUTF8", "1")  # scripts rely on UTF-8 from this launcher
            return run_program(words)
        return do_main_job()
    except SetupFailed as failure:
        note(str(failure))
        return 1
    except KeyboardInterrupt:
        return 130
    except BrokenPipeError:
        # The reader (say, `head`) closed the pipe; the interpreter must not try to flush the rest.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return 0


# --- commands ---


def run_tests(words: list[str]) -> int:
    """Run pytest offscreen on up to four workers; a missing ``encoding`` fails a test."""
    command = [str(venv_python()), "-m", "pytest", "--numprocesses=logical", "--maxprocesses=4", "--dist=loadfile"]
    if prepare(LOCK_WITH_TESTS):
        note("The tests of the window are left out: Qt cannot be loaded here.")
        command += ["-p", "no:pytest-qt"]
    environment = child_environment() | {"QT_QPA_PLATFORM": "offscreen", "PYTHONWARNDEFAULTENCODING": "1"}
    # Without cached bytecode, each of the many tests that start the program would compile it again.
    environment.pop("PYTHONDONTWRITEBYTECODE", None)
    return subprocess.call([*command, *words], cwd=ROOT, env=environment)


def run_program(words: list[str]) -> int:
    """Run `geocluster` with these arguments in the user's working directory."""
    return subprocess.call(module_command("designer", words), env=child_environment())


def module_command(module: str, words: list[str]) -> list[str]:
    """Return the command that runs a module with the environment's Python."""
    return [str(venv_python()), "-P", "-m", module, *words]


def do_main_job() -> int:
    """Open a copy of the first sample, or process the article's project headless if there is no display."""
    lacking = prepare(LOCK)
    OUTPUT.mkdir(exist_ok=True)
    reason = "Qt lacks libraries of this system" if lacking else why_no_window()
    if reason is None:
        copy = OUTPUT / SAMPLE.name
        if not copy.exists():
            shutil.copyfile(SAMPLE, copy)
        say(f"Opening {shown(copy)}, your own copy of a sample with three variants.")
        return run_program(["open", str(copy)])
    code = work_headless()
    say(f"No window was opened: {reason}.")  # last, so that a small terminal still shows it
    return code


def work_headless() -> int:
    """Print the article's comparison and a live migration on one screen, and write the document and the diagram."""
    sample, design = str(ARTICLE), "two-plus-one"
    document, picture = OUTPUT / "article.pdf", OUTPUT / "article-two-plus-one.png"
    say(f"The variants of {shown(ARTICLE)}, by servers at the primary + the secondary site:\n")
    summary = module_command("designer.cli.first_run", [sample, design, "vm-01", "s1"])
    if subprocess.call(summary, env=child_environment()) != 0:
        return 1
    for words in (["report", sample, "-o", str(document)], ["draw", sample, "--design", design, "-o", str(picture)]):
        code = call_quietly(module_command("designer", words), child_environment())
        if code != 0:
            say(f"`geocluster {words[0]}` ended with exit code {code}.")
            return 1
    say(f"\nWritten: {shown(document)} and {shown(picture)}")
    say(f"To see all commands, type: {'py' if os.name == 'nt' else 'python3'} run.py --help")
    return 0


# --- set-up ---


def prepare(lock: Path) -> list[str]:
    """Install the system libraries and the virtual environment; return the Debian packages still missing."""
    python = prepare_venv()
    lacking = prepare_system()
    if is_stamped(lock):
        return lacking
    if os.name == "nt" and (warning := long_path_warning(str(venv_folder()), are_enabled=has_long_paths())):
        note(warning)
    note(f"Installing the Python packages of {lock.name} into {shown(venv_folder())} ...")
    if not install(python, lock):
        if lock != LOCK or not install(python, LOCK_WITHOUT_WINDOW):
            raise SetupFailed(
                f"The packages of {lock.name} could not be installed; the reason stands above.\n"
                "If no version at all was found, check the network connection and pip's proxy settings."
            )
        note("PySide6 could not be installed, so there is no window; everything else works.")
        lock = LOCK_WITHOUT_WINDOW
    write_stamp(lock)
    return lacking


def prepare_system() -> list[str]:
    """On Linux, install the system packages that Qt needs; return those that it still lacks."""
    if not sys.platform.startswith("linux"):
        return []
    wanted = {package for _, package in missing_libraries({"base", "window"})}
    if not wanted:
        return []
    failure = install_debian(sorted(wanted))
    if failure is not None:
        note(failure)
    return sorted(package for _, package in missing_libraries({"base"}))


def missing_libraries(groups: set[str]) -> list[tuple[str, str]]:
    """The libraries of these groups that cannot be loaded, each with its Debian package."""
    lines = [line.partition("#")[0].split() for line in LIBRARIES.read_text(encoding="utf-8").splitlines()]
    return [
        (library, package)
        for group, library, package in filter(None, lines)
        if group in groups and not can_load(library)
    ]


def can_load(library: str) -> bool:
    """Whether the system's loader finds the library and all that it needs itself."""
    try:
        ctypes.CDLL(library)
    except OSError:
        return False
    return True


def install_debian(packages: list[str]) -> str | None:
    """Install Debian packages as root or with passwordless sudo; on failure return the command for the user to run."""
    line = "apt-get install --no-install-recommends -y " + " ".join(packages)
    if shutil.which("apt-get") is None:
        return f"These libraries of the system are missing (named as Debian names them): {' '.join(packages)}."
    by_hand = f"Packages of the system are missing. Please type:\n\n    sudo {line}\n"
    prefix = privilege()
    if prefix is None:
        return by_hand
    note(f"Installing packages of the system: {' '.join(packages)} ...")
    # Package lists may be missing or old: one try as it is, one after an update.
    for before in ([], ["apt-get", "update", "-q"]):
        if before:
            call_quietly([*prefix, *before])
        if call_quietly([*prefix, *line.split()]) == 0:
            return None
    return by_hand


def privilege() -> list[str] | None:
    """Return the prefix for a command that needs root, or None if neither root nor sudo is available."""
    if os.geteuid() == 0:
        return ["env", "DEBIAN_FRONTEND=noninteractive"]
    if shutil.which("sudo") and call_quietly(["sudo", "-n", "true"]) == 0:
        return ["sudo", "-n", "env", "DEBIAN_FRONTEND=noninteractive"]
    return None


def call_quietly(command: list[str], environment: dict[str, str] | None = None) -> int:
    """Run a command non-interactively, showing its output only if it fails."""
    done = captured(command, environment)
    if done.returncode != 0 and command[:2] != ["sudo", "-n"]:
        note((done.stdout + done.stderr).strip())
    return done.returncode


def captured(command: list[str], environment: dict[str, str] | None = None) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        command, env=environment, input="", capture_output=True, encoding="locale", errors="replace", check=False
    )


# --- the choice of a Python ---


def choose_python() -> Interpreter:
    """Return the Python for a new environment: this one if it has wheels, otherwise another installed one that has."""
    own = probe_python(sys.executable)
    if own is not None and own.has_all_wheels:
        return own
    suitable = [python for python in installed_pythons() if python.has_all_wheels]
    if suitable:
        return max(suitable, key=lambda python: python.can_make_venv)
    if own is not None and own.is_supported_version:
        note("The window needs a 64-bit CPython that is not free-threaded. Install one, and repeat this command.")
        return own  # the command line may still work
    raise SetupFailed(PYTHON_NEEDED + "\nThen repeat this command.")


def installed_pythons() -> Iterator[Interpreter]:
    """Yield the Pythons in every folder of PATH, and those that Windows' launcher `py` knows."""
    suffix = ".exe" if os.name == "nt" else ""
    names = [f"python{version}{suffix}" for version in (PYTHON, "3", "")]
    commands: list[list[str]] = []
    for folder in os.get_exec_path():
        commands += [[str(Path(folder, name))] for name in names]
    if launcher := shutil.which("py"):
        commands.append([launcher, f"-{PYTHON}"])
    for command in commands:
        if python := probe_python(*command):
            yield python


@functools.cache
def probe_python(*command: str) -> Interpreter | None:
    """Ask the Python that this command starts about itself; None if there is none, or it is too old to know -P."""
    try:
        lines = captured([*command, "-P", "-c", PYTHON_PROBE]).stdout.splitlines()
        return Interpreter(*json.loads(lines[-1]))
    except (OSError, IndexError, ValueError):
        return None


# --- the environment ---


def venv_folder() -> Path:
    named = os.environ.get("GEOCLUSTER_VENV")
    return Path(named).expanduser().resolve() if named else ROOT / ".venv"


def long_path_warning(folder: str, *, are_enabled: bool) -> str:
    """The warning for an environment too deep for PySide6's longest path on Windows; otherwise empty."""
    if are_enabled or len(folder) <= LONGEST_VENV_PATH:
        return ""
    return (
        f"The path {folder} has more than {LONGEST_VENV_PATH} characters, so PySide6 may fail to install. "
        "Set GEOCLUSTER_VENV to a new folder with a shorter path, or enable long paths in Windows."
    )


def has_long_paths() -> bool:
    """Whether Windows lets this process use paths of more than 259 characters."""
    try:
        return bool(ctypes.CDLL("ntdll").RtlAreLongPathsEnabled() & 0xFF)
    except (OSError, AttributeError):
        return False


def venv_python() -> Path:
    return venv_folder() / ("Scripts/python.exe" if os.name == "nt" else "bin/python")


def prepare_venv() -> Path:
    """Return the environment's interpreter, creating the environment if there is no suitable one."""
    existing = venv_interpreter()
    if existing is not None and existing.has_all_wheels:
        return venv_python()
    python = choose_python()
    if existing is None or python.has_all_wheels:
        make_venv(python)
    return venv_python()


def make_venv(python: Interpreter) -> None:
    """Make the environment with this Python, replacing any earlier one."""
    refuse_foreign_files(venv_folder())
    options = ["--clear"]
    if not python.can_make_venv:
        if failure := install_debian([f"python{PYTHON}-venv"]):
            raise SetupFailed(f"No environment can be made: {python.path} lacks its ensurepip module.\n{failure}")
    elif not python.has_ensurepip:
        options.append("--without-pip")  # uv installs the packages
    note(f"Making the environment {shown(venv_folder())} with Python {python.version} ({python.path}) ...")
    failed = subprocess.call([python.path, "-m", "venv", *options, str(venv_folder())]) != 0
    probe_python.cache_clear()
    if failed or venv_interpreter() is None:
        raise SetupFailed("The environment could not be made; the reason stands above.")


def refuse_foreign_files(folder: Path) -> None:
    """Stop unless the folder is new, empty or only an environment: making the environment erases all that it holds."""
    if not folder.exists():
        return
    remedy = "Nothing was changed. Set GEOCLUSTER_VENV to a new or empty folder."
    if not folder.is_dir():
        raise SetupFailed(f"{folder} is a file, so the environment cannot be made there. {remedy}")
    try:
        names = sorted(entry.name for entry in folder.iterdir())
    except OSError as error:
        raise SetupFailed(f"{folder} cannot be read: {error.strerror}. {remedy}") from error
    if names and "pyvenv.cfg" not in names:
        raise SetupFailed(f"{folder} is not empty, and is not a Python environment. {remedy}")
    foreign = [name for name in names if name.lower() not in ENVIRONMENT_ENTRIES]
    if foreign:
        raise SetupFailed(f"The environment {folder} must be made again, but also holds {', '.join(foreign)}. {remedy}")


def venv_interpreter() -> Interpreter | None:
    """The environment's Python, or None where it does not start, is too old or too new, or was replaced.

    After an upgrade of the system the link in an environment leads to a newer Python that sees none of its packages.
    """
    configuration = venv_folder() / "pyvenv.cfg"
    if not configuration.exists():
        return None
    python = probe_python(str(venv_python()))
    if python is None or not python.is_supported_version:
        return None
    made_for_it = f"= {PYTHON}." in configuration.read_text(encoding="utf-8")
    return python if made_for_it else None


def install(python: Path, lock: Path) -> bool:
    """Install the lock's wheels, each checked against its hash; whether that worked. Nothing is built from source."""
    wheels = ["--require-hashes", "--only-binary", ":all:", "-r", str(lock)]
    if shutil.which("uv"):
        command = ["uv", "pip", "install", "--quiet", "--compile-bytecode", "--python", str(python)]
        # uv does not read pip's settings, so where only pip knows the way to a registry, pip has the second try.
        if subprocess.call([*command, *wheels]) == 0:
            return True
    pip = [str(python), "-m", "pip"]
    if call_quietly([*pip, "--version"]) != 0 and call_quietly([str(python), "-m", "ensurepip"]) != 0:
        return False
    quiet = ["-qq", "--disable-pip-version-check", "--no-input"]
    return subprocess.call([*pip, "install", *quiet, *wheels]) == 0


def is_stamped(lock: Path) -> bool:
    """Whether the lock, or one that holds all its pins, is installed as it is now."""
    try:
        stamp = json.loads((venv_folder() / STAMP).read_text(encoding="utf-8"))
    except (OSError, ValueError):
        return False
    return any(stamp.get(enough.name) == mark_of(enough) for enough in (lock, *ENOUGH_INSTEAD[lock]))


def write_stamp(lock: Path) -> None:
    """Record that this lock is installed. It replaces any earlier stamp."""
    (venv_folder() / STAMP).write_text(json.dumps({lock.name: mark_of(lock)}) + "\n", encoding="utf-8")


def mark_of(lock: Path) -> str:
    """Return a hash of the lock file and the environment's Python version."""
    python = venv_interpreter()
    version = python.version if python else ""
    return hashlib.sha256(lock.read_bytes() + version.encode()).hexdigest()


def child_environment() -> dict[str, str]:
    """Return the environment for child processes, with the sources on the path."""
    path = os.pathsep.join(filter(None, [str(ROOT), os.environ.get("PYTHONPATH")]))
    return os.environ | {"PYTHONPATH": path}


# --- the display ---


def why_no_window() -> str | None:
    """Why no window can be opened here, or None. Qt itself is asked, because it ends the process when it cannot."""
    if os.environ.get("QT_QPA_PLATFORM") == "offscreen":
        return "QT_QPA_PLATFORM is offscreen"
    unix = sys.platform not in {"win32", "darwin"}
    if unix and not (os.environ.get("DISPLAY") or os.environ.get("WAYLAND_DISPLAY")):
        return "there is no display"
    probe = "from PySide6.QtGui import QGuiApplication; QGuiApplication([])"
    done = captured([str(venv_python()), "-c", probe])
    if done.returncode == 0:
        return None
    if "ModuleNotFoundError" in done.stderr:
        return "PySide6 is not installed"
    return lacking_of_platform() or "Qt cannot open one on this display"


def lacking_of_platform() -> str | None:
    """Ask ldd which libraries Qt's X11 plugin lacks; Qt's own message names the wrong one."""
    plugins = sorted(venv_folder().glob("lib/python*/site-packages/PySide6/Qt/plugins/platforms/libqxcb.so"))
    if not plugins or shutil.which("ldd") is None:
        return None
    output = captured(["ldd", str(plugins[0])]).stdout
    missing = sorted({line.split()[0] for line in output.splitlines() if "not found" in line})
    return f"Qt lacks {', '.join(missing)}" if missing else None


def shown(word: str | Path) -> str:
    """Return a path for display, relative to the project folder if it is inside."""
    path = Path(word)
    return str(path.relative_to(ROOT)) if path.is_absolute() and path.is_relative_to(ROOT) else str(word)


def say(text: str) -> None:
    print(text, flush=True)


def note(text: str) -> None:
    """Print a set-up message to standard error, so that a command's own output stays parseable."""
    print(text, file=sys.stderr, flush=True)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
