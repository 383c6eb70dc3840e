"""Restore works on nodes that have been reinstalled: they lack the domain and the guardian certificates."""

import pytest

from designer.model.era import Era
from designer.runbook.by_architecture.choice import procedures_of
from designer.runbook.dialect import dialect_of
from designer.runbook.procedures.restoring import restore_procedure
from tests.support.designs import changed, changed_all
from tests.support.runbook_designs import on_s2d, stretched
from tests.support.unstretched import replicated, single_site
from tests.unit.report.sections.hld.test_backup import backed_up, plain

STORE = "Shielded VM Local Certificates"


def test_the_domain_precedes_the_rebuild_and_the_certificates_precede_the_vms():
    (restore,) = restore_procedure(backed_up(changed(stretched(2, 2), "vms", "vm-01", name="DC01")))
    directory = restore.steps[1]

    assert [str(step.title) for step in restore.steps[1:5]] == [
        "Restore a domain controller if none survives",
        "Rebuild the volumes",
        "Import the guardian certificates",
        "Restore and start the VMs",
    ]
    assert "DC01" in plain(*directory.notes)
    for point, words in zip(directory.points, ("unclustered", STORE, "Restore one domain controller"), strict=True):
        assert words in str(point)


@pytest.mark.parametrize(
    ("make", "is_protected"),
    [
        (lambda: stretched(1, 1), True),
        (lambda: changed_all(stretched(1, 1), "vms", generation=1), False),
        (lambda: stretched(1, 1, "mirrorview-ce", Era.W2012R2), False),
        (lambda: on_s2d(2, 0), False),
        (lambda: changed_all(single_site(1, vms=2), "vms", guest_os="Windows 11"), True),
        (lambda: changed_all(replicated(2, 2, vms=2), "vms", guest_os="Windows 11"), True),
    ],
)
def test_certificates_are_saved_and_imported_where_build_adds_a_key_protector(make, is_protected):
    design = backed_up(make())
    build = next(procedures_of(design, dialect_of(design)).building())
    (restore,) = restore_procedure(design)

    commands = " ".join(command.text for step in build.steps for command in step.commands)
    assert ("-NewLocalKeyProtector" in commands) is is_protected
    assert (STORE in plain(*build.steps[-1].points)) is is_protected
    assert any(STORE in plain(*step.points) for step in restore.steps) is is_protected
