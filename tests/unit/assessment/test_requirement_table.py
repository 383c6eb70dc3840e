"""The rows of the table of requirements: their statuses, and that none shows a result which rests on a missed one."""

from math import inf

import pytest

from designer.assessment.assess import assess
from designer.assessment.evacuation import time_to_empty_site
from designer.assessment.further_risks import further_risks
from designer.assessment.recovery import Means
from designer.assessment.requirement_table import actions
from designer.assessment.requirement_table.row import RowId, Status
from designer.base.units import milliseconds_text
from designer.comparison.requirements import is_least_costly, meets_every_target, requirements_of
from designer.model.note import Waiver
from designer.persistence.files import load
from designer.planning.sizing.links import with_set_rate
from tests.support.commands import in_process
from tests.support.designs import changed, changed_all, with_settings
from tests.support.mixed_projects import SEEDS, TODAY, mixed_project

MIRROR = "--nodes 2+2 --storage storage-replica"
REPLICA = "--nodes 2+1 --storage hyper-v-replica"
MEASURED = "--distance-km 20 --average-writes 5 --restart-on-site yes"
TIERS = "--in-tier erp*=Gold --in-tier app*=Silver --in-tier test*=Test --tier Test=backup --tier Silver=4h,15min"


@pytest.fixture
def client(tmp_path):
    """Return a function that imports 12 VMs with 32 GiB each, and then states the client's requirements."""

    def project_of(importing, updating=""):
        inventory, file = tmp_path / "vms.csv", tmp_path / "client.geocluster"
        vms = [f"{prefix}{number},4,32,2000" for prefix in ("erp", "app", "test") for number in range(4)]
        inventory.write_text("\n".join(("Name,vCPUs,Memory GiB,Disk GiB", *vms)), encoding="utf-8")
        usual = "--era", "2025", "--witness", "third", "--network", "converged"
        assert in_process("import", inventory, "-o", file, *usual, *importing.split()).returncode == 0
        assert in_process("update", file, "-o", file, "--follow", *updating.split()).returncode == 0
        return load(file)

    return project_of


def variants_of(project):
    return [assess(design, project, TODAY) for design in project.designs]


def table_of(project, place=0):
    variants = variants_of(project)
    return requirements_of(variants[place])


def statuses(table, row_id):
    return {row.tier: row.status for row in table.of(row_id)}


def with_requirements(project, **changes):
    return project.with_design(with_settings(project.designs[0], "requirements", **changes))


def test_a_sound_design_with_stated_targets_and_measured_writes_has_no_open_point(client):
    table = table_of(client(MIRROR, f"{MEASURED} {TIERS} --tier Gold=15min,0"))

    assert statuses(table, RowId.SITE) == {"Gold": Status.MET, "Silver": Status.MET, "Test": None}
    assert table.open_points == ()


def test_a_stated_target_is_missed_for_its_tier_alone(client):
    table = table_of(client(MIRROR, f"{MEASURED} {TIERS} --tier Gold=30,0"))  # a guest alone boots for a minute

    assert statuses(table, RowId.SITE) == {"Gold": Status.MISSED, "Silver": Status.MET, "Test": None}
    overall = table.overall(RowId.SITE)
    assert (overall.status, set(overall.figures.tiers)) == (Status.MISSED, {"Gold", "Silver"})
    assert [[row.tier for row in point.rows] for point in table.open_points] == [["Gold"]]


def test_a_default_target_that_does_not_hold_is_missed(client):
    row = table_of(client("--nodes 2+1,2+2 --storage hyper-v-replica,storage-replica", MEASURED)).overall(RowId.SITE)

    assert (row.figures.recovery.means, row.status) == (Means.MANUAL, Status.MISSED)


def test_vms_that_stay_off_miss_even_a_default_target(client):
    row = table_of(client("--nodes 3+0,2+2 --storage none,storage-replica")).overall(RowId.SITE)

    assert (row.figures.recovery.time_s, row.status) == (inf, Status.MISSED)


def test_a_default_target_that_holds_is_met_even_if_it_rules_out_a_cheaper_variant(client):
    options = "--nodes 3+3,2+1 --storage active-active,hyper-v-replica"
    mirror, replica = variants_of(client(options, "--distance-km 60 --average-writes 5"))
    assert replica.total.amount < 0.9 * mirror.total.amount

    assert requirements_of(mirror).overall(RowId.SITE).status is Status.MET


def test_a_mirror_that_the_link_cannot_carry_has_no_times_and_is_one_point(client):
    table = table_of(
        client(MIRROR, f"--distance-km 20 --average-writes 200 --max-link-mbit 1000 {TIERS} --tier Gold=1h,0")
    )

    gold, silver, test = (
        next(row for row in table.of(RowId.SITE) if row.tier == name) for name in ("Gold", "Silver", "Test")
    )
    assert (gold.figures.recovery, silver.figures.recovery, table.overall(RowId.SITE).figures.recovery) == (None,) * 3
    assert test.figures.recovery.needs_backup
    assert [[row.id for row in point.rows] for point in table.open_points] == [[RowId.BANDWIDTH]]


def test_replicas_without_bandwidth_keep_their_time_and_lose_their_figure_for_data(client):
    stated = f"--distance-km 20 --average-writes 200 {TIERS} --tier Gold=4h,1h"
    ample = table_of(client(REPLICA, stated)).overall(RowId.SITE)
    short = table_of(client(REPLICA, f"{stated} --max-link-mbit 1000")).overall(RowId.SITE)

    assert (ample.status, short.result) == (Status.MET, ample.result)
    assert short.is_open_point
    about_loss = str(short.detail).removeprefix(f"in {ample.figures.downtime}")
    assert not any(character.isdigit() for character in f"{about_loss} {short.figures.data_loss} {short.action}")


def test_emptying_a_site_has_a_status_only_with_a_stated_time(client):
    project = client(MIRROR, f"{MEASURED} --max-link-mbit 1000")
    # 6 VMs of 32 GiB are 1,650 Gbit, so that 1 Gbit/s needs more than 27 minutes.
    hurried, relaxed = (with_requirements(project, evacuation_s=time_s) for time_s in (1500, 36_000))

    assert [table_of(each).overall(RowId.EVACUATION).status for each in (project, hurried, relaxed)] == [
        None,
        Status.MISSED,
        Status.MET,
    ]
    assert table_of(hurried).overall(RowId.BANDWIDTH).status is Status.MET
    assert not meets_every_target(variants_of(hurried)[0])


def test_a_site_is_emptied_over_the_route_that_live_migration_takes(client):
    fast = changed_all(client(MIRROR, MEASURED).designs[0], "network_links", rate_mbit=10_000)

    assert time_to_empty_site(changed(fast, "network_links", "link-lan", rate_mbit=500)) == time_to_empty_site(fast)


def test_a_link_that_is_too_slow_only_for_assumed_traffic_is_open(client):
    """5 % of 24,000 GiB a day peak at 597 Mbit/s, and need 1,074 with margins. The VMs' own traffic adds 120."""
    project = client(MIRROR, "--distance-km 20")
    table = table_of(project.with_design(with_set_rate(project.designs[0], ("link-lan", "link-lan-b"), 1100)))

    assert table.overall(RowId.BANDWIDTH).status is Status.OPEN


def test_a_distant_mirror_has_no_mark_and_its_latency_has_the_limit_of_the_carrier(client):
    project = client(MIRROR, "--distance-km 400 --average-writes 5 --restart-on-site yes")
    table, limit = table_of(project), variants_of(project)[0].latency_limits.replication

    # Light takes 4 ms there and back. Storage Replica allows 5 ms, but so does the budget for a whole write.
    assert limit.rtt_us < 4000
    assert str(milliseconds_text(limit.rtt_us)) in str(table.overall(RowId.LATENCY).required)
    assert (table.overall(RowId.WRITE_LATENCY).kind, table.open_points) == ("slowed", ())


def test_vms_that_stay_off_do_not_hide_that_the_others_wait_for_an_administrator(client):
    project = client(f"{MIRROR} --witness none --node-memory-mib 180224", MEASURED)  # a site holds 10 VMs of 12
    recovery = table_of(project).overall(RowId.SITE).figures.recovery

    assert (recovery.means, recovery.count) == (Means.OUTAGE, 2)
    assert recovery.others_manual_s > 30 * 60  # the time to decide and to force quorum


def test_compare_lists_no_risk_that_a_row_gives(client):
    (variant,) = variants_of(client(REPLICA, MEASURED))

    assert "site" in {risk.key for risk in variant.risks}
    assert "site" not in {risk.key for risk in further_risks(variant)}


def test_a_restore_over_a_slow_link_has_advice_until_the_first_backup_is_immutable(client):
    stated = "--backup copy=outside --backup immutable-days=14"
    slow = table_of(client("--nodes 3+0 --storage none", stated)).overall(RowId.RANSOMWARE)
    locked = f"{stated} --backup repository-immutable-days=14"
    fast = table_of(client("--nodes 3+0 --storage none", locked)).overall(RowId.RANSOMWARE)

    assert (slow.status, fast.status, fast.action) == (None, None, None)
    assert str(fast.figures.downtime).removeprefix("at least ") in str(slow.action)


def test_a_backup_that_ransomware_can_destroy_is_red_but_no_open_point_once_accepted(client):
    project = client(MIRROR, "--backup days=30")
    waived = project.designs[0].evolve(waivers=(Waiver(rule="BK04", reason="Tapes follow in May."),))

    assert table_of(project).overall(RowId.RANSOMWARE).action == actions.PROTECT_BACKUP
    accepted = table_of(project.with_design(waived)).overall(RowId.RANSOMWARE)
    assert (accepted.status, accepted.is_target, accepted.is_open_point) == (Status.MISSED, False, False)


def test_an_error_is_missed_until_it_is_accepted_with_a_reason(client):
    project = client(f"{MIRROR} --witness secondary", MEASURED)
    design = project.designs[0]
    waiver = Waiver(rule="QU02", reason="The third site opens in May.")
    accepted = table_of(project.with_design(design.evolve(waivers=(waiver,)))).overall("error-QU02")

    assert table_of(project).overall("error-QU02").action == actions.CORRECT_ERROR
    assert (accepted.status, str(accepted.detail)) == (None, waiver.reason)


def test_only_the_cheapest_variant_that_meets_every_target_is_the_least_costly(client):
    variants = variants_of(client("--nodes 1+1,2+2,4+4 --storage active-active", MEASURED))
    assert [variant.total.amount for variant in variants] == sorted(variant.total.amount for variant in variants)

    assert [is_least_costly(variant, variants) for variant in variants] == [False, True, False]  # 1+1 leaves its site
    assert not is_least_costly(variants[1], variants[1:2])


@pytest.mark.every_case
@pytest.mark.parametrize("seed", SEEDS)
def test_the_rows_agree_with_the_checks_that_rank(seed):
    variants = variants_of(mixed_project(seed))
    for variant in variants:
        table = requirements_of(variant)
        of_targets = [row for row in table.rows if row.is_target]

        assert all(table.of(row_id) for row_id in (RowId.SERVER, RowId.SITE, RowId.THEN_SERVER))
        assert len({(row.id, row.tier) for row in table.rows}) == len(table.rows)
        assert all(row.action is not None for row in table.rows if row.is_open_point)
        if variant.meets_targets:
            assert [row.id for row in of_targets if row.status is Status.MISSED] == []
        else:
            assert any(row.is_open_point for row in of_targets)
        assert table.status is Status.MISSED or not variant.errors
