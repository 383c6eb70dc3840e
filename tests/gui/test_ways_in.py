"""1+1, 2+1 or 2+2? The same ten VMs get the same answer, by whichever way they enter the window.

Each way chooses only the product, the node counts and the VMs. Everything else is left at its default.
"""

from pathlib import Path

import pytest
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QDialog, QFileDialog

from designer.app.dialogs.import_wizard.wizard import ImportWizard
from designer.app.dialogs.new_cluster import NewClusterDialog
from designer.app.dialogs.variants.add_variants import AddVariantsDialog
from designer.app.window.main_window import MainWindow
from designer.app.window.workspace import Workspace
from designer.comparison.compare import compare
from designer.costs.pricing import billed_parts
from designer.costs.total import total_of
from designer.editing.requirements.table import DISTANCE, SIZING
from designer.model.project import Project
from designer.model.requirements import FactOrigin
from designer.planning.generate import generate
from tests.support.first_drawing import drop, on, take
from tests.support.setups import set_up
from tests.support.widgets import paste_into

SIZES = ("2,8,80", "2,8,80", "8,48,500", "4,16,1500", *["4,16,150"] * 6)
VMS = "Name,vCPU,Memory (GB),Disk (GB)\n" + "".join(f"VM-{n:02},{size}\n" for n, size in enumerate(SIZES, 1))


def by_drawing(window: MainWindow, product: str, _folder: Path) -> None:
    window.files.new_blank()
    QTest.qWait(1)
    set_up(window.platform, product)
    take(window, "sites", "nodes")
    drop(window, "node", on(window, "site-p"))
    drop(window, "vm", on(window, "p1"))
    QTest.keyClicks(window.canvas.host.vm_count.field, "10\r")
    assert [len(window.canvas.design.vms_on(node_id)) for node_id in ("p1", "p2", "s1")] == [5, 5, 0]
    take(window, "storage", "replication")
    if "mediator" in window.outlines.buttons:
        take(window, "mediator")
    take(window, "witness")
    paste_vms(window)
    dialog = opened(window, "variant.new", AddVariantsDialog)
    assert dialog.counts.line.text() == "1+1, 2+2"
    dialog.accept()


def by_wizard(window: MainWindow, product: str, _folder: Path, counts: str = "1+1, 2+1, 2+2") -> None:
    dialog = opened(window, "file.blueprint", NewClusterDialog)
    dialog.vms.setValue(len(SIZES))
    set_up(dialog.storage.button, product)
    dialog.counts.setText(counts)
    dialog.accept()
    paste_vms(window)


def by_new_variant(window: MainWindow, product: str, folder: Path) -> None:
    by_wizard(window, product, folder, "2+2")
    dialog = opened(window, "variant.new", AddVariantsDialog)
    dialog.counts.line.setText("1+1, 2+1")
    dialog.accept()


def by_import(window: MainWindow, product: str, folder: Path) -> None:
    (folder / "ten.csv").write_text(VMS, "utf-8")
    window.pages.welcome.inventory.click()
    chooser = window.findChild(QFileDialog)
    chooser.reject()
    chooser.fileSelected.emit(str(folder / "ten.csv"))
    wizard = window.findChild(ImportWizard)
    set_up(wizard.target.button, product)
    for _ in range(3):
        wizard.next.click()


def opened(window: MainWindow, action_id: str, kind: type[QDialog]) -> QDialog:
    window.actions_set.action(action_id).trigger()
    return next(dialog for dialog in window.findChildren(kind) if dialog.isVisible())


def paste_vms(window: MainWindow) -> None:
    sheet = window.pages.show_vms()
    paste_into(sheet.editor.table, VMS)
    sheet.back.click()


def bills_of(project: Project) -> dict[str, object]:
    bills = {}
    for design in project.designs:
        parts = {part.kind: part.count for part in billed_parts(design, project.prices)}
        bills[design.label] = parts, round(total_of(design).amount)
    return bills


def ranking_of(project: Project) -> list[str]:
    """Return the winner, the winner of the other two, and the last."""
    labels = {design.id: design.label for design in project.designs}
    ranking = []
    while len(labels) > 1:
        ranking.append(labels.pop(compare(project, list(labels)).recommendation.design))
    return [*ranking, *labels.values()]


@pytest.mark.slow
@pytest.mark.every_case
@pytest.mark.parametrize("product", ["active-active", "storage-replica"])
def test_every_way_in_gives_the_same_bills_and_ranking(
    workspace: Workspace, qtbot, tmp_path: Path, product: str
) -> None:
    window = workspace.window
    window.resize(1366, 768)
    with qtbot.waitExposed(window):
        window.show()
    projects = {}
    for way in (by_import, by_drawing, by_wizard, by_new_variant):
        way(window, product, tmp_path)
        projects[way.__name__] = workspace.controller.project
        workspace.controller.close()

    for way, project in projects.items():
        assert bills_of(project) == bills_of(projects["by_import"]), way
        assert ranking_of(project) == ["2+1", "2+2", "1+1"], way
        for design in project.designs:
            assert generate(design) is design, way
            assert {fact.origin(design) for fact in (*SIZING, DISTANCE)} == {FactOrigin.DEFAULT}, way
