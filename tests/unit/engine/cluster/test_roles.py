"""File servers, SQL Server instances and generic services: their resources, moves and failovers."""

import re

import pytest

from designer.analysis.figures.migration_estimate import moves_of
from designer.base.errors import IntegrityBroken
from designer.base.texts import ENGLISH
from designer.engine.kernel.timeline import RunOutcome, Timeline
from designer.engine.serialize import run_json
from designer.engine.verify.explore import single_faults
from designer.model.design import Design
from designer.model.era import Era
from designer.model.scenario import Movement, MovementKind
from designer.model.workload import FurtherKind, FurtherResource, ResourceSettings, WorkloadKind
from designer.resilience.evaluation.matrix import events_of, row
from designer.resilience.failover.dependencies import resources_of
from designer.resilience.failover.pausing import pause_us
from tests.support.agreement import differences
from tests.support.designs import changed, changed_all, with_settings
from tests.support.film_beats import beats_of
from tests.support.roles import ROLE, ROLE_KINDS, with_role
from tests.support.scripts import fails, moves, ran, repairs, running_on, with_share

SQL = WorkloadKind.SQL_SERVER
FILE_SERVER_ORDER = ["Cluster Enabler", "Physical Disk", "IP Address", "Network Name", "File Server"]
VM_WORDS = re.compile(r"\bVMs?\b(?!-)|guest|boot|Virtual Machine|migration")


def reached(timeline: Timeline, status: str) -> list[str]:
    """The role's resources in the order in which they get the status."""
    found = []
    before = timeline.start.group_of(ROLE)
    for step in timeline.steps:
        after = step.state.group_of(ROLE)
        for old, new in zip(before.resources, after.resources, strict=True):
            if old.status is not new.status and new.status.label == status:
                found.append(timeline.resource_name(ROLE, new.kind))
        before = after
    return found


def expressions(design: Design) -> dict[str, str]:
    return {resource.name: resource.expression for resource in resources_of(design, design.group_of(ROLE))}


def with_group(design: Design, **changes: object) -> Design:
    return changed(design, "groups", design.group_of(ROLE).id, **changes)


def test_a_file_server_group_fails_over_to_the_other_site():
    timeline = ran(with_role(), None, fails("site:site-p"))

    assert running_on(timeline)[ROLE] in {"s1", "s2"}
    assert reached(timeline, "Online") == FILE_SERVER_ORDER
    assert run_json(timeline, ENGLISH)["resources"][ROLE] == dict.fromkeys(FILE_SERVER_ORDER, "Online")


def test_a_sql_server_instance_has_the_dependencies_that_windows_gives_it():
    assert expressions(with_role(kind=SQL, address="192.0.2.50, 198.51.100.50")) == {
        "Cluster Enabler": "",
        "Physical Disk": "[Cluster Enabler]",
        "IP Address 192.0.2.50": "",
        "IP Address 198.51.100.50": "",
        "Network Name": "[IP Address 192.0.2.50] or [IP Address 198.51.100.50]",
        "SQL Server": "[Network Name] and [Physical Disk]",
        "SQL Server Agent": "[SQL Server]",
    }


def test_an_additional_address_joins_the_or_and_keeps_the_role_online():
    design = with_group(
        with_role(),
        further_resources=(FurtherResource(id="second", name="Second", kind=FurtherKind.IP_ADDRESS),),
        configuration_resource=ResourceSettings(depends_on=(("address", "second"),)),
    )

    timeline = ran(
        design,
        None,
        fails(f"resource:{design.group_of(ROLE).id}/address"),
        repairs(f"resource:{design.group_of(ROLE).id}/address", 5.2),
    )

    assert expressions(design)["Network Name"] == "[IP Address] or [Second]"
    assert "IP Address" in reached(timeline, "Failed")
    assert timeline.end.vm(ROLE).outage_us == 0


def test_a_cycle_through_the_agent_is_refused():
    with pytest.raises(IntegrityBroken):
        with_group(with_role(kind=SQL), disk_resource=ResourceSettings(depends_on=(("agent",),)))


@pytest.mark.parametrize("kind", ROLE_KINDS)
def test_a_move_follows_the_tree_down_and_up(kind):
    design = with_role(kind=kind)
    order = [resource.name for resource in resources_of(design, design.group_of(ROLE))]

    timeline = ran(design, moves(MovementKind.MOVE))

    assert timeline.outcome is RunOutcome.COMPLETED
    assert reached(timeline, "Offline") == order[::-1]
    assert reached(timeline, "Online") == order
    assert timeline.sent_kib == 0


def test_the_downtime_of_a_move_is_the_sum_of_its_parts():
    """Stop 4 s, disk offline 1 s, swap 5 s, disk online 2 s, IP address 1 s, start 8 s."""
    design = with_role(start_ms=8000)

    assert ran(design, moves(MovementKind.MOVE)).blackout_us == 21_000_000
    assert moves_of(design).round_trip_downtime_s(design.vm(ROLE), leaves_site=True) == 42


@pytest.mark.parametrize("kind", [MovementKind.LIVE, MovementKind.QUICK])
def test_a_migration_is_refused_with_the_reason_and_the_alternative(kind):
    timeline = ran(with_role(), moves(kind))

    (step,) = timeline.steps
    assert timeline.outcome is RunOutcome.REFUSED
    assert "it is not a VM" in str(step.text)
    assert "planned move" in str(step.text)


def test_a_drain_moves_the_role_offline_and_the_vm_live():
    timeline = ran(changed_all(with_role(), "vms", node="p1"), Movement(kind=MovementKind.DRAIN, node="p1"))

    assert running_on(timeline) == {ROLE: "p2", "vm-02": "p2"}
    assert {sent.vm for sent in timeline.rounds} == {"vm-02"}


def test_automatic_failback_moves_the_role_home():
    design = with_settings(with_group(with_role(), auto_failback=True), "enabler", delay_failback=False)

    timeline = ran(design, None, fails("node:p1"), repairs("node:p1", 300))

    assert running_on(timeline)[ROLE] == "p1"
    assert reached(timeline, "Online") == FILE_SERVER_ORDER * 2


def test_the_failure_matrix_counts_roles_where_one_is_affected():
    design = changed(with_role(), "vms", "vm-02", node="p2")

    assert "2 roles restart on" in str(row(design, "site:site-p").verdict.reason)
    assert "1 VM restarts on" in str(row(design, "node:p2").verdict.reason)


@pytest.mark.parametrize("design", [with_share(), with_role()], ids=["vm", "role"])
def test_a_disk_that_does_not_depend_on_the_enabler_has_no_such_edge(design):
    loose = with_group(design, disk_depends_on_enabler=False)

    assert expressions(loose)["Physical Disk"] == ""
    assert differences(loose, f"resource:{loose.group_of(ROLE).id}/enabler") == []


def test_only_vms_wait_for_the_resiliency_period():
    design = changed_all(with_role(with_share(era=Era.W2016)), "vms", node="p1")

    end = ran(design, None, fails("node:p1")).end

    assert end.vm(ROLE).outage_us < 60_000_000
    assert end.vm("vm-02").outage_us > 240_000_000


def test_only_vms_are_paused_without_their_storage():
    design = changed_all(with_role(with_share(era=Era.W2016)), "luns", csv=True)

    assert pause_us(design, design.vm(ROLE)) == 0 < pause_us(design, design.vm("vm-02"))


@pytest.mark.slow
@pytest.mark.parametrize(("era", "kind"), [(Era.W2008R2SP1, WorkloadKind.FILE_SERVER), (Era.W2016, SQL)])
def test_the_engine_and_the_evaluator_agree(era, kind):
    design = with_role(with_share(era=era), kind)
    events = [event for event in dict.fromkeys((*events_of(design), *single_faults(design))) if "~" not in event]

    assert {event: found for event in events if (found := differences(design, event))} == {}


@pytest.mark.slow
@pytest.mark.parametrize("movement", [None, moves(MovementKind.MOVE)], ids=["failure", "move"])
def test_steps_and_captions_do_not_speak_of_a_vm(movement):
    design = with_role(with_share(vms=1))
    said = set()
    for fault in (fault for fault in single_faults(design) if "~" not in fault):
        timeline = ran(design, movement, fails(fault, 3))
        said |= {
            text for step in timeline.steps if step.subject == ROLE for text in (step.text, step.why, step.otherwise)
        }
        said |= {beat.title for beat in beats_of(design, timeline)}

    assert sorted(str(text) for text in said if VM_WORDS.search(str(text))) == []
