"""The runbook of two clusters with another replication product."""

import re

import pytest

from designer.base.texts import ENGLISH
from designer.runbook.assemble import assemble
from tests.support.designs import changed
from tests.support.runbook_designs import with_product
from tests.unit.runbook.by_architecture.test_unstretched import text_of

REPLICA = r"(?i).*(?:Hyper-V Replica|broker|-BRK|Kerberos|VMReplication|VMFailover|VMNames|resynchroni|hourly|S27\d).*"


@pytest.mark.slow
@pytest.mark.parametrize("shape", [(2, 2), (2, 1), (1, 1)])
def test_nothing_speaks_of_hyper_v_replica(shape):
    assert not re.findall(REPLICA, text_of(with_product(*shape, history_h=48)))


@pytest.mark.every_case
def test_the_product_acts_in_manual_steps():
    procedures = {it.word: it.steps for it in assemble(with_product()).procedures}

    for word in ("BuildReplication", "Health", "Test", "Move", "Loss", "Partial", "Protect", "Return", "Cut"):
        assert all(step.is_done and not step.commands and not step.checks for step in procedures[word])
        assert "Copier" in {ENGLISH.render(place) for step in procedures[word] for place in step.places}


@pytest.mark.every_case
def test_each_schedule_names_its_vms():
    text = text_of(changed(with_product(interval_s=7200), "vms", "vm-02", replica_interval_s=10, replica_history_h=6))

    assert "VM-01: Changes are sent at least every 2 h. Only the latest" in text
    assert "VM-02: Changes are sent at least every 10 s. Recovery points are kept for 6 h." in text


@pytest.mark.every_case
def test_a_subnet_that_moves_rules_out_a_partial_failover():
    text = text_of(with_product(changes_addresses=False))

    assert "Partial failover" not in text
    assert text.count("Move the VMs' subnet to") == 3  # planned, unplanned and back
