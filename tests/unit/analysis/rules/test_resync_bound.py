"""A resync never takes longer than a full copy under the same load; writes that overload a link raise a finding."""

from random import Random

import pytest

from designer.analysis.figures.replication_link import link_loads
from designer.analysis.finding import Severity
from designer.analysis.rules.links import RULES
from designer.engine.kernel.timeline import Timeline
from designer.model.array import PairState
from designer.model.design import Design
from designer.resilience.failover.resync import full_copies
from designer.runbook.timing.resync_time import resync_time
from tests.support.scripts import fails, ran, repairs, with_share
from tests.support.write_loads import with_vms

US = 1_000_000
HOUR = 3600 * US
ST16 = next(rule for rule in RULES if rule.id == "ST16")


def cluster(vms: int, **lun: object) -> Design:
    """A 100 GiB LUN for each VM, 2 MiB/s assumed for each, and a link of 4,000 Mbit/s: 476.84 MiB/s."""
    design = with_vms(with_share(3, 3, vms=vms), disk_gib=3375)  # 5 % a day are 2 MiB/s
    return design.evolve(luns=tuple(pair.evolve(**lun) for pair in design.luns))


def lun_ids(design: Design) -> list[str]:
    return [lun.id for lun in design.luns]


def drawn(random: Random) -> Design:
    design = with_share(1, 1, vms=random.randint(1, 4))
    luns = []
    for lun in design.luns:
        size = {"size_gib": random.randint(1, 500)}
        rate = {random.choice(["write_mib_s", "peak_write_mib_s"]): random.choice([None, random.uniform(1, 80)])}
        luns.append(lun.evolve(r1=lun.r1.evolve(**size), r2=lun.r2.evolve(**size), **rate))
    link = design.replication_links[0].evolve(rate_mbit=random.choice([100, 622, 1000, 4000]))
    return design.evolve(luns=tuple(luns), replication_links=(link,))


def synchronized_us(timeline: Timeline) -> int:
    return max(step.time_us for step in timeline.steps if step.after == PairState.SYNCHRONIZED.value)


@pytest.mark.parametrize("seed", range(30))
def test_a_resync_never_takes_longer_than_a_full_copy(seed):
    random = Random(seed)
    design, outage_s = drawn(random), random.choice([60, 3600, 8 * 3600, 30 * 86_400])
    link = "link:link-replication"
    resumed = (repairs(f"pair:{lun_id}", outage_s) for lun_id in lun_ids(design))
    copying = design.evolve(luns=tuple(lun.evolve(state=PairState.SYNC_IN_PROGRESS) for lun in design.luns))

    resync_us = synchronized_us(ran(design, None, fails(link), repairs(link, outage_s), *resumed)) - outage_s * US

    (copy,), (load,) = full_copies(design, lun_ids(design)), link_loads(design)
    rounding = 1.001  # shares are whole KiB/s
    assert 0 < resync_us <= rounding * min(copy.loaded_us, synchronized_us(ran(copying)))
    assert (load.resync_s is None) == (load.full_copy_s is None)
    assert (load.resync_s or 0) <= rounding * (load.full_copy_s or 0)


def test_a_full_copy_is_the_volume_over_what_writes_leave():
    """204,800 MiB over 476.84 MiB/s, and over 476.84 − 2 × 100."""
    design = cluster(2, write_mib_s=100.0)

    (copy,), (load,) = full_copies(design, lun_ids(design)), link_loads(design)

    assert (copy.idle_us / US, copy.loaded_us / US) == pytest.approx((429.5, 739.8), abs=0.1)
    assert (load.idle_copy_s, load.full_copy_s) == pytest.approx((429.5, 739.8), abs=0.1)
    assert resync_time(design, lun_ids(design), 500 * US).time_us == 500 * US


def test_a_peak_alone_is_the_write_rate_of_simulations_as_of_the_analysis():
    design = cluster(2, peak_write_mib_s=100.0)

    (copy,) = full_copies(design, lun_ids(design))

    assert (copy.writes_kib_s, copy.is_assumed) == (200 * 1024, False)


def test_the_runbook_predicts_no_time_where_writes_saturate_the_link():
    """24,000 GiB at 476.84 MiB/s take 14.3 h."""
    design = cluster(240)

    expected = resync_time(design, lun_ids(design), 72 * HOUR)

    assert expected.time_us is None
    assert "a full copy: 14\u00a0h. The write rate is assumed" in str(expected.notes[0])


def test_assumed_writes_above_the_bandwidth_are_a_warning_that_says_so():
    """32 × 2 MiB/s × 5 are 2,684.4 Mbit/s; × 1.2 ÷ 0.8 = 4,026.5. 31 VMs fit."""
    (finding,) = ST16.findings(cluster(32))

    assert finding.severity is Severity.WARNING
    assert "require 4,027\u00a0Mbit/s" in str(finding.message)
    assert "is an assumption: 5\u00a0% of the disks a day" in str(finding.message)
    assert not list(ST16.findings(cluster(31)))
    assert [finding.severity for finding in ST16.findings(cluster(240))] == [Severity.WARNING]


def test_entered_writes_above_the_bandwidth_are_an_error():
    assert [finding.severity for finding in ST16.findings(cluster(120, write_mib_s=10.0))] == [Severity.ERROR]


def test_entered_and_assumed_writes_add_up():
    """100 MiB/s entered and 73 × 2 assumed: neither exceeds the 244.5 MiB/s that the link carries with margins."""
    design = cluster(74)
    mixed = design.evolve(luns=(design.luns[0].evolve(write_mib_s=100.0), *design.luns[1:]))

    assert [finding.severity for finding in ST16.findings(mixed)] == [Severity.WARNING]
