"""A second start of the program: its files come to the window that is open; nobody waits for the dead or the deaf."""

import secrets
import socket
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from pytestqt.qtbot import QtBot

from designer import __main__ as program
from designer.app.runtime import single_instance
from designer.app.runtime.background import TaskRunner
from designer.app.runtime.instance_lock import acquire_instance_lock, release_instance_lock
from designer.app.runtime.single_instance import InstanceResponse, InstanceServer, forward_files
from designer.app.services.preferences import Preferences
from designer.app.window.shell import Shell
from designer.model.project import Project
from designer.persistence.files import save
from designer.planning.blueprint import Blueprint, build
from tests.support.widgets import recorded

pytestmark = [pytest.mark.every_case, pytest.mark.qt_log_ignore("does not support raise")]
needs_files_as_sockets = pytest.mark.skipif(sys.platform == "win32", reason="pipes of Windows leave nothing behind")

_LONG_MS = 60_000
"""What is waited for at most: on a busy machine a start takes its time."""


@pytest.fixture
def address() -> Iterator[str]:
    """Short: a socket's path has at most some hundred characters."""
    path = Path(tempfile.gettempdir()) / f"geocluster-test-{secrets.token_hex(4)}"
    address = path.name if sys.platform == "win32" else str(path)
    yield address
    release_instance_lock(address)  # Windows cannot delete an open file
    path.unlink(missing_ok=True)
    path.with_name(f"{path.name}.lock").unlink(missing_ok=True)


@pytest.fixture
def shell(qapp, qtbot: QtBot, preferences: Preferences, tasks: TaskRunner, tmp_path: Path) -> Iterator[Shell]:
    made = Shell(qapp, preferences, tasks, folder=tmp_path / "recovery")
    yield made
    made.stop()
    for workspace in tuple(made._workspaces):
        workspace.window.close_quietly()
        workspace.window.deleteLater()
    qapp.setStyleSheet("")


@pytest.fixture
def later_start(qtbot: QtBot, address: str) -> Callable[..., bool]:
    """Calls as another program does, and returns whether the call was answered."""
    words = (
        "import sys; from pathlib import Path; from designer.app.runtime import single_instance as other;"
        f"other._PATIENCE_MS = {_LONG_MS};"  # a busy machine is no deaf program
        "answer = other.forward_files([Path(one) for one in sys.argv[2:]], sys.argv[1]);"
        "sys.exit(0 if answer is other.InstanceResponse.TAKEN else 1)"
    )

    def call(*paths: Path) -> bool:
        other = subprocess.Popen([sys.executable, "-c", words, address, *map(str, paths)])
        qtbot.waitUntil(lambda: other.poll() is not None, timeout=_LONG_MS)
        return other.returncode == 0

    return call


@pytest.fixture
def start_at() -> Iterator[Callable[..., subprocess.Popen[bytes]]]:
    """Starts a program that asks whether its files are taken; it says so when it begins to wait."""
    words = (
        "import sys, time; from pathlib import Path; from designer.app.runtime import instance_lock as place;"
        "place.socket_name = lambda: sys.argv[1];"
        f"place._STARTS_WITHIN_S = {_LONG_MS / 1000};"
        "sleep = time.sleep;"
        "place.time.sleep = lambda seconds: (print('waiting', flush=True), sleep(seconds));"
        "sys.exit(0 if place.is_taken([Path(one) for one in sys.argv[2:]]) else 1)"
    )
    started = []

    def start(address: str, *paths: Path) -> subprocess.Popen[bytes]:
        command = [sys.executable, "-c", words, address, *map(str, paths)]
        started.append(subprocess.Popen(command, stdout=subprocess.PIPE))
        return started[-1]

    yield start
    for one in started:
        one.kill()
        one.communicate()


def _file(folder: Path, title: str) -> Path:
    path = folder / f"{title}.geocluster"
    save(Project(title=title, designs=(build(Blueprint(1, 1)),)), path)
    return path


def test_the_file_of_a_second_start_becomes_a_tab_of_the_window_that_is_open(
    shell: Shell, address: str, later_start, tmp_path: Path
) -> None:
    shell.open_all((_file(tmp_path, "first"),))
    shell.listen(address)
    shell.shown.window.setWindowState(Qt.WindowState.WindowMinimized)

    assert later_start(_file(tmp_path, "second"))

    assert [workspace.controller.project.title for workspace in shell._workspaces] == ["first", "second"]
    assert shell.shown.controller.project.title == "second"
    assert not shell.shown.window.isMinimized()


def test_a_second_start_without_a_file_gives_one_page_to_begin_on(
    shell: Shell, address: str, later_start, tmp_path
) -> None:
    shell.open_all((_file(tmp_path, "first"),))
    shell.listen(address)

    assert later_start()
    assert later_start()

    assert [workspace.controller.is_open for workspace in shell._workspaces] == [True, False]
    assert shell.shown is shell._workspaces[1]


def test_a_file_that_cannot_be_opened_is_reported_in_the_window(
    shell: Shell, address: str, later_start, tmp_path
) -> None:
    shell.open_all((_file(tmp_path, "first"),))
    shell.listen(address)

    assert later_start(tmp_path / "gone.geocluster")

    assert len(shell._workspaces) == 1
    assert "gone.geocluster" in str(shell.shown.window.strip.notice.message)


def test_a_start_while_the_first_is_still_opening_waits_for_it(
    shell: Shell, address: str, start_at, qtbot: QtBot, tmp_path: Path
) -> None:
    assert acquire_instance_lock(address)
    shell.open_all((_file(tmp_path, "first"),))
    later = start_at(address, _file(tmp_path, "second"))
    assert later.stdout.readline().rstrip() == b"waiting"

    shell.listen(address)
    qtbot.waitUntil(lambda: later.poll() is not None, timeout=_LONG_MS)

    assert later.returncode == 0
    assert [workspace.controller.project.title for workspace in shell._workspaces] == ["first", "second"]


def test_a_start_that_waits_goes_on_by_itself_when_the_first_ends(address: str, start_at) -> None:
    assert acquire_instance_lock(address)
    later = start_at(address)
    assert later.stdout.readline().rstrip() == b"waiting"

    release_instance_lock(address)

    assert later.wait(_LONG_MS / 1000) == 1


def test_nobody_there_means_a_window_of_its_own(address: str) -> None:
    assert forward_files((), address) is InstanceResponse.NOBODY


@needs_files_as_sockets
def test_the_socket_of_a_program_that_died_is_taken_over(address: str, later_start, qtbot: QtBot) -> None:
    with socket.socket(socket.AF_UNIX) as dead:
        dead.bind(address)
    assert Path(address).exists()
    assert forward_files((), address) is InstanceResponse.NOBODY

    doorman = InstanceServer(address)

    assert doorman.is_listening
    with qtbot.waitSignal(doorman.called) as called:
        assert later_start(Path("/some/where.geocluster"))
    assert called.args == [(Path("/some/where.geocluster"),)]
    doorman.leave()


@needs_files_as_sockets
def test_a_program_that_lives_keeps_its_address(address: str, qtbot: QtBot) -> None:
    first = InstanceServer(address)

    second = InstanceServer(address)

    assert (first.is_listening, second.is_listening) == (True, False)
    first.leave()


@needs_files_as_sockets
def test_a_program_that_does_not_answer_is_not_waited_for(address: str, monkeypatch) -> None:
    monkeypatch.setattr(single_instance, "_PATIENCE_MS", 30)
    with socket.socket(socket.AF_UNIX) as deaf:
        deaf.bind(address)
        deaf.listen()

        assert forward_files((Path("a.geocluster"),), address) is InstanceResponse.SILENT


@pytest.mark.parametrize("words", [b"what?\n", b'{"paths": 3}\n', b'{"paths": ["/late"], "until": 1}\n'])
@needs_files_as_sockets
def test_what_is_no_call_or_comes_too_late_opens_nothing(address: str, qtbot: QtBot, words: bytes) -> None:
    doorman = InstanceServer(address)
    heard = recorded(doorman.called)

    with socket.socket(socket.AF_UNIX) as caller:
        caller.connect(address)
        caller.sendall(words)
        caller.settimeout(0.01)

        def is_sent_away() -> bool:
            try:
                return caller.recv(64) == b""
            except ConnectionResetError:
                return True
            except TimeoutError:
                return False

        qtbot.waitUntil(is_sent_away, timeout=_LONG_MS)
    assert heard == []
    doorman.leave()


def test_only_a_start_that_asks_for_nothing_but_files_is_answered_by_another_window(monkeypatch) -> None:
    asked: list[list[Path]] = []
    monkeypatch.setattr(program, "is_taken", lambda paths: asked.append(paths) or True)
    monkeypatch.setattr(program, "run_window", lambda *_, **__: 7)

    assert program.main(["a.geocluster"]) == 0
    assert asked == [[Path("a.geocluster")]]
    assert [program.main([option]) for option in ("--mode=compare", "--reset-ui", "--language=cs")] == [7, 7, 7]
