"""The failure tables and the acceptance tests are true of each tier."""

import pytest

from designer.assessment.effects import evaluated
from designer.assessment.failure_lines import failure_lines
from designer.assessment.worst_case import WorstCase
from designer.editing.requirements.table import BACKUP
from designer.model.policy import Targets
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.generate import generate
from designer.report.content import Cell, Table, walk
from designer.report.sections.failures import failure_list, recovery_section
from designer.report.sections.hld.outages import outages_chapter
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.evaluation.matrix import row
from designer.runbook.acceptance.plan import plan_tests
from tests.support.evidence import evidence_of
from tests.support.shipped import gathered, sample_project
from tests.support.tiers import ERP, STANDARD, tiered


def plain(cell):
    return " ".join(str(cell.text if isinstance(cell, Cell) else cell).split())


def rows_by_failure(block):
    """A row without a name continues the failure above it."""
    (table,) = (found for found in walk((block,)) if isinstance(found, Table))
    rows, failure = {}, ""
    for cells in table.rows:
        if isinstance(cells, tuple):
            name, *others = map(plain, cells)
            failure = name or failure
            rows.setdefault(failure, []).append(others)
    return rows


@pytest.mark.slow
def test_a_backup_tier_that_loses_its_only_copy_has_its_own_row_in_every_table():
    """Without a backup policy, its restore has no figures."""
    design = sample_project("stretch-or-replicate").main_design()
    evidence = evidence_of(generate(BACKUP.write(design, {"": None})))
    high = rows_by_failure(outages_chapter(evidence))["a site or its storage"]
    low = rows_by_failure(recovery_section(evidence.chosen))["Array P"]
    sheet = rows_by_failure(failure_list(evidence.chosen))["Array P"]

    assert high[-1][1:] == [
        "The worst case is the loss of the primary site. 40 VMs stay off as planned. Recovery is from backup.",
        "until restored",
        "since the last backup",
    ]
    assert low[-1][1:] == ["until restored", "since the last backup", "Restore from backup"]
    assert sheet[-1][1:4] == ["until restored", "", "since the last backup"]
    assert min(len(high), len(low), len(sheet)) > 1


@pytest.mark.slow
def test_with_a_policy_every_table_gives_that_tier_the_same_restore():
    """The sample waits 72 h for hardware, and its backups are daily."""
    evidence = gathered("stretch-or-replicate")
    *_, outage, loss = rows_by_failure(outages_chapter(evidence))["a site or its storage"][-1]

    assert int(outage.removesuffix(" h")) > 72
    assert int(loss.removesuffix(" h")) >= 24
    assert rows_by_failure(recovery_section(evidence.chosen))["Primary site"][-1][1:3] == [outage, loss]
    assert rows_by_failure(failure_list(evidence.chosen))["Primary site"][-1][1:4] == [outage, "", loss]


def test_a_backup_tier_keeps_its_data_if_only_its_servers_fail():
    design = sample_project("stretch-or-replicate").design("three-plus-three")
    events = ("nodes:site-p", "site:site-p", "site:site-s")
    effects = (evaluated(design, parse_target(event, design)) for event in events)
    recoveries = [failure_lines(design, WorstCase((effect,)))[-1].recovery for effect in effects]

    assert [recovery.needs_backup for recovery in recoveries] == [False, True, False]


@pytest.mark.parametrize("has_tiers", [True, False])
def test_a_synchronous_mirror_may_lose_no_write_whatever_the_rpo(has_tiers):
    design = build(Blueprint(2, 2, WitnessPlace.THIRD, vms=4))
    design = design.evolve(cluster=design.cluster.evolve(targets=Targets(data_loss_s=900)))
    if has_tiers:
        design = tiered(design, (ERP, slice(2)), (STANDARD, slice(2, 4)))
    limit = plain(plan_tests(design, [row(design, "site:site-p")], None)[-1].limit)

    assert limit.count("No write is lost.") == (2 if has_tiers else 1)
    assert "At most" not in limit


@pytest.mark.slow
def test_a_site_and_then_a_node_counts_the_same_vms_in_compare_and_in_the_table():
    """The table has a row for each tier. Compare adds up those that must survive, and names the others apart."""
    for variant in gathered("stretch-or-replicate").designs:
        effect = variant.assessment.site_then_node
        if effect is None:
            continue
        off = {name: len(own.left_off) + len(own.left_out) for name, own in effect.by_tier}

        assert effect.protected_off_count == off["ERP"] + off["Standard"]
        assert effect.backup_off_count == off["Test"]


def test_vms_that_rely_on_backup_and_find_no_room_are_not_counted_as_protected():
    design = sample_project("stretch-or-replicate").design("three-plus-three")
    effect = evaluated(design, parse_target("site:site-s>node:p1>node:p2", design))
    tests_off = [vm_id for vm_id in effect.left_off if design.vm(vm_id).tier == "Test"]

    assert tests_off
    assert effect.protected_off_count == len(effect.left_off) - len(tests_off)
