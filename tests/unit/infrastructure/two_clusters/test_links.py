"""Hyper-V Replica on backup and degraded links. Ten VMs write 46.3 Mbit/s, and 138.8 at the peak."""

from itertools import islice

import pytest

from designer.base.texts import ENGLISH
from designer.engine.kernel.step_kind import StepKind
from designer.engine.run import run
from designer.engine.serialize import run_json
from designer.engine.status.ending import ending_of
from designer.infrastructure.storage.failover_table import DataLoss
from designer.model.link import NetworkRole, PortUse
from designer.model.replica import ReplicaAuthentication
from designer.resilience.evaluation.matrix import row
from designer.resilience.failover.replica_failover import load_after
from tests.support.designs import changed, changed_all
from tests.support.findings import found
from tests.support.log_queue import log_queue
from tests.support.replica_findings import firewalled, free_space, ten_terabytes, with_second_link
from tests.support.unstretched import PLANNED, script

MEAN = 9310 * 2**30 * 8 / 1e6 * 0.05 / 86_400
WAN = "link:link-lan"


def backed_up(rate_mbit, **fields):
    return with_second_link(ten_terabytes(300), rate_mbit, **fields)


def only_for_management(design):
    """The hosts' first adapter carries replication but no VMs, so that its failure moves none."""
    return changed(design, "networks", "net-client", roles=(NetworkRole.MANAGEMENT,))


def result(design, *events):
    return run_json(run(design, script(*events)), ENGLISH)


def lost_s(design, *events, at_s):
    return result(design, *events, f"site:site-p@{at_s}", f"+failover@{at_s + 1800}")["replica"]["lost_s"]


def test_a_link_for_another_network_hides_no_finding():
    design = with_second_link(ten_terabytes(2), 1000, networks=("net-heartbeat",))

    assert [finding.subjects for finding in found(design, "HR02")] == [("link-lan",)]
    assert found(design.evolve(network_links=design.network_links[1:]), "HR01")


@pytest.mark.parametrize(("port", "count"), [(PortUse.REPLICA_HTTP, 1), (PortUse.REPLICA_HTTPS, 0)])
def test_certificates_need_port_443(port, count):
    assert len(found(firewalled(port, authentication=ReplicaAuthentication.CERTIFICATE), "HR17")) == count


@pytest.mark.parametrize(
    ("rate_mbit", "network", "event", "behind"),
    [
        (57, "net-client", WAN, 10),
        (58, "net-client", WAN, 0),
        (57, "net-client", "link:link-2", 0),
        (1000, "net-heartbeat", WAN, 10),
        (1000, "net-heartbeat", "nic:p1/net-client", 4),
    ],
)
def test_evaluator_and_engine_agree_on_who_falls_behind(rate_mbit, network, event, behind):
    design = only_for_management(backed_up(rate_mbit, networks=(network,)))
    loss = row(design, f"{event}>site:site-p").verdict.data_loss

    assert len(row(design, event).verdict.after.stale) == len(result(design, event)["replica"]["behind"]) == behind
    assert loss is (DataLoss.SINCE_SUSPEND if behind else DataLoss.INTERVAL)


@pytest.mark.every_case
def test_a_backup_link_that_keeps_up_has_its_own_rpo():
    """The log of 300 s at the peak takes 261 s at 160 Mbit/s, and 174 s at 240."""
    design = backed_up(200)
    rpos = [load_after(design, row(design, f"{WAN}{joint}site:site-p").verdict.after).rpo_s for joint in ">+"]

    assert rpos == [lost_s(design, WAN, at_s=7200), lost_s(design, f"{WAN}@7200", at_s=7200)] == [561, 474]


@pytest.mark.every_case
def test_the_loss_on_a_slow_backup_link_is_that_of_a_queue_with_one_peak():
    queue = log_queue(lambda now: MEAN * (3 if now < 3600 else 1), lambda _: 32, 300)
    oldest = max(age for _, age, _ in islice(queue, 86_400))

    assert oldest <= lost_s(backed_up(40), WAN, at_s=86_400) <= oldest + 300


@pytest.mark.every_case
def test_a_faster_backup_link_never_loses_more():
    losses = [lost_s(backed_up(rate_mbit), WAN, at_s=20_000) for rate_mbit in (1, 57, 58, 300)]

    assert losses == sorted(losses, reverse=True)
    assert losses[0] <= 20_000 + 474


def test_the_backlog_follows_every_change_of_rate():
    events = WAN, "link:link-2@5000", "+link:link-2@6000", f"+{WAN}@9000"
    sent, done = run(backed_up(40), script(*events)).steps[-2:]
    mbit = 9000 * MEAN - 8000 * 32

    assert sent.state.replica.backlog_mb[0] == pytest.approx(mbit / 8, abs=1)
    assert done.time_us / 1e6 == pytest.approx(9000 + mbit / (240 - MEAN))


def test_a_slow_link_delays_the_log_limit():
    steps = run(backed_up(20), script(WAN, f"+{WAN}@{20 * 86_400}")).steps
    full = next(step for step in steps if step.kind is StepKind.REPLICA_LOG_FULL)

    assert full.time_us / 1e6 == pytest.approx(10 * 86_400 * MEAN / (MEAN - 16))
    assert steps[-2].kind is StepKind.REPLICA_RESYNC_STARTED


def test_packet_loss_limits_the_rate_until_it_is_repaired():
    """By Mathis, 1.5 % loss at 10 ms leaves 1,460 × 8 ÷ 0.01 × 10 bit/s. The run lasts eight hours."""
    design, fault = changed(ten_terabytes(), "network_links", "link-lan", rtt_us=1000), f"{WAN}~loss=1.5,latency=9"

    assert result(design, fault)["replica"]["backlog_gb"] == pytest.approx((MEAN - 11.68 * 0.8) * 3.6, abs=0.01)
    assert result(design, fault, f"+{WAN}@600")["replica"]["state"] == "replicating"
    assert result(design, PLANNED, fault)["outcome"] == "refused"


@pytest.mark.parametrize("mib_s", [0, 2])
def test_a_hosts_backlog_is_what_its_own_vms_write(mib_s):
    design = changed(changed_all(ten_terabytes(), "vms", write_mib_s=0), "vms", "vm-01", write_mib_s=mib_s)

    backlog_gb = result(only_for_management(design), "nic:p1/net-client")["replica"]["backlog_gb"]
    assert backlog_gb == pytest.approx(mib_s * 2**20 * 8 * 3600 / 1e9, abs=0.02)


def test_heavy_packet_loss_stalls_replication():
    assert lost_s(ten_terabytes(), f"{WAN}~loss=30", at_s=7200) == 7200 + 474


@pytest.mark.parametrize(
    ("events", "warning"),
    [
        ((WAN, f"+{WAN}@86000"), ""),
        ((WAN, f"+{WAN}@87000"), "logs filled 1 volume"),
        (("site:site-p", "+failover@1800"), ""),
        (("node:p1", "site:site-p@500000", "+failover@502000"), "off-peak resynchronization"),
    ],
)
def test_a_run_warns_of_what_it_leaves_out(events, warning):
    design = free_space(50)
    timeline = run(design, script(*events))
    warnings = run_json(timeline, ENGLISH)["warnings"]

    assert [warning in text for text in warnings] == [True] * bool(warning)
    assert all(text in ENGLISH.render(ending_of(design, timeline).text) for text in warnings)
