"""The runbook of Storage Spaces Direct as a site's storage. The commands are those of S103 and S110."""

import re

import pytest

from designer.base.texts import ENGLISH
from designer.model.site import SiteRole
from designer.runbook.assemble import assemble
from tests.support.runbook_designs import on_s2d
from tests.unit.runbook.by_architecture.test_unstretched import commands_of, text_of


@pytest.mark.parametrize(
    ("nodes", "copies", "layout"),
    [(2, 2, "-PhysicalDiskRedundancy 1\n"), (3, 3, "-PhysicalDiskRedundancy 2\n"), (2, 4, "-StorageTierSizes")],
)
def test_volumes_are_created_as_mirrored_csvs(nodes, copies, layout):
    build = commands_of(on_s2d(nodes, 0, copies=copies))["Build"]

    assert build.index("-Include $PoolTests") < build.index("Enable-ClusterStorageSpacesDirect") < build.index(layout)
    assert ("New-StorageTier" in build) is (copies == 4)
    assert not re.findall("Add-ClusterSharedVolume|FaultDomain|Format-Volume", build)


@pytest.mark.every_case
def test_a_pool_without_volumes_is_built():
    assert "Enable-ClusterStorageSpacesDirect" in commands_of(on_s2d(2, 2, vms=0))["BuildStandby"]


@pytest.mark.slow
@pytest.mark.parametrize("shape", [(2, 0), (2, 1), (1, 2)])
def test_nothing_speaks_of_other_storage(shape):
    text = text_of(on_s2d(*shape)).replace("[array]", "")

    assert not re.findall(r"(?i).*\b(?:arrays?|LUNs?|SAN|racks?|campus|Storage Replica|MPIO)\b.*", text)
    assert ("Data drives" in text) is (1 in shape)


@pytest.mark.every_case
@pytest.mark.parametrize(("role", "word"), [(SiteRole.PRIMARY, "Build"), (SiteRole.SECONDARY, "BuildStandby")])
def test_only_the_site_with_a_pool_builds_one(role, word):
    commands = commands_of(on_s2d(2, 2, roles=(role,)))

    assert [key for key, text in commands.items() if "New-Volume" in text] == [word]
    assert re.findall(r"Get-StorageJob|Suspend|Resume", commands["Maintain"]) == [
        *("Get-StorageJob", "Suspend", "Resume", "Get-StorageJob")
    ]


@pytest.mark.every_case
def test_a_drive_of_each_pool_is_pulled():
    assert sum("Pull one" in ENGLISH.render(test.title) for test in assemble(on_s2d(2, 2)).trials) == 2
