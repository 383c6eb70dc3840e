"""Two clusters with a product other than Hyper-V Replica, in the documents."""

import re

import pytest

from designer.model.replica import ReplicaAuthentication, ReplicaProduct, ReplicaSettings
from designer.report.chapter import Chapter
from designer.report.office.worksheets import worksheets
from designer.report.profile import Profile
from designer.report.sections.hld.storage import storage_section
from tests.support.documents import assemble, texts_of
from tests.support.evidence import evidence_of
from tests.support.plain_texts import plain, text_of
from tests.support.unstretched import replicated

OF_REPLICA = re.compile(
    r"Hyper-V Replica|[Bb]roker|-BRK|Kerberos|[Cc]ertificate|TCP 80|resynchronized|is due|hourly|VMReplication"
)
WAVES = "2 min, plus 100 s for each wave of 10 VMs in start order (assumed)"


def with_acme(**entered):
    settings = ReplicaSettings(product=ReplicaProduct.OTHER, product_name="Acme DR", interval_s=7200, **entered)
    return evidence_of(replicated(2, 2, vms=2, settings=settings))


@pytest.mark.slow
@pytest.mark.parametrize("profile", Profile)
def test_a_document_names_the_product_and_nothing_of_hyper_v_replica(profile):
    evidence = with_acme(history_h=6, authentication=ReplicaAuthentication.CERTIFICATE)
    text = "\n".join(map(plain, texts_of(assemble(evidence, profile, "", (Chapter.RUNBOOK,)))))

    assert "Two clusters with Acme DR" in text
    assert "Left to the vendor" in text
    assert [line for line in text.splitlines() if OF_REPLICA.search(line)] == []


@pytest.mark.every_case
@pytest.mark.parametrize(("entered_ms", "time"), [(None, WAVES), (600_000, "10 min (entered by the architect)")])
def test_the_failover_time_has_its_origin(entered_ms, time):
    text = text_of(storage_section(with_acme(product_failover_ms=entered_ms).chosen.assessment))

    assert f"Failover of all VMs\n{time}" in text
    assert "Interval\n2 h" in text


@pytest.mark.every_case
def test_the_workbook_states_the_product_and_orders_it_once():
    evidence = with_acme()
    vms, bill = worksheets(evidence.project, evidence.chosen, set(Chapter) - {Chapter.SITES, Chapter.MATERIALS})

    assert plain(vms.note) == f"Product: Acme DR. Longest interval: 2 h. Failover of all VMs: {WAVES}."
    assert text_of(bill).count("Acme DR") == 1
