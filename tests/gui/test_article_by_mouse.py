"""The article's cluster, from an empty canvas to the PDF, with the mouse in the main window."""

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import (
    QAbstractButton,
    QApplication,
    QComboBox,
    QDialogButtonBox,
    QFileDialog,
    QLineEdit,
    QTabBar,
    QWidget,
)

from designer.analysis.finding import Finding, Severity
from designer.analysis.run import analyse
from designer.app.cluster_setup.popup import SetupPopup
from designer.app.dialogs.export.export_dialog import ExportDialog
from designer.app.dialogs.variants.add_variants import AddVariantsDialog
from designer.app.services.notices import Notice, NoticeSeverity
from designer.app.window.workspace import Workspace
from designer.engine.kernel.timeline import RunOutcome
from designer.model.array import ArrayFamily, ReplicationLicence
from designer.model.scenario import ActionKind
from designer.model.site import SiteRole
from designer.planning.extent import node_counts
from tests.support.first_drawing import on
from tests.support.plain_texts import pdf_pages

# The offscreen platform warns whenever a popup opens.
pytestmark = [pytest.mark.every_case, pytest.mark.qt_log_ignore("This plugin does not support")]
MOST_CLICKS = 25


class Architect:
    """Counts clicks, and looks for errors after each."""

    def __init__(self, workspace: Workspace) -> None:
        self.window, self.controller, self._checks = workspace.window, workspace.controller, workspace.checks
        self.clicks = 0
        self.most_errors = 0
        self.notices: list[Notice] = []
        self.controller.noticed.connect(self.notices.append)

    @property
    def errors(self) -> list[Finding]:
        return [finding for finding in self.controller.judgement.findings if finding.severity is Severity.ERROR]

    def click(self, widget: QWidget, at: QPoint | None = None) -> None:
        at = widget.rect().center() if at is None else at
        assert widget.isEnabled()
        assert widget.visibleRegion().contains(at), "out of sight"
        if widget.window() is self.window:  # the window finds what lies under the pointer
            handle, position = self.window.windowHandle(), widget.mapTo(self.window, at)
            QTest.mouseMove(handle, position)
            QTest.mouseClick(handle, Qt.MouseButton.LeftButton, pos=position)
        else:
            QTest.mouseMove(widget, at)
            QTest.mouseClick(widget, Qt.MouseButton.LeftButton, pos=at)
        self.clicks += 1

        self._checks.check_now()
        QTest.qWait(20)
        assert len(self.errors) <= self.most_errors, [str(error.message) for error in self.errors]
        assert [str(notice.message) for notice in self.notices if notice.severity is NoticeSeverity.ERROR] == []

    def choose(self, box: QComboBox, *texts: str) -> None:
        """Open the list, and click in turn the entries that start with these texts."""
        self.click(box)
        entries = box.view()
        for text in texts:
            QTest.qWait(QApplication.doubleClickInterval() + 50)  # until then, a new list ignores a click
            entry = box.model().index(box.findText(text, Qt.MatchFlag.MatchStartsWith), 0)
            self.click(entries.viewport(), entries.visualRect(entry).center())

    def click_element(self, element_id: str) -> None:
        self.click(self.window.canvas.view.viewport(), on(self.window, element_id))

    def open_mode(self, name: str) -> None:
        self.click(self.window.findChild(QAbstractButton, f"mode:{name}"))

    def draw_two_plus_one(self, product: str) -> None:
        window = self.window
        self.click(window.platform)
        popup = window.findChild(SetupPopup)
        self.choose(popup.era, "Older versions", "Windows Server 2008 R2 SP1")
        self.choose(popup.product, product)
        fibre_channel = popup.storage[SiteRole.PRIMARY].buttons[0]
        self.click(fibre_channel, QPoint(8, fibre_channel.height() // 2))
        self.click(popup.buttons.main)
        for step in ("sites", "nodes"):
            self.click(window.outlines.buttons[step])
        self.click(window.rail.buttons["node"])
        self.click_element("site-p")
        for step in ("storage", "replication", "vms"):
            self.click(window.outlines.buttons[step])


@pytest.fixture
def architect(blank_window, workspace) -> Architect:
    QTest.qWait(20)
    return Architect(workspace)


def test_the_article_is_drawn_compared_played_and_exported_in_25_clicks_without_an_error(architect, qtbot, tmp_path):
    window, controller, pdf = architect.window, architect.controller, tmp_path / "article.pdf"

    architect.draw_two_plus_one("MirrorView/CE")
    drawn = controller.design
    assert window.platform.text() == "Windows Server 2008 R2 SP1 · MirrorView/CE · FC"
    assert (node_counts(drawn), len(drawn.vms), controller.judgement.steps_left) == ((2, 1), 6, 0)
    assert [array.family for array in drawn.arrays] == [ArrayFamily.CLARIION] * 2

    architect.click(window.variants.more)
    architect.click(window.findChild(AddVariantsDialog).confirm)
    tabs = window.variants.findChild(QTabBar, "variants")
    architect.click(tabs, tabs.tabRect(0).center())
    assert controller.design_id == drawn.id
    for design in controller.project.designs:
        assert [finding.rule for finding in analyse(design) if finding.severity is Severity.ERROR] == []

    architect.open_mode("compare")
    qtbot.waitUntil(lambda: window.pages.compare.comparison is not None)
    compared = {node_counts(column.design) for column in window.pages.compare.comparison.columns}
    assert compared == {(1, 1), (2, 1), (2, 2)}

    architect.open_mode("simulate")
    simulate = window.pages.simulate
    qtbot.waitUntil(lambda: simulate.facts is not None)
    architect.click(simulate.findChild(QAbstractButton, "playButton"))
    assert simulate.playback.is_playing
    assert [action.kind for action in simulate.request.scenario.sequence] == [ActionKind.MIGRATE]
    assert simulate.facts.timeline.outcome is RunOutcome.COMPLETED

    architect.open_mode("document")
    architect.click(window.tool_bar.export)
    architect.click(window.findChild(ExportDialog).buttons.main)
    files = window.findChildren(QFileDialog)[-1]
    name = files.findChild(QLineEdit, "fileNameEdit")
    name.selectAll()
    QTest.keyClicks(name, str(pdf))
    architect.click(files.findChild(QDialogButtonBox).button(QDialogButtonBox.StandardButton.Save))
    qtbot.waitUntil(pdf.exists)

    text = " ".join(pdf_pages(pdf.read_bytes()))
    assert all(words in text for words in ("MirrorView/CE", "Options considered", "1+1", "2+1", "2+2"))
    assert architect.clicks <= MOST_CLICKS


def test_srdf_on_clariion_is_one_error_beside_the_field_and_one_click_mends_it(architect, qtbot):
    window, controller = architect.window, architect.controller
    architect.draw_two_plus_one("SRDF/CE")
    architect.click_element("array-s")

    architect.most_errors = 1
    architect.choose(window.each.inspector.row("family").editor, "CLARiiON")
    mismatched, card = controller.project, window.each.guide.findings.cards[0]
    qtbot.waitUntil(card.fix.isVisible)
    assert [error.rule for error in architect.errors] == ["ST01"]
    assert "SRDF is a Symmetrix feature" in card.message.text()
    assert "SRDF/CE" in window.platform.text()
    assert not any("MirrorView" in str(notice.message) for notice in architect.notices)

    architect.most_errors = 0
    architect.click(card.fix)

    arrays = {(array.family, array.licences) for array in controller.design.arrays}
    assert arrays == {(ArrayFamily.CLARIION, (ReplicationLicence.MIRRORVIEW_S,))}
    assert "MirrorView/CE" in window.platform.text()
    controller.undo()
    assert controller.project == mismatched
