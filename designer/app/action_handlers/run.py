"""Action handlers for the Simulate menu and the playback shortcuts."""

from collections.abc import Callable
from itertools import chain

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QWidget

from designer.app.commands.actions import ActionSet
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.services.notices import Notice, NoticeSeverity
from designer.base.texts import msg
from designer.model.scenario import Scenario
lazy from designer.app.modes.compare.joint_player import JointPlayer
lazy from designer.app.modes.simulate.playback import Playback
lazy from designer.app.modes.simulate.simulate_page import SimulatePage
lazy from designer.engine.standard_scenarios.by_architecture import scenarios_of
lazy from designer.resilience.cluster.fault_syntax import failing, format_target


class RunHandlers(QObject):
    """Starts simulation runs and controls their playback."""

    def __init__(
        self,
        controller: DocumentController,
        simulate: Callable[[], SimulatePage],
        playback: Callable[[], Playback | JointPlayer],
        window: QWidget,
    ) -> None:
        """``simulate`` returns the lazily built page, ``playback`` the currently active playback."""
        super().__init__(window)
        self._controller = controller
        self._simulate = simulate
        self._playback = playback

    def bind(self, actions: ActionSet) -> None:
        actions.bind("simulate.fail", self.fail_selection)
        actions.bind("simulate.move", self.move_selection)
        actions.bind("simulate.play", lambda: self._playback().toggle())
        actions.bind("simulate.reset", lambda: self._playback().to_start())
        actions.bind("simulate.step", lambda: self._playback().step_forward())
        actions.bind("simulate.back", lambda: self._playback().step_back())
        actions.bind("simulate.fork", lambda: self._simulate().ask_next_action())
        actions.bind("simulate.ending", self._show_final_state)

    def _show_final_state(self) -> None:
        self._simulate().view.show_final_state()

    def fail_selection(self) -> None:
        """Simulate the failure of all selected elements."""
        design = self._controller.design
        if design is not None:
            chosen = (design.by_id[element_id] for element_id in self._controller.selection)
            self.play_event(design.id, format_target((failing(chosen),)))

    def move_selection(self) -> None:
        """Simulate the usual move of the selected role, or else of the first clustered VM.

        With two clusters that is the planned failover.
        """
        design = self._controller.design
        if design is None or not design.vms:
            self._controller.notify(Notice(msg("Add a VM first.")))
            return
        selected = (role for role in design.vms if role.id in self._controller.selection)
        clustered = (role for role in design.vms if role.is_vm and design.group_of(role.id))
        move = scenarios_of(design).move_of(design, next(chain(selected, clustered, design.vms)))
        if isinstance(move, Scenario):
            self.run_scenario(move)
        else:
            self._controller.notify(Notice(move, NoticeSeverity.WARNING))

    def play_event(self, design_id: str, event: str) -> None:
        """Simulate an event in the given variant."""
        self._controller.show_design(design_id)
        self._controller.set_mode(Mode.SIMULATE)
        self._simulate().play_event(event)

    def play_result(self, design_id: str, scenario: Scenario) -> None:
        """Simulate the scenario that shows a result of the given variant."""
        self._controller.show_design(design_id)
        self._controller.set_mode(Mode.SIMULATE)
        self._simulate().play_result(scenario)

    def run_scenario(self, scenario: Scenario) -> None:
        """Simulate a scenario in the current variant."""
        self._controller.set_mode(Mode.SIMULATE)
        self._simulate().run_scenario(scenario)
