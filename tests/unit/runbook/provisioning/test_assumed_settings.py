"""Build sets what the results assume and Windows does not do by default. The values are those of S570 to S576."""

import pytest

from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.design import Design
from designer.model.era import Era
from designer.model.workload import StartPriority
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.report.sections.inventory.infrastructure import operating_settings
from designer.runbook.by_architecture.choice import procedures_of
from designer.runbook.dialect import dialect_of
from designer.runbook.two_clusters.setup import replication_procedure
from tests.support import replica
from tests.support.designs import changed, changed_all
from tests.support.findings import found
from tests.support.unstretched import replicated, single_site


def build_text(design: Design) -> str:
    lines = []
    for step in next(procedures_of(design, dialect_of(design)).building()).steps:
        lines += map(str, (step.title, *step.points, *step.notes))
        lines += (command.text for command in step.commands)
    return "\n".join(lines)


def stretched(era: Era = Era.W2025) -> Design:
    return build(Blueprint(1, 1, era=era, vms=1))


def in_compatibility_mode(design: Design, guest: str) -> Design:
    design = changed_all(design, "nodes", processor_compatibility=True)
    return changed(design, "vms", "vm-01", name="app", guest_os=guest)


def warns_of_hidden_instructions(design: Design) -> bool:
    return any("POPCNT" in str(finding.message) for finding in found(design, "CL42"))


@pytest.mark.parametrize(
    ("make", "is_dynamic"),
    [
        (stretched, True),
        (lambda: stretched(Era.W2022), False),
        (lambda: changed(stretched(), "nodes", "s1", os=Era.W2022), False),
        (lambda: replicated(2, 1, vms=1), True),
        (lambda: changed(replicated(2, 1, vms=1), "nodes", "s1", os=Era.W2019), False),
        (lambda: replicated(1, 1, vms=1), False),
    ],
    ids=["2025", "2022", "mixed", "two clusters", "configuration version 9", "no cluster"],
)
def test_a_server_2025_guest_gets_the_dynamic_mode_or_a_warning(make, is_dynamic):
    design = in_compatibility_mode(make(), "Windows Server 2025")
    text = build_text(design)

    assert ("-CompatibilityForMigrationMode CommonClusterFeatureSet" in text) is is_dynamic
    assert ("POPCNT" in text) is not is_dynamic
    assert warns_of_hidden_instructions(design) is not is_dynamic


@pytest.mark.parametrize(
    ("guest", "warns"),
    [("Red Hat Enterprise Linux 9 (64-bit)", True), ("Rocky 9.4", True), ("CentOS 7.9", False), ("Win2022", False)],
)
def test_which_guests_need_more_than_the_minimum_feature_set(guest, warns):
    assert warns_of_hidden_instructions(in_compatibility_mode(stretched(Era.W2022), guest)) is warns


@pytest.mark.parametrize(
    ("era", "guest", "expected"),
    [
        (Era.W2016, "Ubuntu 22.04", {"static MAC", "-SecureBootTemplate"}),
        (Era.W2012R2, "Ubuntu 22.04", {"static MAC", "-EnableSecureBoot Off"}),
        (Era.W2008R2, "Ubuntu 22.04", {"static MAC"}),
        (Era.W2025, "FreeBSD 13", {"static MAC", "-EnableSecureBoot Off"}),
        (Era.W2025, "CentOS 5.11", {"static MAC"}),
        (Era.W2025, "Appliance", {"static MAC", "VM-01 is not recognised"}),
        (Era.W2025, "Windows Server 2022", set()),
    ],
)
def test_guests_other_than_windows(era, guest, expected):
    text = build_text(changed_all(stretched(era), "vms", guest_os=guest))
    phrases = ("static MAC", "-SecureBootTemplate", "-EnableSecureBoot Off", "VM-01 is not recognised")

    assert {phrase for phrase in phrases if phrase in text} == expected


def test_only_a_site_aware_cluster_has_preferred_sites():
    assert "(Get-ClusterGroup -Name $_).PreferredSite = 'Primary site'" in build_text(stretched(Era.W2016))
    for design in (stretched(Era.W2012R2), single_site(), replicated(), replica.replicated(product="s2d-campus")):
        assert "PreferredSite" not in build_text(design)


@pytest.mark.parametrize("make", [single_site, replicated])
def test_load_balancing_is_off_within_one_site_too_and_the_documents_say_so(make):
    design = make()

    assert "AutoBalancerMode = 0" in build_text(design)
    assert "AutoBalancerMode" in [setting.name for setting in operating_settings(design)]


@pytest.mark.parametrize("era", [Era.W2022, Era.W2025])
def test_the_notes_on_a_cloud_witness_and_credential_guard(era):
    text = build_text(build(Blueprint(1, 1, era=era, vms=1, witness=WitnessPlace.CLOUD)))

    assert all(phrase in text for phrase in ("general-purpose", "winhttp", "secondary key"))
    assert ("Credential Guard" in text) is (era is Era.W2025)


def test_auto_start_is_cleared_by_hand_on_2008_r2():
    design = changed_all(stretched(Era.W2008R2SP1), "vms", priority=StartPriority.NONE)

    assert "clear Auto start in the properties of VM-01" in build_text(design)


def test_an_old_standby_does_not_cost_the_primary_its_settings():
    design = changed_all(replicated(2, 1, vms=1), "nodes", os=Era.W2016)

    assert "ResiliencyDefaultPeriod" in build_text(changed(design, "nodes", "s1", os=Era.W2012R2))


@pytest.mark.parametrize(("standby_nodes", "is_cluster"), [(2, True), (1, False)])
def test_a_replicas_role_gets_the_priority_and_anti_affinity_of_its_vm(standby_nodes, is_cluster):
    design = changed_all(replicated(2, standby_nodes, vms=1), "vms", priority=StartPriority.HIGH)
    design = changed_all(design, "groups", anti_affinity=("web",))
    steps = replication_procedure(clusters_of(design), dialect_of(design)).steps
    text = "".join(command.text for step in steps for command in step.commands)

    for setting in ("Priority = 3000", "AntiAffinityClassNames"):
        assert (f"(Get-ClusterGroup -Cluster 'HVSTANDBY' -Name 'VM-01').{setting}" in text) is is_cluster
