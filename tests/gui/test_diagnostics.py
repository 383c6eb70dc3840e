"""Help > Copy diagnostics gives what support needs and none of the customer's names."""

import logging
from pathlib import Path

import pytest
from PySide6.QtCore import qVersion
from PySide6.QtGui import QAction, QGuiApplication

from designer import __version__
from designer.app.window.shell import Shell
from designer.editing.commands.elements import RenameElement
from designer.model.project import Project
from designer.persistence.files import save
from designer.persistence.log_file import log_path, logging_to_file
from designer.planning.blueprint import Blueprint, build

PLANTED = ("Globex", "Initech", "Hooli", "HVBRNO7", "SQLPAYROLL", "Novakova", "Umbrella")


@pytest.mark.every_case
@pytest.mark.logs_warnings
def test_diagnostics_have_the_error_but_no_planted_name(qapp, preferences, tasks, tmp_path):
    path = tmp_path / "Globex" / "Initech.geocluster"
    path.parent.mkdir()
    design = build(Blueprint(1, 1, vms=1))
    save(Project(title="Hooli", designs=(design,)), path)
    preferences.author, preferences.word_template = "Novakova", str(path.with_name("Umbrella.dotx"))
    shell = Shell(qapp, preferences, tasks, folder=tmp_path / "recovery")
    shell.open_all((path,))
    window = shell.shown.window
    assert shell.shown.controller.run(RenameElement(design.id, design.nodes[0].id, "HVBRNO7"))
    assert shell.shown.controller.run(RenameElement(design.id, design.vms[0].id, "SQLPAYROLL"))
    with logging_to_file():
        logging.getLogger("qt").error("cannot open %s", path)
        try:
            raise LookupError("\n".join(PLANTED))  # noqa: TRY301
        except LookupError as error:
            shell.report_fault(LookupError, error, error.__traceback__)

    next(
        action for action in window.findChildren(QAction) if action.text().replace("&", "") == "Copy diagnostics"
    ).trigger()

    text = QGuiApplication.clipboard().text()
    window.close_quietly()
    window.deleteLater()
    shell.stop()
    assert all(name in log_path().read_text(encoding="utf-8") for name in PLANTED)
    for name in (*PLANTED, str(Path.home()), str(Path(__file__).parent)):
        assert name not in text
    for fact in (__version__, qVersion(), "Screen: ", "theme=light", "test_diagnostics.py:", "LookupError"):
        assert fact in text
