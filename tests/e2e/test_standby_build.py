"""The standby is built with its own names, networks and volumes, never with the primary's."""

import re

import pytest

from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.persistence.codec import decode
from tests.support.commands import in_process


def project_and_runbook(tmp_path, *options, by_arrays=False):
    path, out = tmp_path / "design.geocluster", tmp_path / "runbook.md"
    in_process("new", path, "--vms", "3", "--network", "converged", "--storage", "other-replication", *options)
    if by_arrays:
        path.write_text(path.read_text("utf-8").replace('"by_arrays": false', '"by_arrays": true'), "utf-8")
    in_process("runbook", path, "-o", out)
    return decode(path.read_bytes(), path.name).designs[0], out.read_text("utf-8")


def standby_steps(runbook):
    return re.search(r"### 2\.1 .*### 3\.1 ", runbook, re.DOTALL)[0]


@pytest.mark.every_case
def test_the_copies_of_arrays_equal_their_sources_and_are_mounted_only_at_a_failover(tmp_path):
    design, runbook = project_and_runbook(tmp_path, "--nodes", "2+2", by_arrays=True)

    assert [lun.r1.size_gib for lun in clusters_of(design).standby.luns] == [500] * 3
    assert "CSV-01" not in standby_steps(runbook)
    assert "Promote the copies, and mount them on HVSTANDBY" in runbook


@pytest.mark.every_case
def test_the_standbys_fabrics_have_its_own_letter(tmp_path):
    _, runbook = project_and_runbook(tmp_path, "--nodes", "2+2")

    assert set(re.findall(r"FC \w-\w", standby_steps(runbook))) == {"FC S-A", "FC S-B"}


@pytest.mark.every_case
def test_a_single_host_gets_nothing_of_the_pools_cluster(tmp_path):
    _, runbook = project_and_runbook(tmp_path, "--nodes", "3+1", "--site-storage", "s2d")
    words = r"PFC|Live Migration: VLAN|Cluster: VLAN"

    assert len(set(re.findall(words, runbook))) == 3
    assert not re.findall(words, standby_steps(runbook))
