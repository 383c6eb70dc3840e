"""The State table tab: every object's state at the playhead, with the last step's changes in bold."""

from designer.app.modes.simulate.views.run_facts import RunFacts
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import FactCell, FactRow, FactTable
from designer.base.texts import msg
from designer.drawing.graphics.ink import Role
from designer.engine.kernel.state import ClusterState


class StateTable(FactTable):
    """A row for each node, array, pair, link, witness and VM."""

    def __init__(self, context: AppContext) -> None:
        super().__init__(context, "stateTable", msg("State table"))

    def clear(self) -> None:
        self.facts.show((), ())

    def show_state(self, facts: RunFacts, state: ClusterState, place: int) -> None:
        """Show the state after step ``place``, highlighting changes from the previous step."""
        earlier = facts.timeline.state_after(place - 1)
        before = {item.id: item for item in facts.objects(earlier)}
        text = self._context.text
        rows = []
        for item in facts.objects(state):
            is_new = before.get(item.id) != item
            rows.append(
                FactRow(
                    (
                        FactCell(text(item.name), bold=is_new),
                        FactCell(text(item.kind), Role.DIM),
                        FactCell(text(item.state), item.role, bold=True),
                        FactCell(text(item.detail), bold=is_new, hint=text(item.detail)),
                    ),
                    item.id,
                )
            )
        if self.facts.rows:
            self.facts.change(rows)
            return
        self.facts.show(
            [FactCell(text(name)) for name in (msg("Object"), msg("Type"), msg("State"), msg("Detail"))], rows
        )
        self.set_widths((150, 130, 190, 300), stretch=3)
