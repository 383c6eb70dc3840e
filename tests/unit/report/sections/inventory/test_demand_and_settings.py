"""The document states what the design needs, and which of Windows' defaults it changes."""

import re
from functools import cache

import pytest

from designer.model.design import Design
from designer.report.content import Block, texts_in
from designer.report.evidence import AnalysedDesign
from designer.report.sections.hld.architecture import architecture_section
from designer.report.sections.hld.operations import backup_section
from designer.report.sections.inventory.infrastructure import settings_section
from designer.report.sections.inventory.storage import storage_section
from tests.support.designs import changed_all, sound, with_settings
from tests.support.evidence import evidence_of
from tests.support.replica import replicated
from tests.support.runbook_texts import all_steps, commands


@cache
def studied(design: Design) -> AnalysedDesign:
    return evidence_of(design).chosen


def text_of(block: Block | None) -> str:
    assert block is not None
    return " | ".join(map(str, texts_in((block,)))).replace("\u00a0", " ")


@pytest.mark.every_case
def test_the_high_level_design_gives_the_default_beside_a_changed_setting():
    design = with_settings(replicated(), "resiliency", period_s=10)

    assert "ResiliencyDefaultPeriod | 10 s | 240 s" in text_of(settings_section(studied(design), briefly=True))


@pytest.mark.every_case
def test_the_settings_are_those_of_the_product_and_the_version():
    today, classic = (text_of(settings_section(studied(design))) for design in (replicated(), sound()))

    for setting in ("Preferred site", "Cross-site heartbeat"):
        assert setting in today
        assert setting not in classic
    assert "Delay failback" in classic
    assert "Delay failback" not in today


@pytest.mark.every_case
def test_paths_on_one_route_are_not_called_independent():
    design = changed_all(sound(), "replication_links", paths=2, route="North duct")

    assert "2 paths on one route" in text_of(storage_section(studied(design)))


@pytest.mark.every_case
def test_log_volumes_are_neither_unreplicated_data_nor_backed_up():
    design = replicated()
    (data,) = (lun for lun in design.luns if lun.csv)

    assert "not replicated" not in text_of(architecture_section(studied(design)))
    assert f"capacity of {data.r1.size_gib:,} GiB" in text_of(backup_section(design))


@pytest.mark.every_case
def test_the_table_has_every_cluster_property_that_build_changes():
    """Microsoft's defaults; the heartbeat and migration values are those of a new design."""
    defaults = {"ResiliencyLevel": 2, "QuarantineThreshold": 3, "QuarantineDuration": 7200, "AutoBalancerMode": 2}
    defaults |= {"ResiliencyDefaultPeriod": 240, "HostRecordTTL": 1200, "RegisterAllProvidersIP": 0}
    design = with_settings(replicated(), "access_point", host_record_ttl_s=300, register_all_addresses=True)
    script = commands(*all_steps(design))
    written = dict(re.findall(r"(\w+) (?:=|-Value) (\d+)", script))
    changed = {name for name, default in defaults.items() if int(written[name]) != default}
    table = text_of(settings_section(studied(design), briefly=True))

    assert {name for name in defaults if name in table} == changed >= {"AutoBalancerMode", "HostRecordTTL"}
