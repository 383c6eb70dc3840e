"""Services that protect themselves: a surviving partner counts, and every output says so."""

from functools import cache
from math import inf

import pytest

from designer.assessment.assess import Assessment
from designer.assessment.available_bandwidth import bandwidth_limit
from designer.assessment.demand import demand_of
from designer.assessment.recovery import LostData, Means
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import judged_table
from designer.assessment.sizing_table import replica_sizes
from designer.base.texts import capitalised
from designer.comparison.unmarked_services import unmarked_services
from designer.editing.requirements.service_marks import MarkService
from designer.editing.revision.revise import revise
from designer.engine.run import run
from designer.engine.status.run_status import status_of
from designer.film.status_rows import status_rows
from designer.infrastructure.two_clusters.sizing import replica_load, replicated_vms
from designer.model.project import Project
from designer.model.requirements import Tier, TierTargets
from designer.model.set_values import as_set
from designer.model.value_kind import ValueKind
from designer.model.workload import ServiceKind
from designer.planning.generate import generate
from designer.planning.sizing.route_need import route_sums
from designer.report.content import texts_in
from designer.report.sections.services import services_table
from designer.report.sections.story.key_figures import downtime_figure, scope_text
from tests.support.designs import with_settings
from tests.support.estates import estate
from tests.support.findings import found
from tests.support.judging import effect_of
from tests.support.ledger.stories import sequence
from tests.support.services import marked, paired, with_vm

DECISION_S = 30 * 60
SYNC, ASYNC, CONTROLLERS = ServiceKind.SYNC_GROUP, ServiceKind.ASYNC_GROUP, ServiceKind.CONTROLLERS
pytestmark = pytest.mark.every_case


def takeover(design, event="site:site-p"):
    (only,) = effect_of(design, event).takeovers
    return str(only.partner), only.time_s, only.loss_s, only.is_automatic


@cache
def stretched():
    return generate(estate("activecluster", (2, 2), 8))


def test_unmarked_members_are_judged_as_vms_and_the_mark_is_offered():
    variant = Assessment(paired())

    assert {check.id for check in variant.missed_targets} == {"recovery", "rto", "rpo"}
    assert [service.name for service in unmarked_services([variant])] == ["S"]
    assert len(found(variant.design, "HR07")) == 1


@pytest.mark.parametrize(
    ("kind", "expected"),
    [(CONTROLLERS, (0, 900, True)), (SYNC, (60, 0, True)), (ASYNC, (DECISION_S + 60, 60, False))],
)
def test_the_partner_takes_over_as_its_kind_says(kind, expected):
    variant = Assessment(marked(paired(), kind))

    assert takeover(variant.design) == ("VM-02", *expected)
    assert (variant.missed_targets, variant.errors, found(variant.design, "HR07")) == ((), (), [])
    assert unmarked_services([variant]) == []


def test_a_member_that_restarts_in_time_needs_no_partner():
    design = marked(paired(), ASYNC)
    assert effect_of(design, f"node:{design.vms[0].node}").takeovers == ()


def test_a_member_that_restarts_too_late_is_cured_by_its_partner():
    quick = TierTargets(rto_s=70, is_automatic=True)
    design = paired(Tier(name="Core", site=TierTargets(rto_s=3600), component=quick))
    event = f"node:{design.vms[0].node}"

    assert takeover(marked(design, SYNC), event) == ("VM-02", 60, 0, True)
    assert effect_of(marked(design, ASYNC), event).takeovers == ()


def test_a_takeover_cures_what_it_can_and_the_rest_is_missed():
    variant = Assessment(marked(paired(Tier(name="Core", site=TierTargets(rto_s=600, rpo_s=300))), CONTROLLERS))

    [missed] = variant.missed_targets
    assert (missed.id, str(missed.result)) == ("rpo", "15\u00a0min of directory changes")


def test_the_directorys_loss_is_not_the_designs():
    recovery = effect_of(marked(paired(), CONTROLLERS), "site:site-p").of_tier("Core").recovery
    assert (recovery.loss, recovery.time_s) == (LostData.NONE, 0)


def test_losing_the_standbys_member_interrupts_nothing():
    effect = effect_of(marked(paired(), ASYNC), "site:site-s")

    assert (effect.left_out, effect.recovery.means) == ((), Means.UNAFFECTED)
    assert "VM-01 carries on" in str(effect.reason)


def test_a_group_that_was_cut_off_has_fallen_behind():
    design = marked(paired(), SYNC)
    event = f"link:{design.network_links[0].id}>site:site-p"

    assert takeover(design, event) == ("VM-02", DECISION_S + 60, inf, False)


def test_a_service_without_a_survivor_is_not_taken_over():
    assert effect_of(marked(paired(), SYNC), "site:site-p+site:site-s").takeovers == ()


def test_a_group_leaves_hyper_v_replica_and_gets_a_member_at_the_standby():
    design = marked(generate(estate("hyper-v-replica", (2, 2), 8)), ASYNC)
    first, second = design.vms[:2]

    assert (design.node(first.node).site, design.node(second.node).site) == ("site-p", "site-s")
    assert len(replicated_vms(design)) == 6
    assert Assessment(design).errors == ()
    assert generate(design) is design


def test_a_replica_that_was_set_stays_and_is_an_error():
    design = generate(estate("hyper-v-replica", (2, 2), 8))
    design = marked(with_vm(design, as_set(design.vms[0], ValueKind.SECOND_COPY)), SYNC)

    assert [finding.subjects for finding in found(design, "HR19")] == [(design.vms[0].id,)]
    assert found(marked(design, CONTROLLERS), "HR19") == []


@pytest.mark.parametrize(("kind", "mbit"), [(CONTROLLERS, 0), (ASYNC, 10 * 3 * 8.388608)])
def test_a_groups_writes_count_on_the_link(kind, mbit):
    """The busiest hour has three times the average, and 1 MiB/s is 8.39 Mbit/s."""

    def busy(design):
        return with_vm(design, design.vms[0].evolve(write_mib_s=10))

    growth = 1 + paired().planned_growth_percent / 100
    before, later = (replica_load(design).needed_mbit for design in (busy(paired()), marked(busy(paired()), kind)))
    [route, *_] = route_sums(marked(busy(stretched()), kind)).values()

    assert later - before == pytest.approx(mbit * growth / 0.8, abs=1)
    assert route.group_mbit == pytest.approx(mbit * growth, abs=1)


def test_the_mark_reaches_every_variant():
    first, second = stretched(), generate(estate("hyper-v-replica", (2, 2), 8)).evolve(id="replica")
    command = MarkService(first.id, "AD", CONTROLLERS, ("vm-01", "vm-02"))

    project = revise(Project(designs=(first, second)), command).project

    assert [[vm.service_kind for vm in design.vms[:3]] for design in project.designs] == [
        [CONTROLLERS] * 2 + [None]
    ] * 2


def test_the_summary_quotes_the_sites_row_and_the_services_table_has_the_takeover():
    variant = Assessment(marked(paired(), ASYNC))

    assert downtime_figure(variant).figure == capitalised(judged_table(variant).overall(RowId.SITE).figures.downtime)
    # 30 min to decide, and 60 s
    assert "31\u00a0min, with manual recovery" in map(str, texts_in((services_table(variant.design),)))


def test_the_summary_does_not_hide_what_the_directory_loses():
    assert "directory can lose" in str(scope_text(Assessment(marked(paired(), CONTROLLERS))))


def test_marking_a_group_adds_to_the_bandwidth_that_a_stretched_cluster_needs():
    def need(design):
        limited = with_settings(design, "requirements", max_link_mbit=1000)
        return bandwidth_limit(limited, demand_of(limited)).needed_mbit

    assert need(marked(stretched(), SYNC)) > need(stretched())


def lost_data_row(design, *lines):
    end = run(design, sequence(*lines)).end
    return str(status_rows(design, end, status_of(design, end))[-1].value)


def test_a_members_data_is_not_lost_while_its_partner_has_its_disks():
    design = marked(paired(), ASYNC)

    assert lost_data_row(paired(), "fail site:site-p") == "no working copy"
    assert lost_data_row(design, "fail site:site-p") == "none"
    assert lost_data_row(design, "fail site:site-p", "fail site:site-s") == "no working copy"


def test_the_explanation_of_the_link_has_what_a_group_adds():
    def explanation(design):
        return str(replica_sizes(design)[0].reason)

    assert "Availability groups add" in explanation(marked(paired(), ASYNC))
    assert "Availability groups" not in explanation(paired())
