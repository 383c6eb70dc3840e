"""Lets the user choose an action for the state at the playhead: by a drag, from a menu, or by its name."""

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import QEvent, QObject, QPoint, Signal, SignalInstance
from PySide6.QtGui import QContextMenuEvent
from PySide6.QtWidgets import QMenu, QWidget

from designer.app.canvas.overlays.bubble import Tip
from designer.app.modes.simulate.operating.choices import Choice, StateChoices
from designer.app.modes.simulate.operating.faults import FaultTargets
from designer.app.modes.simulate.operating.menus import ActionMenus
from designer.app.modes.simulate.operating.pointing import elements_at
from designer.app.modes.simulate.operating.then_dialog import ThenDialog
from designer.app.modes.simulate.operating.vm_drag import VmDrag
from designer.app.modes.simulate.playback import Playback
from designer.app.modes.simulate.views.film_screen import FilmScreen
from designer.app.services.context import AppContext
from designer.base.texts import msg
from designer.drawing.graphics.geometry import Point
from designer.engine.kernel.queries import seen_at
from designer.engine.kernel.timeline import Timeline
from designer.engine.sequence.rules import USUAL_WAIT_MS
from designer.engine.simulation import rules_for
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind
from designer.model.workload import VirtualMachine


class Operator(QObject):
    """Opens the menus and the dialog of actions, watches for drags, and emits the action that the user chooses.

    The Simulate page adds that action to the scenario.
    """

    chosen = Signal(Action)
    inserted = Signal(Action)
    """The action that was chosen in the dialog of :meth:`ask_insertion`."""

    def __init__(self, context: AppContext, film_screen: FilmScreen, playback: Playback, parent: QWidget) -> None:
        super().__init__(parent)
        self._context, self._canvas, self._playback = context, film_screen.canvas, playback
        self._run: tuple[Design, Timeline] | None = None
        self._choices: StateChoices | None = None
        self.menu: QMenu | None = None
        self.dialog: ThenDialog | None = None
        self.drag = VmDrag(context, self._canvas, self._choices_now)
        self.drag.begun.connect(playback.pause)
        self.drag.dropped.connect(self.chosen)
        self.drag.dropped_several.connect(self._ask_which_vm)
        self._tip = Tip(self._canvas)
        self._canvas.tip_asked.connect(self._show_vm_tip)
        self._canvas.tip_ended.connect(self._tip.hide)
        self._canvas.pointer_moved.connect(self._follow_pointer)
        self._canvas.menu_asked.connect(self._open_menu_at)
        self._canvas.installEventFilter(self)

    def show_run(self, design: Design, timeline: Timeline) -> None:
        self._close_all()
        self._run = design, timeline

    def forget_run(self) -> None:
        self._close_all()
        self._run = self._choices = None

    def ask_next(self, button: QWidget, suggested: Action | None) -> None:
        """Offer every action in a list that can be searched, the suggested one first."""
        self._open_dialog(button, suggested)

    def ask_insertion(self, button: QWidget) -> None:
        self._open_dialog(button, None, self.inserted)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Open the cluster's menu for the menu key.

        That key points at nothing, and this menu leads to every element.
        """
        if isinstance(event, QContextMenuEvent) and event.reason() is QContextMenuEvent.Reason.Keyboard:
            self._open_menu(self._canvas.mapToGlobal(self._canvas.rect().center()), ())
            return True
        return False

    def _choices_now(self) -> StateChoices | None:
        """Return the choices in the state that the picture shows."""
        if self._run is None:
            return None
        design, timeline = self._run
        cue = self._playback.cue
        state = seen_at(timeline.state_after(min(cue.step, len(timeline.steps) - 1)), cue.time_us)
        if self._choices is None or self._choices.design is not design:
            self._choices = StateChoices(design, rules_for(design), FaultTargets(design), state)
        elif self._choices.state is not state:
            self._choices = self._choices.in_state(state)
        return self._choices

    def _close_all(self) -> None:
        """Cancel the drag, the menu and the dialog, so that an action offered for one run is not added to another."""
        self.drag.cancel()
        if self.menu is not None:
            self.menu.close()
        if self.dialog is not None:
            self.dialog.reject()

    def _show_vm_tip(self, position: QPoint, at: Point) -> None:
        """Show the full name of the VM under the pointer, since its chip may shorten it."""
        choices = self._choices_now()
        if choices is None:
            return
        for element_id in elements_at(self._canvas.canvas, choices, at):
            if isinstance(vm := choices.design.by_id[element_id], VirtualMachine):
                self._tip.show_hint(vm.name, self._canvas.mapFromGlobal(position))

    def _follow_pointer(self, at: Point | None) -> None:
        self._tip.follow(None if at is None else self._canvas.mapFromScene(*at))

    # Menus

    def _open_menu_at(self, position: QPoint, at: Point) -> None:
        if (choices := self._choices_now()) is not None:
            self._open_menu(position, elements_at(self._canvas.canvas, choices, at))

    def _open_menu(self, position: QPoint, element_ids: tuple[str, ...]) -> None:
        self._playback.pause()
        choices = self._choices_now()
        if choices is None:
            return
        menu = self._new_menu()
        menus = ActionMenus(self._context, choices, self._choose)
        if element_ids:
            self._fill_for_element(menu, menus, choices, element_ids)
        else:
            self._fill_for_cluster(menu, menus, choices)
        menu.popup(position)

    def _new_menu(self) -> QMenu:
        if self.menu is not None:
            self.menu.deleteLater()
        self.menu = QMenu(self._canvas)
        return self.menu

    def _ask_which_vm(self, vm_ids: Sequence[str], node_id: str, position: QPoint) -> None:
        """Ask which VM to move, after the user has dragged the count of VMs that a node's card has no room to name."""
        if (choices := self._choices_now()) is not None:
            menu = self._new_menu()
            menu.setAccessibleName(self._context.text(msg("Virtual machines")))
            ActionMenus(self._context, choices, self._choose).list_moves(menu, vm_ids, node_id)
            menu.popup(position)

    def _fill_for_element(self, menu: QMenu, menus: ActionMenus, choices: StateChoices, ids: tuple[str, ...]) -> None:
        name, drawn = choices.design.name_of(ids[0]), self._canvas.canvas.value.by_key
        menu.setAccessibleName(name)
        menus.fill(menu, ids, lists_vms=any(vm_id not in drawn for vm_id in choices.vms_on(ids[0])))
        menus.explain_if_empty(menu)

    def _fill_for_cluster(self, menu: QMenu, menus: ActionMenus, choices: StateChoices) -> None:
        text = self._context.text
        menu.setAccessibleName(text(msg("Next action")))
        wait = choices.plain(Action(kind=ActionKind.WAIT, wait_ms=USUAL_WAIT_MS))
        menu.addAction(text(msg("Wait…"))).triggered.connect(partial(self._ask_details, wait))
        menus.fill_for_cluster(menu)
        menu.addSeparator()
        menus.list_equipment(menu)
        menu.addSeparator()
        menu.addAction(text(msg("Find an action…"))).triggered.connect(partial(self.ask_next, self._canvas, None))

    def _choose(self, choice: Choice) -> None:
        if choice.degrades:
            self._ask_details(choice)
        else:
            self.chosen.emit(choice.action)

    # The dialog

    def _ask_details(self, choice: Choice) -> None:
        """Open the dialog at a choice that needs figures."""
        if (dialog := self._open_dialog(self._canvas, None)) is not None:
            dialog.go_to(choice)

    def _open_dialog(
        self, parent: QWidget, suggested: Action | None, answer: SignalInstance | None = None
    ) -> ThenDialog | None:
        self._playback.pause()
        choices = self._choices_now()
        if choices is None:
            return None
        if suggested is not None and choices.refusal(suggested) is not None:
            suggested = None
        self.dialog = dialog = ThenDialog(self._context, choices, suggested, parent.window())
        dialog.finished.connect(self._forget_dialog)
        dialog.chosen.connect(answer or self.chosen)
        dialog.open_once()
        return dialog

    def _forget_dialog(self) -> None:
        self.dialog = None
