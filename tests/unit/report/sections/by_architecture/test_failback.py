"""What the high-level design says of a failback is what the runbook's procedure does."""

import pytest

from designer.assessment.assess import Assessment
from designer.model.array import ReplicationMode
from designer.model.era import Era
from designer.model.storage.catalogue import OFFERED
from designer.report.sections.by_architecture.lookup import writer_of
from designer.runbook.by_architecture.choice import procedures_of
from designer.runbook.dialect import dialect_of
from tests.support.designs import changed_all
from tests.support.storage_designs import on_storage
from tests.support.unstretched import replicated, single_site


def printed(design):
    return str(writer_of(design).failback_after_loss(Assessment(design)))


def steps(design, word):
    procedures = procedures_of(design, dialect_of(design)).operating()
    return " ".join(str(step.title) for procedure in procedures if procedure.word == word for step in procedure.steps)


@pytest.mark.slow
@pytest.mark.parametrize("product", OFFERED, ids=lambda product: product.id)
def test_each_product_fails_back_as_in_the_runbook(product):
    design = on_storage(product.id, era=product.usual_era, vms=1)
    text = printed(design)
    done = steps(design, "Return")

    assert ("an administrator resumes" in text) == ("Resume replication" in done or "Recover" in done)
    assert ("return by live migration" in text) == ("Take the VMs offline" not in done)


@pytest.mark.every_case
def test_storage_that_is_reversed_manually_needs_downtime():
    design = changed_all(on_storage("storage-replica", era=Era.W2016, vms=1), "luns", mode=ReplicationMode.ASYNC)

    assert "In an agreed downtime" in printed(design)
    assert "Take the VMs offline" in steps(design, "Return")


def test_two_clusters_reverse_their_replication_and_one_site_has_no_failback():
    assert "overwrites the old VMs" in printed(replicated(vms=2))
    assert "overwrite the old VMs" in steps(replicated(vms=2), "Protect")
    assert "no failback" in printed(single_site(vms=2))
