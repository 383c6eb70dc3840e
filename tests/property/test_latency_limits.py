"""A design whose links have all the latency that the carrier is allowed still passes."""

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from designer.analysis.run import analyse
from designer.assessment.assess import Assessment
from designer.assessment.latency_limits import latency_limits
from designer.editing.commands.properties import with_setting
from designer.engine.typical_migration import simulate_migration
from designer.model.array import ReplicationMode
from designer.model.link import SanProtocol
from designer.model.storage.catalogue import OFFERED, STORAGE_REPLICA
from designer.model.switch import NetworkLayout
from designer.planning.network.san import iscsi_misfit
from designer.report.sections.latency import stretched_latency
from tests.support.routes import between_sites


def at_its_limits(design, extra_us=0):
    limits = latency_limits(design)
    lan_us = limits.lan.rtt_us + extra_us
    replication_us = (limits.replication or limits.lan).rtt_us + extra_us
    return design.evolve(
        network_links=tuple(link.evolve(rtt_us=lan_us) for link in design.network_links),
        replication_links=tuple(link.evolve(rtt_us=replication_us) for link in design.replication_links),
    )


def faults(design):
    findings = {(finding.rule, finding.severity) for finding in analyse(design)}
    return findings | {check.id for check in Assessment(design).missed_targets}


@pytest.mark.slow
@given(
    product=st.sampled_from(OFFERED),
    layout=st.sampled_from((None, *NetworkLayout)),
    san=st.sampled_from(SanProtocol),
    km=st.sampled_from((0, 2, 20, 80)),
    demand=st.sampled_from(("none", "write", "blackout", "busy", "asynchronous")),
)
@example(product=STORAGE_REPLICA, layout=NetworkLayout.CONVERGED, san=SanProtocol.FC, km=300, demand="asynchronous")
@example(product=OFFERED[0], layout=None, san=SanProtocol.FC, km=20, demand="busy")
def test_a_design_at_its_printed_limits_passes(*, product, layout, san, km, demand):
    san = SanProtocol.FC if iscsi_misfit(product) else san
    design = between_sites(product.id, network=layout, san=san, distance_km=km)
    if demand == "write":
        design = with_setting(design, "targets.write_ms", 3)
    elif demand == "blackout":
        design = with_setting(design, "targets.blackout_ms", 900)
    elif demand == "busy":
        design = design.evolve(vms=tuple(vm.evolve(dirty_mib_s=700) for vm in design.vms))
    elif demand == "asynchronous" and product is STORAGE_REPLICA:
        luns = (lun.evolve(mode=ReplicationMode.ASYNC) if lun.r2 else lun for lun in design.luns)
        design = design.evolve(luns=tuple(luns))

    slowest = at_its_limits(design)

    assert {limit.text for limit in latency_limits(design).distinct} <= set(stretched_latency(design))
    assert faults(slowest) <= faults(design)
    assert simulate_migration(slowest)[0].blackout_us <= 1.5 * simulate_migration(design)[0].blackout_us


# 5 ms, less 0.6 ms in the arrays or 1 ms on the nodes, less the transmission, in whole tenths.
@pytest.mark.every_case
@pytest.mark.parametrize(("product", "most_us"), [("activecluster", 4300), ("s2d-stretch", 3900), ("s2d-campus", 1000)])
def test_a_tenth_of_a_millisecond_more_fails(product, most_us):
    design = between_sites(product)

    assert {limit.rtt_us for limit in latency_limits(design).distinct} == {most_us}
    assert faults(at_its_limits(design, 100)) > faults(design)
