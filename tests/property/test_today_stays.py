"""No edit of another variant changes Today's VMs, equipment or settings, and a change of Today can always be listed."""

from contextlib import suppress
from functools import cache

import pytest
from hypothesis import given
from hypothesis import strategies as st

from designer.base.errors import EditRefused
from designer.comparison.plan.steps import plan_of
from designer.costs.total import total_of
from designer.editing.commands.reshape import AddVariant
from designer.editing.commands.today import MarkToday
from designer.editing.requirements.inventory_update.added_variants import AddSizedVariants
from designer.editing.requirements.inventory_update.plan import UpdateFromInventory
from designer.editing.revision.proposals import ReplaceProposals
from designer.editing.revision.revise import revise
from designer.editing.undo.macro import MacroCommand
from tests.support.builders import commands
from tests.support.today import TODAY_ID, edited, with_copy

_LEARNT = {"tier", "service", "service_kind", "service_role", "write_mib_s", "peak_write_mib_s"}
_OF_LINKS = {"distance_km", "rtt_us", "set_values"}
_TARGETS = {"requirements", "targets", "change_percent", "host_peak_mib_s", "costs"}


@cache
def start():
    return edited(with_copy(), AddVariant(TODAY_ID, 3, 3))


def record_of(design):
    """All but the targets, and what is learnt about the sites' distance and the VMs' writes."""
    left_out = {
        "vms": {"__all__": _LEARNT},
        "luns": {"__all__": _LEARNT},
        "sites": {"__all__": {"name", "place"}},
        "network_links": {"__all__": _OF_LINKS},
        "replication_links": {"__all__": _OF_LINKS},
        "cluster": {"quorum": {"automatic_failover_wanted"}} | dict.fromkeys(_TARGETS, True),
        "layout": True,
        "listed_sizes": True,
    }
    return design.model_dump(exclude=left_out), design.cluster.requirements.backup


def may_change_today(command):
    """A newer inventory and another mark do. Propose, whose result is drawn at random here, replaces only proposals."""
    if isinstance(command, MacroCommand):
        return any(map(may_change_today, command.commands))
    return isinstance(command, UpdateFromInventory | AddSizedVariants | ReplaceProposals | MarkToday)


@pytest.mark.slow
@given(st.data())
def test_today_stays_as_it_was_recorded(data):
    project = start()
    recorded = record_of(project.today)
    for _ in range(12):
        others = project.evolve(designs=tuple(design for design in project.designs if design.id != TODAY_ID))
        command = data.draw(commands(others).filter(lambda command: not may_change_today(command)))
        with suppress(EditRefused):
            project = revise(project, command).project

        assert [design.id for design in project.designs if design.is_today] == [TODAY_ID]
        assert record_of(project.today) == recorded
        for design in project.designs:
            if design.changes_today:
                total = total_of(design, project.prices)
                by_step = plan_of(design, project.today).costs_by_step(total.parts)
                assert sum(cost.amount for costs in by_step for cost in costs) == pytest.approx(total.amount)


@pytest.mark.slow
@given(st.data())
def test_an_unedited_copy_follows_every_correction(data):
    project = with_copy()
    for _ in range(6):
        only_today = project.evolve(designs=(project.today,))
        command = data.draw(commands(only_today).filter(lambda command: getattr(command, "design_id", "") == TODAY_ID))
        with suppress(EditRefused):
            project = revise(project, command).project
        if project.today is None:
            return
        for design in project.designs:
            if design.changes_today:
                assert plan_of(design, project.today).steps == ()
