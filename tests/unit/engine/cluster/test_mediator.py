"""The vendors' loss tables for active-active arrays, in the evaluator and in the engine."""

from functools import cache

import pytest

from designer.base.errors import UnknownElement
from designer.engine.verify.explore import single_faults
from designer.model.design import Design
from designer.model.storage.product import HostPaths
from designer.planning.blueprint import WitnessPlace
from designer.planning.storage_choice import MediatorPlace
from designer.resilience.evaluation.matrix import events_of, row
from tests.support.agreement import differences
from tests.support.designs import changed, changed_all, with_settings
from tests.support.scripts import fails, ran, repairs
from tests.support.storage_designs import on_storage
from tests.support.whole_runs import explore

PURE, HPE, NETAPP, DELL = FOUR = ("activecluster", "peer-persistence", "snapmirror-active-sync", "powerstore-metro")
P, S, BOTH, NEITHER = {"array-p"}, {"array-s"}, {"array-p", "array-s"}, set()
LINK = "link:link-replication"

LOSSES = {
    LINK: ((P, "N"), (P, "N"), (P, "N"), (P, "N")),
    "array:array-p": ((S, "N"), (S, "N"), (S, "N"), (S, "N")),
    "array:array-s": ((P, "N"), (P, "N"), (P, "N"), (P, "N")),
    "site:site-p": ((S, "L"), (S, "L"), (S, "L"), (S, "L")),
    "mediator": ((BOTH, "N"), (BOTH, "N"), (BOTH, "N"), (BOTH, "N")),
    f"mediator>{LINK}": ((P, "N"), (P, "N"), (P, "N"), (P, "N")),
    f"mediator+{LINK}": ((NEITHER, "M-T"), (NEITHER, "M-T"), (NEITHER, "M-T"), (NEITHER, "M-T")),
    "link:path-p+array:array-s": ((NEITHER, "M-T"), (NEITHER, "M-T"), (NEITHER, "M-T"), (NEITHER, "M-T")),
    "mediator>array:array-p": ((NEITHER, "M-T"), (NEITHER, "M-T"), (NEITHER, "M-T"), (NEITHER, "M-T")),
    "site:site-w>array:array-p": ((NEITHER, "M-T"), (NEITHER, "M-T"), (NEITHER, "M-T"), (NEITHER, "M-T")),
    f"{LINK}+link:path-p": ((S, "N"), (S, "N"), (S, "N"), (S, "N")),
}
"""The arrays that serve after each loss, and the outcome, for Pure, HPE, NetApp and Dell."""


@cache
def metro(
    product: str = NETAPP,
    *,
    witness: WitnessPlace = WitnessPlace.CLOUD,
    mediator: MediatorPlace = MediatorPlace.THIRD,
    paths: HostPaths = HostPaths.UNIFORM,
    side: int = 2,
) -> Design:
    """One CSV with a VM at each site."""
    design = on_storage(product, side, side, witness, volumes=1, paths=paths, mediator=mediator)
    return changed(design, "vms", "vm-02", node="s1")


def serving(timeline) -> set[str]:
    return {array for array in timeline.end.pairs[0].arrays_writable if timeline.end.array(array).health == "up"}


@pytest.mark.parametrize("event", LOSSES)
@pytest.mark.parametrize("product", FOUR)
def test_each_loss_ends_as_in_the_manuals_table(product, event):
    design, (arrays, outcome) = metro(product), LOSSES[event][FOUR.index(product)]

    verdict, timeline = row(design, event).verdict, ran(design, None, fails(event))

    assert verdict.outcome == outcome
    assert serving(timeline) == arrays
    assert timeline.outcome == {"N": "unaffected", "L": "recovered", "M-T": "stopped"}[outcome]
    assert not timeline.violations
    assert not differences(design, event)


@pytest.mark.parametrize(
    ("product", "mediator", "event", "arrays"),
    [
        # S187: without its witness, VPLEX risks unavailable data if either cluster or the link fails.
        ("vplex-metro", MediatorPlace.THIRD, f"mediator>{LINK}", NEITHER),
        ("vplex-metro", MediatorPlace.THIRD, "mediator>array:array-s", NEITHER),
        ("vplex-metro", MediatorPlace.THIRD, "site:site-w>site:site-s", NEITHER),
        ("vplex-metro", MediatorPlace.THIRD, "mediator", BOTH),
        ("vplex-metro", MediatorPlace.THIRD, LINK, P),
        # S186: where no witness is configured, the detach rule decides.
        ("vplex-metro", MediatorPlace.NONE, LINK, P),
        # S28: SRDF/Metro changes to bias mode when it loses its witness.
        ("srdf-metro", MediatorPlace.THIRD, f"mediator>{LINK}", P),
    ],
)
def test_only_vplex_keeps_waiting_for_a_witness_that_it_has_lost(product, mediator, event, arrays):
    design = metro(product, mediator=mediator)

    verdict, timeline = row(design, event).verdict, ran(design, None, fails(event))

    assert serving(timeline) == arrays
    assert verdict.outcome == ("N" if arrays else "M-T")
    assert not differences(design, event)


def test_vplex_continues_when_its_witness_returns():
    timeline = ran(metro("vplex-metro"), None, fails(f"mediator>{LINK}"), repairs("mediator", 1000))

    assert serving(timeline) == P


@pytest.mark.parametrize(
    ("product", "seconds", "origin"),
    [(PURE, 30, "assumed"), (HPE, 30, "assumed"), (NETAPP, 15, "vendor's"), (DELL, 15, "assumed")],
)
def test_the_loss_of_an_array_is_a_pause_and_nothing_else(product, seconds, origin):
    verdict, timeline = row(metro(product), "array:array-p").verdict, ran(metro(product), None, fails("array:array-p"))

    assert (verdict.rto_us, verdict.io_pause_us) == (0, seconds * 1_000_000)
    assert (timeline.blackout_us, timeline.io_pause_us) == (0, seconds * 1_000_000)
    assert origin in str(verdict.reason)
    assert not any(vm.through for vm in (*verdict.vms, *timeline.end.vms))


@pytest.mark.parametrize("csv", [True, False])
def test_a_pause_beyond_the_disk_timeout_is_downtime(csv):
    design = with_settings(changed_all(metro(), "luns", csv=csv), "timings", io_pause_ms=200_000)

    verdict, timeline = row(design, "array:array-p").verdict, ran(design, None, fails("array:array-p"))

    assert (verdict.outcome, timeline.outcome) == ("L", "recovered")
    assert verdict.rto_us == timeline.blackout_us
    assert (verdict.rto_us == 200_000_000) is csv
    assert timeline.end.vms[0].restarted is not csv
    assert "set for this design" in str(verdict.reason)


@pytest.mark.parametrize("product", FOUR)
@pytest.mark.parametrize("event", [LINK, f"{LINK}+mediator"])
def test_replication_resumes_when_the_link_returns(product, event):
    timeline = ran(metro(product), None, fails(event), repairs(LINK, 100))

    assert serving(timeline) == BOTH
    assert not timeline.still_down
    assert not timeline.violations


def test_stopped_arrays_go_on_when_the_mediator_returns():
    timeline = ran(metro(PURE), None, fails(f"{LINK}+mediator"), repairs("mediator", 100))

    assert serving(timeline) == P
    assert not timeline.still_down


def test_the_reason_names_the_race_and_the_io_that_crosses_the_link():
    assert "race" in str(row(metro(PURE), LINK).verdict.reason)
    assert "race" not in str(row(metro(NETAPP), LINK).verdict.reason)
    assert "1 VM at the other site crosses" in str(row(metro(HPE), "mediator").verdict.reason)
    assert "crosses" not in str(row(metro(PURE), "mediator").verdict.reason)


@pytest.mark.parametrize(
    ("paths", "event", "redirected"), [(HostPaths.LOCAL, "array:array-p", "vm-01"), (HostPaths.UNIFORM, LINK, "vm-02")]
)
def test_nodes_without_a_serving_array_use_redirection(paths, event, redirected):
    verdict, timeline = row(metro(paths=paths), event).verdict, ran(metro(paths=paths), None, fails(event))

    assert [vm.vm for vm in verdict.vms if vm.through] == [redirected]
    assert [vm.id for vm in timeline.end.vms if vm.through] == [redirected]


@pytest.mark.parametrize(
    ("product", "place", "event", "outcome"),
    [
        (NETAPP, MediatorPlace.PRIMARY, "site:site-p", "M-T"),
        (NETAPP, MediatorPlace.PRIMARY, "array:array-p", "N"),
        (NETAPP, MediatorPlace.SECONDARY, "site:site-s", "M-T"),
        (PURE, MediatorPlace.SECONDARY, "site:site-s", "M-T"),
        (PURE, MediatorPlace.NONE, LINK, "N"),
        (DELL, MediatorPlace.NONE, "array:array-p", "M-T"),
    ],
)
def test_the_place_of_the_mediator_decides(product, place, event, outcome):
    design = metro(product, mediator=place)

    assert row(design, event).verdict.outcome == outcome
    assert not differences(design, event)


def test_a_mediator_on_the_storage_that_it_arbitrates_cannot_answer():
    design = changed_all(metro(mediator=MediatorPlace.SECONDARY), "mediators", hosted_by="vm-02")

    assert row(design, "array:array-p").verdict.outcome == "M-T"


def test_only_a_design_with_a_mediator_has_its_events():
    without = metro(mediator=MediatorPlace.NONE)

    assert events_of(metro(mediator=MediatorPlace.SECONDARY))[:-5] == events_of(without)
    assert "mediator" in events_of(metro())
    assert "mediator" in single_faults(metro())
    with pytest.raises(UnknownElement, match="no mediator"):
        row(without, "mediator")


def test_the_third_site_has_the_last_two_rows():
    design, events = metro(PURE, witness=WitnessPlace.THIRD), ("site:site-w", "site:site-w>site:site-p")

    alone, then = (row(design, event).verdict for event in events)

    assert events_of(design)[-2:] == events
    assert alone.outcome == "N"
    assert then.outcome in {"QT", "M-T"}
    assert not any(differences(design, event) for event in events)


def test_the_paths_to_the_mediator_do_not_lead_to_a_share_at_the_primary_site():
    assert row(metro(witness=WitnessPlace.PRIMARY), "link:link-lan").verdict.quorum.winners == (("p1", "p2"),)


@pytest.mark.parametrize(
    ("event", "outcome", "votes"),
    [
        ("site:site-p", "L", 3),
        ("site:site-s", "L", 3),
        ("array:array-p>mediator>nodes:site-p", "L", 3),
        (f"{LINK}+link:link-lan", "L", 3),
        ("mediator>site:site-p", "QT", 2),
        (f"{LINK}>site:site-p", "QT", 2),
    ],
)
def test_a_mirrored_witness_disk_votes_on_the_side_that_serves(event, outcome, votes):
    design = metro(witness=WitnessPlace.DISK)

    verdict = row(design, event).verdict

    assert (verdict.outcome, verdict.quorum.gathered, verdict.quorum.total) == (outcome, votes, 5)
    assert not differences(design, event)


@pytest.mark.parametrize(
    ("product", "failed", "state"),
    [
        (HPE, "array:array-p", "Suspended"),
        (HPE, "array:array-s", "Synchronized"),
        (HPE, LINK, "Synchronized"),
        (PURE, "array:array-p", "Synchronized"),
    ],
)
def test_hpe_resumes_by_itself_unless_it_has_failed_over(product, failed, state):
    (pair,) = ran(metro(product), None, fails(failed), repairs(failed, 600)).end.pairs

    assert pair.state == state


def test_an_administrator_recovers_hpe_after_a_failover():
    design, array = metro(HPE), "array:array-p"

    end = ran(design, None, fails(array), repairs(array, 600), repairs(f"pair:{design.luns[0].id}", 900)).end

    assert [(pair.state, pair.by_hand) for pair in end.pairs] == [("Synchronized", False)]


@pytest.mark.release
@pytest.mark.parametrize("product", [*FOUR, "srdf-metro", "vplex-metro"])
def test_exploration_finds_no_violation(product):
    findings = explore(metro(product, side=1))

    assert findings.runs
    assert not findings.violations
    assert not findings.dead_ends
