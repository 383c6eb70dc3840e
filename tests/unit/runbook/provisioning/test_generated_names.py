"""Generated names differ from each other and from typed ones, after shortening and whatever their case."""

import re

import pytest

from designer.analysis.run import analyse
from designer.base.texts import ENGLISH
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.defaults.names import unique_names
from designer.model.replica import ReplicaSettings
from designer.runbook.dialect import Dialect
from designer.runbook.products.storage import mirrors_of, reverse_replica
from designer.runbook.provisioning.disks import format_step
from designer.runbook.provisioning.single_host import host_path
from designer.runbook.writers.document import runbook
from tests.support import replica
from tests.support.designs import changed
from tests.support.unstretched import replicated


def named(primary, standby):
    design = replicated(2, 2, vms=2, settings=ReplicaSettings(standby_name=standby))
    return design.evolve(cluster=design.cluster.evolve(name=primary))


def with_luns(design, *names):
    for lun, name in zip(design.luns, names, strict=False):
        design = changed(design, "luns", lun.id, name=name)
    return design


@pytest.mark.parametrize(
    ("stems", "taken", "expected"),
    [
        (["abcde-1", "ABCDE-2"], [], ["abcde", "ABC 2"]),
        (["abcdef", "abcde"], [], ["abc 2", "abcde"]),
        (["a", "a", "A 2"], [], ["a", "a 3", "A 2"]),
        (["abcde"], ["ABCDEFG", "abc 2"], ["abc 3"]),
    ],
)
def test_names_are_numbered_within_their_length(stems, taken, expected):
    assert unique_names(stems, taken, longest=5) == expected


@pytest.mark.every_case
def test_each_cluster_has_its_own_broker_and_accepts_the_other():
    text = runbook(named("HV-CLUSTER-PRG", "hv-cluster-BRN"), "md", ENGLISH).decode()

    assert re.findall(r"\$Broker = '(.+)'", text) == ["HV-CLUSTER--BRK", "hv-cluster2-BRK"]
    assert re.findall(r"\$Allowed = \('(.+)\.'", text) == ["hv-cluster2-BRK", "HV-CLUSTER--BRK"]


@pytest.mark.parametrize(("kind", "key"), [("nodes", "s1"), ("vms", "vm-01")])
def test_a_broker_avoids_a_typed_name(kind, key):
    clusters = clusters_of(changed(named("HV.example.com", "DR"), kind, key, name="hv-brk.example.com"))

    assert clusters.broker_name(clusters.primary) == "HV2-BRK"


@pytest.mark.parametrize(("standby", "count"), [("hyperv-cluster-brn", 1), ("p1", 1), ("DR", 0)])
def test_typed_cluster_names_that_clash_are_an_error(standby, count):
    assert [finding.rule for finding in analyse(named("HYPERV-CLUSTER-PRG", standby))].count("CL31") == count


def test_long_lun_names_get_labels_of_their_own():
    design, label = with_luns(replica.replicated(volumes=2), "x" * 32 + "-1", "x" * 32 + "-2"), "x" * 30 + "~2"
    (step,) = format_step(design, Dialect.W2016)

    assert label in ENGLISH.render(step.points[0])
    assert label in host_path(design, design.luns[1])


def test_a_destination_group_avoids_a_typed_name():
    design = with_luns(replica.replicated(volumes=2), "Data", "DATA copy")
    (mirror,) = mirrors_of(design, [design.luns[0].id])

    assert "-SourceRGName 'Data copy 2'" in reverse_replica(mirror, "C")
