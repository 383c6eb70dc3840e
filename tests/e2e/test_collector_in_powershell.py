"""The collector where it cannot do all of its work, run in PowerShell against mock cmdlets."""

import json

import pytest

from designer.model.era import Era
from designer.planning.blueprint import Blueprint, build
from tests.support.mock_cluster import POWERSHELL, perform

pytestmark = [pytest.mark.slow, pytest.mark.skipif(POWERSHELL is None, reason="PowerShell is not installed")]


def test_the_collector_refuses_powershell_7_and_does_without_winrm(tmp_path):
    design = build(Blueprint(1, 1, era=Era.W2025, vms=1))
    acts = {
        "build": {"Run": "Build"},
        "refused": {"AsUser": True},
        "close": {"Type": "$mock.Lab.IsWinRmClosed = $true"},
        "collected": {"Warnings": "SilentlyContinue"},
    }

    results = perform(design, acts, tmp_path)

    assert "Run this script in Windows PowerShell" in results["refused"].error
    assert not (tmp_path / "refused.json").exists()
    hosts = json.loads((tmp_path / "collected.json").read_text("utf-8-sig"))["Hosts"]
    assert [(host["Name"], host["Sockets"]) for host in hosts] == [("P1", None), ("S1", None)]
    assert all(host["MemoryCapacity"] > 2**30 for host in hosts)
