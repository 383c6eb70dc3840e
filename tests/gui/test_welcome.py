"""The welcome page hands over what a person chooses, by mouse and by keyboard."""

from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLabel, QScrollArea

from designer.app.files.welcome import WelcomePage
from designer.app.widgets.design_card import DesignCard, DesignThumbnail
from designer.assets.samples import INVENTORY, SAMPLES
from designer.planning.blueprint import Blueprint, build
from tests.support.widgets import exposed, recorded
from tests.support.windows import activate

pytestmark = pytest.mark.slow


@pytest.fixture
def page(qtbot, context) -> WelcomePage:
    page = exposed(qtbot, WelcomePage(context), 1280, 800)
    yield page
    page.hide()


@pytest.mark.parametrize("language", ["cs", "en"])
def test_the_page_fits_a_small_laptop_with_every_description_whole(qtbot, workspace, preferences, language):
    workspace.show()
    preferences.language = language
    qtbot.waitUntil(lambda: workspace.context.translator.language == language)
    workspace.controller.close()
    window = workspace.window
    window.resize(1366, 700)  # 768, less the title bar and the task bar
    window.show()
    page = window.pages.welcome
    qtbot.waitUntil(lambda: all(card.findChild(DesignThumbnail) for card in page.examples))
    qtbot.wait(1)

    area = page.findChild(QScrollArea)
    assert (area.horizontalScrollBar().maximum(), area.verticalScrollBar().maximum()) == (0, 0)
    for card in page.findChildren(DesignCard):
        for label in card.findChildren(QLabel):
            assert label.heightForWidth(label.width()) <= label.height(), label.text()


def test_arrows_and_space_choose_a_card(qtbot, page):
    page.examples[0].setFocus()
    qtbot.keyClick(page.examples[0], Qt.Key.Key_Up)
    with qtbot.waitSignal(page.new_requested) as asked:
        qtbot.keyClick(page.focusWidget(), Qt.Key.Key_Space)

    assert asked.args == [None]


def test_the_arrows_reach_every_card_and_tab_the_recent_projects(qtbot, with_recent):
    page = with_recent
    page.empty.setFocus()
    reached = set()
    for _ in page.findChildren(DesignCard):
        reached.add(page.focusWidget())
        qtbot.keyClick(page.focusWidget(), Qt.Key.Key_Right)
    assert reached == set(page.findChildren(DesignCard))

    page.examples[0].setFocus()
    for _ in range(2):
        qtbot.keyClick(page.focusWidget(), Qt.Key.Key_Down)
    assert page.lessons[0].hasFocus()
    page.examples[-1].setFocus()
    qtbot.keyClick(page.focusWidget(), Qt.Key.Key_Tab)
    assert page.recent.hasFocus()


def test_every_example_gets_its_picture_after_the_first_paint(qtbot, context):
    page = WelcomePage(context)
    qtbot.addWidget(page)
    page.resize(1280, 800)
    page.show()
    page.grab()
    assert page.findChildren(DesignThumbnail) == []

    qtbot.waitUntil(lambda: all(card.findChild(DesignThumbnail) for card in page.examples))
    assert not any(card.findChild(DesignThumbnail) for card in page.lessons)
    page.hide()


def test_every_sample_has_a_card_that_asks_for_it(qtbot, page):
    asked = recorded(page.sample_requested)
    for card in (*page.examples, *page.lessons):
        qtbot.mouseClick(card, Qt.MouseButton.LeftButton)

    assert asked == [sample.name for sample in SAMPLES]


def test_open_and_empty_ask_for_it(qtbot, page):
    with qtbot.waitSignal(page.open_requested):
        qtbot.mouseClick(page.open, Qt.MouseButton.LeftButton)
    with qtbot.waitSignal(page.new_requested) as asked:
        qtbot.mouseClick(page.empty, Qt.MouseButton.LeftButton)

    assert asked.args == [None]


def test_recent_projects_are_listed_and_opened(qtbot, page, preferences, tmp_path):
    project = tmp_path / "mine.geocluster"
    project.write_text("{}", "utf-8")
    preferences.remember(tmp_path / "gone.geocluster")
    preferences.remember(project)

    assert page.recent.count() == 2
    assert "missing" in page.recent.item(1).text()
    spot = page.recent.visualItemRect(page.recent.item(0)).center()
    with qtbot.waitSignal(page.path_requested) as asked:
        qtbot.mouseClick(page.recent.viewport(), Qt.MouseButton.LeftButton, pos=spot)
    assert asked.args == [str(project)]


def test_projects_opened_meanwhile_are_read_only_when_the_page_is_shown_again(page, preferences, tmp_path):
    page.hide()

    preferences.remember(tmp_path / "mine.geocluster")
    assert page.recent.count() == 0
    page.show()

    assert page.recent.count() == 1


def test_numbers_become_a_blueprint(new_cluster):
    new_cluster.show_classic()
    new_cluster.counts.setText("3+2")
    new_cluster.vms.setValue(12)
    new_cluster.vm_memory.setValue(2.0)
    new_cluster.witness.setCurrentIndex(new_cluster.witness.findData("third"))

    (blueprint,) = new_cluster.blueprints()

    entered = Blueprint(
        3,
        2,
        blueprint.witness,
        vms=12,
        vm_memory_mib=2048,
        link_sets_routes=True,
        automatic_votes=True,
        migration_is_typed=True,
    )
    assert blueprint == entered
    assert blueprint.witness == "third"
    assert "votes: 5" in new_cluster.summary.text(), "two servers at each site and the share"


def test_a_project_is_pinned_in_the_list(page, preferences, tmp_path):
    for name in ("old", "new"):
        (tmp_path / f"{name}.geocluster").write_text("{}", "utf-8")
        preferences.remember(tmp_path / f"{name}.geocluster")
    page.recent.setCurrentRow(1)

    page.pin_recent(True)

    assert page.recent.item(0).text().startswith("old\npinned")


def _shown_recent(page: WelcomePage) -> list[str]:
    items = (page.recent.item(place) for place in range(page.recent.count()))
    return [item.text().splitlines()[0] for item in items if not item.isHidden()]


@pytest.fixture
def with_recent(qtbot, page, preferences, tmp_path) -> WelcomePage:
    for name in ("Kolín záloha", "Brno"):
        preferences.remember(tmp_path / f"{name}.geocluster")
    activate(qtbot, page)
    return page


@pytest.mark.parametrize("start", ["card", "list"])
def test_typing_narrows_the_recent_projects_and_enter_opens_the_first(qtbot, with_recent, start):
    page = with_recent
    (page.empty if start == "card" else page.recent).setFocus()

    for letter in "kolin":
        qtbot.keyClicks(page.focusWidget(), letter)
    assert _shown_recent(page) == ["Kolín záloha"]

    with qtbot.waitSignal(page.path_requested) as asked:
        qtbot.keyClick(page.focusWidget(), Qt.Key.Key_Return)
    assert asked.args[0].endswith("Kolín záloha.geocluster")


def test_pinning_keeps_the_filter_and_the_row(qtbot, with_recent):
    page = with_recent
    page.recent_filter.setText("kolin")
    page.recent_filter.setFocus()
    qtbot.keyClick(page.recent_filter, Qt.Key.Key_Down)

    page.pin_recent(True)

    assert _shown_recent(page) == ["Kolín záloha"]
    assert page.recent.currentItem().text().startswith("Kolín")


def test_enter_presses_the_button_that_has_the_keyboard(qtbot, page):
    page.empty.setFocus()

    with qtbot.waitSignal(page.new_requested):
        qtbot.keyClick(page.empty, Qt.Key.Key_Return)


@pytest.mark.parametrize("end", ["minimum", "maximum"])
def test_every_number_that_the_form_takes_makes_a_design(new_cluster, end):

    for field in (
        new_cluster.link,
        new_cluster.migration,
        new_cluster.rtt,
        new_cluster.vm_memory,
        new_cluster.node_memory,
    ):
        field.setValue(getattr(field, end)())

    assert build(new_cluster.blueprints()[0]).network_links[0].rate_mbit == (new_cluster.migration.value() or 1000)


def test_the_sample_inventory_is_offered(qtbot, page):
    with qtbot.waitSignal(page.inventory_requested) as asked:
        page.sample_inventory.click()

    assert Path(asked.args[0]).read_bytes() == INVENTORY.content
