"""The guide: If this fails, the outlines, the platform button, and a 2+1 drawn with the mouse."""

import re
from collections.abc import Callable
from itertools import combinations

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QWidget
from pytestqt.qtbot import QtBot

from designer.analysis.finding import Severity
from designer.analysis.run import analyse
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.panels.guide.distance_field import DistanceField
from designer.app.panels.guide.failure_cards import FailureCards
from designer.app.runtime.background import TaskRunner
from designer.app.services.context import build_context
from designer.app.services.preferences import Preferences
from designer.app.window.main_window import MainWindow
from designer.app.window.workspace import Workspace
from designer.comparison.compare import compare
from designer.comparison.ranking.measures import OverviewTopic
from designer.comparison.summary.if_this_fails import if_this_fails
from designer.comparison.summary.key_rows import key_rows
from designer.editing.commands.drawing import SetPlatform
from designer.editing.next_steps import next_steps
from designer.model.design import Design
from designer.model.design_platform import Platform
from designer.model.era import Era
from designer.model.project import Project
from designer.model.scenario import ActionKind
from designer.model.site import SiteRole
from designer.model.storage.catalogue import OFFERED
from designer.model.view import View
from designer.planning.generate import generate
from designer.planning.sizing.distance import stated_distance_km
from tests.support.immediate import HeldExecutor
from tests.support.pool_designs import on_site_pools
from tests.support.restores import two_tiers, with_policy
from tests.support.setups import set_up
from tests.support.tiers import TEST, tiered
from tests.support.widgets import recorded

pytestmark = pytest.mark.slow

Show = Callable[[Project], MainWindow]
PRIMARY, SECONDARY = SiteRole.PRIMARY, SiteRole.SECONDARY


class Mouse:
    """Counts clicks. Each goes to the window, which delivers it to whatever lies under the pointer."""

    def __init__(self, window: MainWindow, controller: DocumentController) -> None:
        self.window = window
        self.controller = controller
        self.clicks = 0

    @property
    def design(self) -> Design:
        return self.controller.design

    def click(self, widget: QWidget, at: QPoint | None = None) -> None:
        QTest.qWait(1)
        assert widget.isVisible()
        at = widget.rect().center() if at is None else at
        assert widget.visibleRegion().contains(at), "out of sight"
        handle, position = self.window.windowHandle(), widget.mapTo(self.window, at)
        QTest.mouseMove(handle, position)
        QTest.mouseClick(handle, Qt.MouseButton.LeftButton, pos=position)
        self.clicks += 1

    def place(self, entry: str, at: QPoint) -> None:
        self.click(self.window.rail.buttons[entry])
        self.click(self.window.canvas.view.viewport(), at)

    def fill_outline(self, step_id: str) -> None:
        self.click(self.window.outlines.buttons[step_id])

    def on_canvas(self, across: float, down: float) -> QPoint:
        viewport = self.window.canvas.view.viewport()
        return QPoint(round(viewport.width() * across), round(viewport.height() * down))

    def on(self, element_id: str, across: float = 0.5, down: float = 0.5) -> QPoint:
        box = self.window.canvas.picture.symbol_of(element_id).outline.bounds()
        return self.window.canvas.view.mapFromScene(box.x + box.width * across, box.y + box.height * down)

    def in_site(self, role: SiteRole, across: float = 0.5, down: float = 0.5) -> QPoint:
        return self.on(self.design.site_with_role(role).id, across, down)


@pytest.fixture
def mouse(blank_window: MainWindow, workspace: Workspace) -> Mouse:
    return Mouse(blank_window, workspace.controller)


def draw_from_the_palette(mouse: Mouse) -> None:
    mouse.place("site", mouse.on_canvas(0.25, 0.6))
    mouse.place("site", mouse.on_canvas(0.75, 0.6))
    for role in (PRIMARY, PRIMARY, SECONDARY):
        mouse.place("node", mouse.in_site(role, 0.9, 0.3))
    for role in (PRIMARY, SECONDARY):
        mouse.place("array", mouse.in_site(role, down=0.9))
    mouse.place("vm", mouse.on(mouse.design.nodes[0].id))
    for step_id in ("replication", "mediator", "witness"):
        mouse.fill_outline(step_id)


def draw_one_site_and_its_vm_first(mouse: Mouse) -> None:
    mouse.place("site", mouse.on_canvas(0.25, 0.6))
    mouse.place("node", mouse.in_site(PRIMARY))
    mouse.place("vm", mouse.on(mouse.design.nodes[0].id))
    mouse.place("node", mouse.in_site(PRIMARY, 0.9, 0.3))
    mouse.place("array", mouse.in_site(PRIMARY, down=0.9))
    for step_id in ("sites", "witness", "storage", "nodes", "replication", "mediator"):
        mouse.fill_outline(step_id)


def draw_storage_first_with_the_outlines(mouse: Mouse) -> None:
    for step_id in ("sites", "storage", "replication", "mediator", "witness", "nodes", "vms"):
        mouse.fill_outline(step_id)
    mouse.place("node", mouse.in_site(PRIMARY, 0.9, 0.3))


@pytest.mark.parametrize(
    "draw", [draw_from_the_palette, draw_one_site_and_its_vm_first, draw_storage_first_with_the_outlines]
)
def test_a_drawn_two_plus_one_has_no_error_and_plays_a_live_migration_within_twenty_clicks(
    mouse: Mouse, qtbot: QtBot, draw: Callable[[Mouse], None]
) -> None:
    draw(mouse)
    mouse.window.actions_set.trigger("mode.simulate")

    design, window = mouse.design, mouse.window
    assert mouse.clicks + 1 <= 20
    assert [len(design.nodes_in(design.site_with_role(role).id)) for role in (PRIMARY, SECONDARY)] == [2, 1]
    assert [finding.rule for finding in analyse(design) if finding.severity is Severity.ERROR] == []
    assert mouse.controller.mode is Mode.SIMULATE
    qtbot.waitUntil(lambda: window.pages.simulate.facts is not None)
    assert window.pages.simulate.request.scenario.sequence[0].kind is ActionKind.MIGRATE
    mouse.controller.set_mode(Mode.DESIGN)
    assert not any(button.isVisible() for button in window.outlines.buttons.values())


def test_the_outlines_of_missing_parts_are_only_in_the_overview(mouse: Mouse) -> None:
    mouse.fill_outline("sites")
    buttons, shown = mouse.window.outlines.buttons.values(), {}

    for view in (View.NETWORK, View.STORAGE, View.OVERVIEW):
        mouse.window.canvas.show_view(view)
        shown[view] = any(button.isVisible() for button in buttons)

    assert shown == {View.NETWORK: False, View.STORAGE: False, View.OVERVIEW: True}


def test_failures_are_hidden_until_a_vm_runs_and_then_follow_the_drawing(mouse: Mouse) -> None:
    site = mouse.window.each.guide.failures.cards[1]
    assert not site.isVisible()

    for step_id in ("sites", "nodes", "vms", "witness"):
        mouse.fill_outline(step_id)
    mouse.place("array", mouse.in_site(PRIMARY, down=0.9))
    mouse.controller.select(())
    assert site.isVisible()
    with_one_copy, height = site.outcome.text(), site.height()
    for step_id in ("storage", "replication", "mediator"):
        mouse.fill_outline(step_id)

    assert (with_one_copy, site.outcome.text()) == ("Outage", "Automatic failover")
    assert site.height() == height


def test_the_cards_say_what_compare_says(window: MainWindow, project: Project) -> None:
    rows = {row.topic: row.answers[0] for row in key_rows(compare(project))}

    node, site = window.each.guide.failures.cards[:2]

    for card, topic in ((node, OverviewTopic.NODE), (site, OverviewTopic.SITE)):
        assert card.fault == rows[topic].event
        assert set(re.findall(r"[\d.]+\smin", str(rows[topic].text))) <= set(re.findall(r"[\d.]+\smin", card.toolTip()))


def test_edits_during_an_evaluation_lead_to_one_more_of_the_latest_design(
    qtbot: QtBot, preferences: Preferences, project: Project
) -> None:
    executor = HeldExecutor()
    cards = FailureCards(build_context(preferences, TaskRunner(executor)))
    qtbot.addWidget(cards)
    whole = project.designs[0]

    for design in (whole, whole.evolve(label="Other"), Design(id="empty", label="Empty")):
        cards.evaluate(design)

    assert executor.run_all() == 2
    assert cards.cards[0].outcome.text() == "No VMs yet"


def test_an_edit_does_not_wait_for_the_cards(qtbot: QtBot, preferences: Preferences, project: Project) -> None:
    executor = HeldExecutor()
    cards = FailureCards(build_context(preferences, TaskRunner(executor)))
    qtbot.addWidget(cards)
    site = cards.cards[1].outcome

    cards.evaluate(project.designs[0])
    assert site.text() == ""

    executor.run_all()
    assert site.text() == str(if_this_fails(project.designs[0])[1].text)


def test_enter_on_a_card_plays_its_failure(window: MainWindow) -> None:
    QTest.keyClick(window.each.guide.failures.cards[1], Qt.Key.Key_Return)

    assert [action.target for action in window.pages.simulate.request.scenario.actions] == ["site:site-p"]


def test_a_placed_element_shows_its_properties_until_the_canvas_is_clicked(mouse: Mouse) -> None:
    guide, inspector = mouse.window.each.guide, mouse.window.each.inspector
    mouse.fill_outline("sites")
    mouse.place("node", mouse.in_site(PRIMARY))
    assert inspector.row("memory_mib").isVisible()

    mouse.click(mouse.window.canvas.view.viewport(), mouse.on_canvas(0.9, 0.1))
    assert guide.settings.isVisible()


def test_all_cluster_settings_opens_the_inspector(window: MainWindow) -> None:
    QTest.mouseClick(window.each.guide.settings, Qt.MouseButton.LeftButton)

    assert window.each.inspector.isVisible()


@pytest.mark.parametrize("product", OFFERED, ids=lambda product: product.id)
def test_the_keyboard_alone_follows_the_outlines_to_a_whole_design(mouse: Mouse, qtbot: QtBot, product) -> None:
    window = mouse.window
    mouse.controller.run(SetPlatform(mouse.design.id, Platform(era=product.usual_era, storage=product.id)))
    view = window.canvas.view
    view.setFocus()
    qtbot.waitUntil(view.hasFocus)

    for _ in range(40):
        shown = [button for button in window.outlines.buttons.values() if button.isVisible()]
        if not shown:
            break
        assert all(button.accessibleName() and view.rect().contains(button.geometry()) for button in shown)
        assert not any(one.geometry().intersects(other.geometry()) for one, other in combinations(shown, 2))
        focus = window.focusWidget()
        QTest.keyClick(focus, Qt.Key.Key_Tab if focus is view else Qt.Key.Key_Return)

    assert mouse.design.vms
    assert [step.id for step in next_steps(mouse.design) if step.is_due] == []


@pytest.mark.parametrize("size", [(1024, 640), (1366, 768), (1920, 1080)])
def test_the_hint_of_the_empty_canvas_leaves_the_first_outline_free(mouse: Mouse, size: tuple[int, int]) -> None:
    window = mouse.window
    window.resize(*size)
    QTest.qWait(1)
    outline = window.outlines.buttons["sites"]

    assert (window.empty.isVisible(), outline.isVisible()) == (True, True)
    assert not window.empty.geometry().intersects(outline.geometry())


@pytest.mark.parametrize("key", [Qt.Key.Key_Return, Qt.Key.Key_Tab, Qt.Key.Key_Escape])
def test_the_distance_sets_all_links_between_the_sites_in_one_step(
    open_window: Show, workspace: Workspace, project: Project, key: Qt.Key
) -> None:
    summary, controller = open_window(project).each.guide.summary, workspace.controller
    before = controller.project

    QTest.mouseClick(summary.buttons["distance"], Qt.MouseButton.LeftButton)
    QTest.keyClicks(summary.distance, "300")
    QTest.keyClick(summary.distance, key)

    if key != Qt.Key.Key_Escape:
        links = (*controller.design.network_links, *controller.design.replication_links)
        assert len(links) > 1
        assert {(link.distance_km, link.rtt_us) for link in links} == {(300, 300 * 10 + 100)}
        controller.undo()
    assert controller.project is before
    assert (summary.distance.isVisible(), summary.buttons["distance"].isVisible()) == (False, True)


def test_the_platform_button_of_an_empty_canvas_decides_what_is_drawn_next(mouse: Mouse) -> None:
    button = mouse.window.platform
    assert button.text().startswith("Windows Server 2025 · ")

    set_up(button, era=Era.W2012R2)
    mouse.fill_outline("sites")
    mouse.fill_outline("nodes")

    assert {node.os for node in mouse.design.nodes} == {Era.W2012R2}


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("typed", "key", "expected"),
    [("20", Qt.Key.Key_Return, [20]), ("", Qt.Key.Key_Return, []), ("20", Qt.Key.Key_Escape, [])],
)
def test_typing_the_default_distance_states_it(qtbot, typed, key, expected):
    field = DistanceField("Distance")
    qtbot.addWidget(field)
    entered = recorded(field.entered)
    field.open_at(20)

    QTest.keyClicks(field, typed)
    QTest.keyClick(field, key)

    assert entered == expected


def test_typing_the_default_distance_in_the_wizard_states_it(new_cluster):
    assert stated_distance_km(new_cluster.project().designs[0]) is None

    new_cluster.distance.selectAll()
    QTest.keyClicks(new_cluster.distance, "20")

    assert stated_distance_km(new_cluster.project().designs[0]) == 20


def _with_one_vm_from_backup():
    design = tiered(on_site_pools(2, 2), (TEST, slice(1)))
    return generate(with_policy(design))


@pytest.mark.every_case
@pytest.mark.parametrize("make", [_with_one_vm_from_backup, two_tiers])
def test_a_narrow_site_card_keeps_the_time_of_the_restore(qtbot, context, make):
    cards = FailureCards(context)
    qtbot.addWidget(cards)
    cards.setFixedSize(248, 500)
    cards.show()

    cards.evaluate(make())

    restore = cards.cards[1].note
    qtbot.waitUntil(restore.isVisible)
    assert re.search(r"\d\s(min|h|days)", restore.text())
    qtbot.waitUntil(lambda: restore.heightForWidth(restore.width()) <= restore.height())
